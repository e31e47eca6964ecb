package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithBody;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.TryStmt;

import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the local copies of a `Copyable` state that the host's fields can stand for:
///
/// ```java
/// var next = self.with(Replica::log, entries);          // log = entries;
/// if (isNewer) next = next.with(Replica::view, 2);      // if (isNewer) view = 2;
/// return to(next).send(leader, new Ack(next.view));     // out.send(leader, new Ack(view));
/// ```
///
/// The step must be certain to be taken once the variable is declared, and no old value of a field
/// may be needed after the field is assigned.
final class InPlaceVariables {

    private final MethodScope scope;
    private final HelperMethodRegistry helperMethods;
    private final MethodDeclaration method;
    private final Text sourceText;

    private InPlaceVariables(
            MethodScope scope, HelperMethodRegistry helperMethods, MethodDeclaration method) {
        this.scope = scope;
        this.helperMethods = helperMethods;
        this.method = method;
        this.sourceText = Text.containing(method);
    }

    /// Returns the scope with such variables of a method that returns an outcome or a state.
    static MethodScope addTo(
            MethodScope scope, HelperMethodRegistry helperMethods, MethodDeclaration method) {
        if (!scope.role().isCopyable()
                || Copies.of(scope.role().state()).isEmpty()
                || method.findFirst(TryStmt.class).isPresent()) {
            return scope;
        }
        var extendedScope = scope;
        for (var statement : method.findAll(ExpressionStmt.class)) {
            var variable =
                    StateVariableInliner.declaredVariable(statement)
                            .filter(it ->
                                    it.getType().isVarType()
                                            || SyntaxPatterns.isType(
                                                    it.getType(), scope.role().state()))
                            .flatMap(Symbols::of);
            if (variable.isPresent()
                    && new InPlaceVariables(extendedScope, helperMethods, method)
                            .canUpdateInPlace(variable.get(), statement)) {
                extendedScope = extendedScope.withInPlaceVariable(variable.get());
            }
        }
        return extendedScope;
    }

    /// Returns the value that the statement gives to one of the variables, if it is a declaration
    /// or an assignment.
    static Optional<Expression> assignedValue(ExpressionStmt statement, Set<Symbol> variables) {
        if (statement.getExpression() instanceof AssignExpr assignment) {
            return Symbols.of(assignment.getTarget())
                    .filter(variables::contains)
                    .map(_ -> assignment.getValue());
        }
        return StateVariableInliner.declaredVariable(statement)
                .filter(variable -> Symbols.of(variable).filter(variables::contains).isPresent())
                .flatMap(VariableDeclarator::getInitializer);
    }

    private boolean canUpdateInPlace(Symbol variable, ExpressionStmt declaration) {
        if (!(declaration.getParentNode().orElseThrow() instanceof BlockStmt block)
                || isInLambda(declaration)
                || assignedValue(declaration, Set.of(variable)).isEmpty()
                || StateVariableInliner.isInlinedDeclaration(declaration)
                || !alwaysTakesStep(block, declaration)) {
            return false;
        }
        var hasOtherAssignment =
                nodesFrom(sourceText.end(declaration), block)
                        .anyMatch(node -> isUnsupportedAssignment(node, variable));
        return !hasOtherAssignment
                && block.findAll(ExpressionStmt.class).stream()
                        .allMatch(statement ->
                                assignedValue(statement, Set.of(variable))
                                        .map(value -> isSafeUpdate(value, variable, block))
                                        .orElse(true));
    }

    /// Returns whether the node assigns to the variable inside an expression, or to an earlier
    /// variable that the fields stand for.
    private boolean isUnsupportedAssignment(Node node, Symbol variable) {
        return node instanceof AssignExpr assignment
                && (scope.isStateVariable(assignment.getTarget())
                        || Symbols.is(assignment.getTarget(), variable)
                                && !(node.getParentNode().orElseThrow() instanceof ExpressionStmt));
    }

    private static boolean isInLambda(Node node) {
        return SyntaxPatterns.findAncestor(node, LambdaExpr.class).isPresent();
    }

    private Stream<Node> nodesFrom(int offset, BlockStmt block) {
        return block.stream()
                .filter(node -> node.getRange().isPresent() && sourceText.begin(node) >= offset);
    }

