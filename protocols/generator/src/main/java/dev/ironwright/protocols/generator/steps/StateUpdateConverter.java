package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Converts a next-state expression into statements that update the host's fields.
final class StateUpdateConverter {

    private final ExpressionRewriter rewriter;
    private final FieldReadAnalyzer fieldReads;
    private final MethodScope scope;
    private final Set<String> usedVariableNames = new HashSet<>();

    /// Whether [#toUpdatesAround] is running.
    private boolean precedesSends;

    /// The temporary variables of the latest group of assignments.
    private List<String> declarations = List.of();

    StateUpdateConverter(ExpressionRewriter rewriter, FieldReadAnalyzer fieldReads) {
        this.rewriter = rewriter;
        this.fieldReads = fieldReads;
        this.scope = rewriter.scope();
        usedVariableNames.addAll(scope.localVariableNames());
        usedVariableNames.addAll(scope.actionParameterNames());
        usedVariableNames.addAll(scope.role().fields());
    }

    /// Generated statements and the fields that they may modify.
    record FieldUpdates(List<String> lines, Set<String> modifiedFields) {

        static final FieldUpdates NONE = new FieldUpdates(List.of(), Set.of());

        boolean modifiesAny(Set<String> fieldNames) {
            return !Collections.disjoint(modifiedFields, fieldNames);
        }

        FieldUpdates followedBy(FieldUpdates laterUpdates) {
            var combinedLines = new ArrayList<>(lines);
            combinedLines.addAll(laterUpdates.lines);
            var combinedFields = new HashSet<>(modifiedFields);
            combinedFields.addAll(laterUpdates.modifiedFields);
            return new FieldUpdates(combinedLines, combinedFields);
        }
    }

    FieldUpdates toFieldUpdates(Expression nextState) {
        EvaluationOrder.requireIrrelevant(nextState);
        var stateExpression = SyntaxPatterns.stripParentheses(nextState);
        if (scope.isCurrentState(stateExpression)) {
            return FieldUpdates.NONE;
        }
        if (!scope.role().hasFields()) {
            var fieldAccess = scope.fieldAccessText(scope.role().whole());
            return singleUpdate(
                    fieldAccess + " = " + rewriter.rewrite(stateExpression) + ";",
                    scope.role().fields());
        }
        return switch (stateExpression) {
            case ConditionalExpr conditional -> convertConditional(conditional);
            case ObjectCreationExpr creation ->
                    toAssignments(creation).orElseGet(() -> replaceWholeState(stateExpression));
            case NameExpr name
                    when !scope.isStateMethod()
                            && StateVariableInliner.inlinedValue(name).isPresent() ->
                    toFieldUpdates(StateVariableInliner.inlinedValue(name).get());
            case MethodCallExpr call ->
                    toInPlaceUpdates(call).orElseGet(() -> replaceWholeState(stateExpression));
            default -> replaceWholeState(stateExpression);
        };
    }

    /// Converts a statement that declares or assigns one of the [InPlaceVariables].
    Optional<FieldUpdates> convertAssignment(ExpressionStmt statement) {
        return InPlaceVariables.assignedValue(statement, scope.inPlaceVariables())
                .map(this::toFieldUpdates);
    }

    /// Returns whether the expression is one of the [InPlaceVariables].
    boolean isInPlaceVariable(Expression expression) {
        return Symbols.of(expression).filter(scope.inPlaceVariables()::contains).isPresent();
    }

    private static FieldUpdates singleUpdate(String line, List<String> modifiedFields) {
        return new FieldUpdates(List.of(line), Set.copyOf(modifiedFields));
    }

    private FieldUpdates replaceWholeState(Expression stateExpression) {
        rewriter.helperMethods().requireStateRecord();
        rewriter.helperMethods().currentEffects().replacesState = true;
        return singleUpdate(
                "become(" + rewriter.rewrite(stateExpression) + ");", scope.role().fields());
    }

