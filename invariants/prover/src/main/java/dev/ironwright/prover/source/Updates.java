package dev.ironwright.prover.source;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;

/// Recognizes the expressions that change a variable or the collection in it.
record Updates(SourceIndex sources) {

    private static final String API = "dev.ironwright.protocols.";

    enum Operation {
        /// `x++`, `x += operand` or `x = x + operand`.
        ADD,
        SUBTRACT,
        /// `x &= operand` or `x = false`.
        AND,
        /// `x |= operand` or `x = true`.
        OR,
        /// `x = plus(x, …)`, `x.add(…)` if its result is not used, and their relatives.
        INSERT,
        /// `x = put(x, …)`, or `x.put(…)` if its result is not used.
        PUT,
        /// `x.merge(…)` or `x.putIfAbsent(…)`, whose result is not used.
        MERGE,
        /// `x = x.send(…)`, `x = x.broadcast(…)` or a chain of these.
        SEND,
        /// `x = x.weaklyFairWhen(…)` or `x = x.stronglyFairWhen(…)`.
        DECLARE,
        /// `x = Math.max(x, …)`.
        MAX,
        MIN,
        OTHER
    }

    /// A change to a variable.
    ///
    /// @param operand is empty for `++` and `--`, and where the operation does not name one
    /// @param useCount how often the variable occurs, apart from the operand and arguments
    record Update(
            Element variable, Operation operation, Optional<ExpressionTree> operand, int useCount) {
        boolean hasUnitOperand() {
            return operand.isEmpty()
                    || operand.get() instanceof LiteralTree literal
                            && Objects.equals(literal.getValue(), 1);
        }
    }

    Optional<Update> of(Tree tree) {
        return switch (tree) {
            case UnaryTree unary ->
                    switch (unary.getKind()) {
                        case PREFIX_INCREMENT, POSTFIX_INCREMENT ->
                                update(unary.getExpression(), Operation.ADD, null, 1);
                        case PREFIX_DECREMENT, POSTFIX_DECREMENT ->
                                update(unary.getExpression(), Operation.SUBTRACT, null, 1);
                        default -> Optional.empty();
                    };
            case CompoundAssignmentTree assignment ->
                    update(
                            assignment.getVariable(),
                            operationOf(assignment),
                            assignment.getExpression(),
                            1);
            case AssignmentTree assignment ->
                    ofAssignment(assignment.getVariable(), assignment.getExpression());
            case MethodInvocationTree call
                    when call.getMethodSelect() instanceof MemberSelectTree select
                            && isMutatingCall(call) ->
                    switch (select.getIdentifier().toString()) {
                        case "add", "addAll" ->
                                update(
                                        select.getExpression(),
                                        isResultUsed(call) ? Operation.OTHER : Operation.INSERT,
                                        null,
                                        1);
                        case "put" ->
                                update(
                                        select.getExpression(),
                                        isResultUsed(call) ? Operation.OTHER : Operation.PUT,
                                        null,
                                        1);
                        case "merge", "putIfAbsent" ->
                                update(
                                        select.getExpression(),
                                        isResultUsed(call) ? Operation.OTHER : Operation.MERGE,
                                        null,
                                        1);
                        default -> update(select.getExpression(), Operation.OTHER, null, 1);
                    };
            case MemberReferenceTree reference when isMutatingReference(reference) ->
                    update(
                            reference.getQualifierExpression(),
                            reference.getName().contentEquals("add")
                                    ? Operation.INSERT
                                    : Operation.OTHER,
                            null,
                            1);
            default -> Optional.empty();
        };
    }

    /// Returns true for a reference such as `list::add` that `ifPresent` calls.
    boolean isMutatingReference(MemberReferenceTree reference) {
        return sources.declarationOf(sources.elementOf(reference)) == null
                && !sources.elementOf(reference).getModifiers().contains(Modifier.STATIC)
                && LocalVariables.isMutatingMethod(reference.getName().toString())
                && new LocalVariables(sources).isIfPresentCall(sources.parentOf(reference));
    }