    /// Returns whether every path from the declaration returns a next state from the block.
    private boolean alwaysTakesStep(BlockStmt block, Statement declaration) {
        return block.getStatements().getLast().orElseThrow() instanceof ReturnStmt
                && nodesFrom(sourceText.end(declaration), block)
                        .filter(node -> !isInLambda(node))
                        .noneMatch(node ->
                                node instanceof ReturnStmt exit
                                        ? exit.getExpression().filter(this::takesStep).isEmpty()
                                        : node instanceof Statement jump && mayLeave(jump, block));
    }

    private boolean mayLeave(Statement jump, BlockStmt block) {
        var isJump = jump.isBreakStmt() || jump.isContinueStmt() || jump.isYieldStmt();
        return isJump && !Nodes.same(block.getParentNode().orElseThrow(), method);
    }

    private boolean takesStep(Expression result) {
        return switch (SyntaxPatterns.stripParentheses(result)) {
            case ConditionalExpr conditional ->
                    takesStep(conditional.getThenExpr()) && takesStep(conditional.getElseExpr());
            case MethodCallExpr call when SyntaxPatterns.isOutcomeFactory(call, "oneOf") ->
                    call.getArguments().size() == 2
                            && call.getArguments().stream().allMatch(this::takesStep);
            default -> scope.isStateMethod() || SyntaxPatterns.parseMove(result).isPresent();
        };
    }

    /// Returns whether the value is an update of the state, and the code that may run after it
    /// reads the fields that it modifies only through the variable.
    private boolean isSafeUpdate(Expression value, Symbol variable, BlockStmt block) {
        var modifiedFields = new HashSet<String>();
        if (!collectModifiedFields(value, variable, modifiedFields)) {
            return false;
        }
        int firstLaterOffset =
                Nodes.ancestors(value, Statement.class)
                        .filter(loop -> loop instanceof NodeWithBody && block.isAncestorOf(loop))
                        .mapToInt(sourceText::begin)
                        .min()
                        .orElse(sourceText.end(value));
        var fieldReads = new FieldReadAnalyzer(scope, helperMethods, method);
        return Stream.concat(nodesFrom(firstLaterOffset, block), lazyQueries(value))
                .filter(node -> !Symbols.is(node, variable))
                .allMatch(node ->
                        Collections.disjoint(
                                modifiedFields,
                                isWholeState(node)
                                        ? scope.role().fields()
                                        : fieldReads.fieldsReadAtNode(node)));
    }

    private boolean isWholeState(Node node) {
        return node instanceof ThisExpr
                && scope.isStateMethod()
                && SyntaxPatterns.selectedMember(node).isEmpty();
    }

    /// Returns the calls outside the update whose result, such as a stream, may read fields later.
    private Stream<MethodCallExpr> lazyQueries(Expression update) {
        return method.findAll(MethodCallExpr.class).stream()
                .filter(call -> !Nodes.same(call, update) && !update.isAncestorOf(call))
                .filter(call ->
                        Symbols.method(call)
                                .filter(query -> mayHoldCode(Symbols.of(query.getType())))
                                .isPresent());
    }

    private static boolean mayHoldCode(Optional<Symbol> type) {
        var collectionNames = List.of("List", "Set", "Map", "Optional");
        return type.filter(it -> it.kind().isInterface() && !collectionNames.contains(it.name()))
                .filter(it -> !it.isApi() && !it.isMessage())
                .isPresent();
    }

    /// Adds the fields that the value may change. Returns false if it is not derived from the
    /// state by `with` and by methods that can update the fields.
    private boolean collectModifiedFields(Expression value, Symbol variable, Set<String> fields) {
        return switch (SyntaxPatterns.stripParentheses(value)) {
            case ConditionalExpr conditional ->
                    collectModifiedFields(conditional.getThenExpr(), variable, fields)
                            && collectModifiedFields(conditional.getElseExpr(), variable, fields);
            case MethodCallExpr call ->
                    call.getScope()
                                    .map(it -> collectModifiedFields(it, variable, fields))
                                    .orElse(scope.isStateMethod())
                            && collectFieldsModifiedByCall(call, fields);
            case Expression state ->
                    scope.isCurrentState(state)
                            || SyntaxPatterns.isVariable(state, Optional.of(variable));
        };
    }

    private boolean collectFieldsModifiedByCall(MethodCallExpr call, Set<String> fields) {
        var modifiedFields =
                WithCall.parse(call)
                        .map(withCall -> Set.of(withCall.componentName()))
                        .or(() ->
                                helperMethods
                                        .mutatorFor(call, scope)
                                        .map(HelperMethod::modifiedFields));
        modifiedFields.ifPresent(fields::addAll);
        return modifiedFields.isPresent();
    }
}