    private FieldUpdates convertConditional(ConditionalExpr conditional) {
        var thenUpdates = toFieldUpdates(conditional.getThenExpr());
        var elseUpdates = toFieldUpdates(conditional.getElseExpr());
        var condition = rewriter.rewrite(conditional.getCondition());
        var ifStatement =
                thenUpdates.lines().isEmpty()
                        ? "if (!(%s)) %s".formatted(condition, Indent.braced(elseUpdates.lines()))
                        : "if (%s) %s".formatted(condition, Indent.braced(thenUpdates.lines()))
                                + (elseUpdates.lines().isEmpty()
                                        ? ""
                                        : " else " + Indent.braced(elseUpdates.lines()));
        return new FieldUpdates(
                List.of(ifStatement), thenUpdates.followedBy(elseUpdates).modifiedFields());
    }

    /// Converts a constructor call such as `new Acceptor(ballot, self.vote)` to assignments
    /// of the fields that change.
    private Optional<FieldUpdates> toAssignments(ObjectCreationExpr creation) {
        if (!SyntaxPatterns.callsCanonicalConstructor(creation, scope.role().state())) {
            return Optional.empty();
        }
        return Copies.of(scope.role().state())
                .map(defensiveCopies -> toAssignments(creation, defensiveCopies));
    }

    private FieldUpdates toAssignments(ObjectCreationExpr creation, Copies defensiveCopies) {
        var valuesByField = new LinkedHashMap<String, Expression>();
        for (int i = 0; i < creation.getArguments().size(); i++) {
            valuesByField.put(scope.role().fields().get(i), creation.getArgument(i));
        }
        return assignAfter(FieldUpdates.NONE, valuesByField, defensiveCopies);
    }

    private Optional<FieldUpdates> toInPlaceUpdates(MethodCallExpr call) {
        var withCall = parseStateCopy(call);
        return withCall.isEmpty()
                ? toMutatorCalls(call)
                : Copies.of(scope.role().state())
                        .map(defensiveCopies -> toAssignments(withCall.get(), defensiveCopies));
    }

    private Optional<WithCall> parseStateCopy(Expression expression) {
        return WithCall.parse(expression)
                .filter(withCall -> withCall.recordType().equals(scope.role().state().symbol()));
    }

    /// Converts a chain such as `self.with(Replica::log, next).with(Replica::commit, 2)`.
    private FieldUpdates toAssignments(WithCall lastCall, Copies defensiveCopies) {
        var valuesByField = new LinkedHashMap<String, Expression>();
        var original = Optional.<Expression>empty();
        var withCall = Optional.of(lastCall);
        while (withCall.isPresent() && !valuesByField.containsKey(withCall.get().componentName())) {
            valuesByField.putFirst(withCall.get().componentName(), withCall.get().value());
            original = withCall.get().receiver();
            withCall = original.flatMap(this::parseStateCopy);
        }
        return assignAfter(
                original.map(this::toFieldUpdates).orElse(FieldUpdates.NONE),
                valuesByField,
                defensiveCopies);
    }

    /// Appends assignments to earlier updates. Every value is computed from the state before all
    /// of them.
    private FieldUpdates assignAfter(
            FieldUpdates earlierUpdates,
            Map<String, Expression> valuesByField,
            Copies defensiveCopies) {
        var temporaryDeclarations = new ArrayList<String>();
        var fieldAssignments = new ArrayList<AssignmentSequencer.Assignment>();
        var modifiedFields = new HashSet<String>();
        var orderedFields = fieldsToEvaluateFirst(valuesByField);
        valuesByField.forEach((fieldName, value) -> {
            var valueText = rewriter.rewrite(value);
            var readFields = fieldReads.fieldsReadBy(value);
            var readsOverwrittenField = earlierUpdates.modifiesAny(readFields);
            if (!readsOverwrittenField && isUnchangedField(value, valueText, fieldName)) {
                return;
            }
            var component =
                    scope.role().state().components().get(scope.role().fields().indexOf(fieldName));
            var typeText = rewriter.helperMethods().stateTypeText(component.getType());
            valueText = defensiveCopies.of(fieldName, valueText, value);
            if (readsOverwrittenField || orderedFields.contains(fieldName)) {
                var temporaryName = reserveTemporaryName(fieldName);
                temporaryDeclarations.add(
                        "%s %s = %s;".formatted(typeText, temporaryName, valueText));
                valueText = temporaryName;
                readFields = Set.of();
            }
            fieldAssignments.add(
                    new AssignmentSequencer.Assignment(
                            fieldName,
                            scope.fieldAccessText(fieldName),
                            typeText,
                            valueText,
                            readFields));
            modifiedFields.add(fieldName);
        });
        rewriter.helperMethods().currentEffects().assignedFields.addAll(modifiedFields);
        declarations = temporaryDeclarations;
        // Only `with` can put several groups of assignments in one block.
        var temporaryNames = scope.role().isCopyable() ? usedVariableNames : new HashSet<String>();
        return new FieldUpdates(temporaryDeclarations, Set.of())
                .followedBy(earlierUpdates)
                .followedBy(
                        new FieldUpdates(
                                AssignmentSequencer.toSequentialStatements(
                                        fieldAssignments, temporaryNames),
                                modifiedFields));
    }