    private boolean isResultUsed(MethodInvocationTree call) {
        return !(sources.parentOf(call) instanceof ExpressionStatementTree
                || sources.parentOf(call) instanceof LambdaExpressionTree);
    }

    /// Returns true for a call of a library method that changes its receiver.
    boolean isMutatingCall(MethodInvocationTree call) {
        var method = sources.elementOf(call);
        return sources.declarationOf(method) == null
                && !method.getModifiers().contains(Modifier.STATIC)
                && call.getMethodSelect() instanceof MemberSelectTree select
                && LocalVariables.isMutatingMethod(select.getIdentifier().toString());
    }

    private Optional<Update> ofAssignment(ExpressionTree target, ExpressionTree newValue) {
        if (newValue instanceof LiteralTree literal && literal.getValue() instanceof Boolean flag) {
            return update(target, flag ? Operation.OR : Operation.AND, newValue, 1);
        }
        if (newValue instanceof BinaryTree binary
                && binary.getLeftOperand() instanceof IdentifierTree leftName
                && sources.findElement(leftName).equals(sources.findElement(target))) {
            return update(target, operationOf(binary), binary.getRightOperand(), 2);
        }
        var operation = operationOn(target, newValue);
        return update(target, operation, null, operation == Operation.OTHER ? 1 : 2);
    }

    /// Classifies a call whose receiver or first argument is the target, or another such call.
    private Operation operationOn(ExpressionTree target, ExpressionTree newValue) {
        if (!(newValue instanceof MethodInvocationTree call)) {
            return Operation.OTHER;
        }
        var method = sources.elementOf(call);
        var operation =
                switch (method.getEnclosingElement() + "." + method.getSimpleName()) {
                    case API + "Values.plus",
                            API + "Values.append",
                            API + "Values.union",
                            API + "Values.concat" ->
                            Operation.INSERT;
                    case API + "Values.put" -> Operation.PUT;
                    case API + "Outcome.Move.send",
                            API + "Outcome.Move.broadcast",
                            API + "Outcome.Move.sendAll" ->
                            Operation.SEND;
                    case API + "Setup.weaklyFairWhen", API + "Setup.stronglyFairWhen" ->
                            Operation.DECLARE;
                    case "java.lang.Math.max" -> Operation.MAX;
                    case "java.lang.Math.min" -> Operation.MIN;
                    default -> Operation.OTHER;
                };
        if (operation == Operation.OTHER) {
            return operation;
        }
        var oldValue =
                operation == Operation.SEND || operation == Operation.DECLARE
                        ? ((MemberSelectTree) call.getMethodSelect()).getExpression()
                        : call.getArguments().getFirst();
        boolean isTarget =
                oldValue instanceof IdentifierTree
                        && sources.findElement(oldValue).equals(sources.findElement(target));
        return isTarget || operationOn(target, oldValue) == operation ? operation : Operation.OTHER;
    }

    private static Operation operationOf(ExpressionTree expression) {
        return switch (expression.getKind()) {
            case PLUS, PLUS_ASSIGNMENT -> Operation.ADD;
            case MINUS, MINUS_ASSIGNMENT -> Operation.SUBTRACT;
            case AND, AND_ASSIGNMENT -> Operation.AND;
            case OR, OR_ASSIGNMENT -> Operation.OR;
            default -> Operation.OTHER;
        };
    }

    private Optional<Update> update(
            ExpressionTree target,
            Operation operation,
            @Nullable ExpressionTree operand,
            int useCount) {
        return target instanceof IdentifierTree
                ? Optional.of(
                        new Update(
                                sources.elementOf(target),
                                operation,
                                Optional.ofNullable(operand),
                                useCount))
                : Optional.empty();
    }

    /// Returns the updates in a tree, in source order.
    List<Update> allIn(Tree scope) {
        return SourceIndex.subtreesOf(scope).stream().flatMap(tree -> of(tree).stream()).toList();
    }

    List<Element> variablesChangedIn(Tree scope) {
        return allIn(scope).stream().map(Update::variable).distinct().toList();
    }
}
