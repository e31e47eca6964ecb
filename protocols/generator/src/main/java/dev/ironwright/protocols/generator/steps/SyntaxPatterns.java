package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Recognizes syntax patterns in actions, such as `skip(…)` and `to(…).send(…)`.
final class SyntaxPatterns {

    private static final Set<String> OUTCOME_FACTORY_NAMES = Set.of("to", "skip", "stay", "oneOf");

    private SyntaxPatterns() {}

    /// A parsed call to `send` or `broadcast`.
    record SendCall(String methodName, Expression recipient, Expression message) {}

    /// A parsed `to(next)` call and the sends chained to it.
    record MoveCall(Expression nextState, List<SendCall> sends) {}

    static Expression stripParentheses(Expression expression) {
        return expression instanceof EnclosedExpr parenthesized
                ? stripParentheses(parenthesized.getInner())
                : expression;
    }

    /// Returns whether the node is a use of the variable.
    static boolean isVariable(Node node, Optional<Symbol> variable) {
        return node instanceof NameExpr && Symbols.is(node, variable);
    }

    /// Returns the part before the `.` or `::` of a qualified name, call or method reference.
    static Optional<? extends Node> qualifier(Node node) {
        return switch (node) {
            case ClassOrInterfaceType type -> type.getScope();
            case MethodCallExpr call -> call.getScope();
            case FieldAccessExpr access -> Optional.of(access.getScope());
            case MethodReferenceExpr reference -> Optional.of(reference.getScope());
            default -> Optional.empty();
        };
    }

    /// Returns the member that the node qualifies, such as `epoch` for `self` in `self.epoch`.
    static Optional<Symbol> selectedMember(Node node) {
        return node.getParentNode()
                .flatMap(parent ->
                        parent instanceof TypeExpr
                                ? selectedMember(parent)
                                : qualifier(parent)
                                        .filter(scope -> Nodes.same(scope, node))
                                        .flatMap(_ -> Symbols.of(parent)));
    }

    /// Returns whether the node assigns to the variable or increments it.
    static boolean isAssignment(Node node, Symbol variable) {
        return node instanceof AssignExpr assignment && Symbols.is(assignment.getTarget(), variable)
                || node instanceof UnaryExpr unary
                        && isIncrement(unary)
                        && Symbols.is(unary.getExpression(), variable);
    }

    /// Returns whether the operator is `++` or `--`.
    static boolean isIncrement(UnaryExpr expression) {
        return List.of("++", "--").contains(expression.getOperator().asString());
    }

    static boolean isReassigned(Symbol variable) {
        return variable.references().stream()
                .flatMap(name -> name.getParentNode().flatMap(Node::getParentNode).stream())
                .anyMatch(node -> isAssignment(node, variable));
    }

    static boolean isAccessor(MethodDeclaration method, String component) {
        return method.getNameAsString().equals(component) && method.getParameters().isEmpty();
    }

    /// Returns whether the code declares a class with members, in which `this` and unqualified
    /// names have another meaning.
    static boolean hasClassBody(Node code) {
        return code.findFirst(
                        BodyDeclaration.class,
                        member -> !Nodes.same(member, code) && !(member instanceof TypeDeclaration))
                .isPresent();
    }

    /// True for a call such as `skip(…)` or `Outcome.to(…)`.
    static boolean isOutcomeFactory(MethodCallExpr call) {
        var name = call.getNameAsString();
        return OUTCOME_FACTORY_NAMES.contains(name)
                && (Symbols.isApi(call, "Outcome." + name)
                        || isCallOnThis(call) && Symbols.isApi(call, "Action." + name));
    }

    static boolean isOutcomeFactory(Expression expression, String name) {
        return expression instanceof MethodCallExpr call
                && isOutcomeFactory(call)
                && call.getNameAsString().equals(name);
    }

    /// True for a call of a method of the same object: `f(…)` or `this.f(…)`.
    static boolean isCallOnThis(MethodCallExpr call) {
        return call.getScope().isEmpty() || call.getScope().get() instanceof ThisExpr;
    }

    /// Parses a chain such as `to(…).send(…).broadcast(…)`.
    static Optional<MoveCall> parseMove(Expression expression) {
        if (!(stripParentheses(expression) instanceof MethodCallExpr call)) {
            return Optional.empty();
        }
        if (isOutcomeFactory(call, "to") && call.getArguments().size() == 1) {
            return Optional.of(new MoveCall(call.getArgument(0), List.of()));
        }
        var methodName = call.getNameAsString();
        if (call.getArguments().size() != 2
                || call.getScope().isEmpty()
                || !(Symbols.isApi(call, "Outcome.Move.send")
                        || Symbols.isApi(call, "Outcome.Move.broadcast"))) {
            return Optional.empty();
        }
        return parseMove(call.getScope().get())
                .map(move -> {
                    var sends = new ArrayList<>(move.sends());
                    sends.add(new SendCall(methodName, call.getArgument(0), call.getArgument(1)));
                    return new MoveCall(move.nextState(), sends);
                });
    }

    /// Returns the name in `x.name` or `x.name()`, if `x` satisfies the predicate.
    static Optional<String> accessedMemberName(Node node, Predicate<Node> isReceiver) {
        if (node instanceof FieldAccessExpr fieldAccess
                && isReceiver.test(fieldAccess.getScope())) {
            return Optional.of(fieldAccess.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && call.getScope().filter(isReceiver).isPresent()
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the name in `this.name`, `name()` or `this.name()`.
    static Optional<String> thisMemberName(Node node) {
        if (node instanceof FieldAccessExpr fieldAccess
                && fieldAccess.getScope() instanceof ThisExpr) {
            return Optional.of(fieldAccess.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && isCallOnThis(call)
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the node's nearest ancestor of the given class.
    static <T> Optional<T> findAncestor(Node node, Class<T> ancestorClass) {
        return Nodes.ancestors(node, ancestorClass).findFirst();
    }

    /// Returns whether the type is the declared one.
    static boolean isType(Type type, Declared declaration) {
        return Symbols.is(type, declaration.symbol());
    }

    /// Returns whether the expression passes one argument for each component of the record.
    static boolean callsCanonicalConstructor(ObjectCreationExpr creation, Declared record) {
        return isType(creation.getType(), record)
                && creation.getArguments().size() == record.components().size()
                && Symbols.of(creation).filter(Symbol::isCanonicalConstructor).isPresent();
    }
}