    /// Returns the fields whose values must be computed in the model's order, before any send or
    /// assignment, because one of them modifies a variable that another uses.
    private Set<String> fieldsToEvaluateFirst(Map<String, Expression> valuesByField) {
        var dependent = new ArrayList<>(valuesByField.keySet());
        dependent.removeIf(it ->
                !EvaluationOrder.usesModifiedVariable(
                        Objects.requireNonNull(valuesByField.get(it))));
        // The sequencer keeps the order unless a later value reads a field that is assigned
        // earlier.
        var assigned = new HashSet<String>();
        boolean mayBeReordered = false;
        for (var entry : valuesByField.entrySet()) {
            mayBeReordered |=
                    !Collections.disjoint(assigned, fieldReads.fieldsReadBy(entry.getValue()));
            if (dependent.contains(entry.getKey())) {
                assigned.add(entry.getKey());
            }
        }
        return precedesSends || (mayBeReordered && dependent.size() > 1)
                ? Set.copyOf(dependent)
                : Set.of();
    }

    /// Converts a next state whose values must be computed before the sends, although the fields
    /// are assigned after them.
    List<String> toUpdatesAround(Expression nextState, List<String> sends) {
        precedesSends = true;
        declarations = List.of();
        var lines = new ArrayList<>(toFieldUpdates(nextState).lines());
        precedesSends = false;
        if (declarations.isEmpty() || Collections.indexOfSubList(lines, declarations) != 0) {
            throw new UnconvertibleException("the result depends on the order of evaluation");
        }
        lines.addAll(declarations.size(), sends);
        return lines;
    }

    private String reserveTemporaryName(String fieldName) {
        var name = Names.pick(usedVariableNames, "next" + Names.capitalized(fieldName));
        usedVariableNames.add(name);
        return name;
    }

    private boolean isUnchangedField(Expression argument, String valueText, String fieldName) {
        return valueText.equals(scope.fieldAccessText(fieldName))
                && fieldReads.fieldsReadBy(argument).equals(Set.of(fieldName));
    }

    /// Converts a call that returns an updated copy of the state to a call of a generated
    /// method that updates the host's fields in place. Returns empty if that is not possible.
    private Optional<FieldUpdates> toMutatorCalls(MethodCallExpr call) {
        var receiverUpdates = receiverUpdates(call);
        var mutator = rewriter.helperMethods().mutatorFor(call, scope);
        if (receiverUpdates.isEmpty()
                || mutator.isEmpty()
                || receiverUpdates.get().modifiesAny(fieldsReadByArguments(call))) {
            return Optional.empty();
        }
        var callStatement =
                mutator.get().callText(rewriter.rewriteArguments(call.getArguments())) + ";";
        return Optional.of(
                receiverUpdates
                        .get()
                        .followedBy(
                                new FieldUpdates(
                                        List.of(callStatement), mutator.get().modifiedFields())));
    }

    private Optional<FieldUpdates> receiverUpdates(MethodCallExpr call) {
        if (call.getScope().isEmpty()) {
            return scope.isStateMethod() ? Optional.of(FieldUpdates.NONE) : Optional.empty();
        }
        var receiver = SyntaxPatterns.stripParentheses(call.getScope().get());
        if (scope.isCurrentState(receiver)) {
            return Optional.of(FieldUpdates.NONE);
        }
        return receiver instanceof MethodCallExpr receiverCall
                ? toInPlaceUpdates(receiverCall)
                : Optional.empty();
    }

    private Set<String> fieldsReadByArguments(MethodCallExpr call) {
        var readFields = new HashSet<String>();
        call.getArguments()
                .forEach(argument -> readFields.addAll(fieldReads.fieldsReadBy(argument)));
        return readFields;
    }
}
