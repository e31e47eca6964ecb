package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.ThisExpr;

import dev.ironwright.protocols.generator.source.Indent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Converts a next-state expression into statements that update the host's fields.
final class Changes {

    private final Rewriter rewriter;
    private final Reads reads;
    private final Scope scope;

    Changes(Rewriter rewriter, Reads reads) {
        this.rewriter = rewriter;
        this.reads = reads;
        this.scope = rewriter.scope();
    }

    /// Generated statements and the fields that they may modify.
    record Change(List<String> lines, Set<String> fields) {

        static final Change NONE = new Change(List.of(), Set.of());

        boolean modifiesAny(Set<String> candidates) {
            return !Collections.disjoint(fields, candidates);
        }

        Change then(Change next) {
            var combinedLines = new ArrayList<>(lines);
            combinedLines.addAll(next.lines);
            var combinedFields = new HashSet<>(fields);
            combinedFields.addAll(next.fields);
            return new Change(combinedLines, combinedFields);
        }
    }

    Change toFieldUpdates(Expression next) {
        var state = SyntaxPatterns.stripParentheses(next);
        if (isSelf(state)) {
            return Change.NONE;
        }
        if (!scope.role().hasFields()) {
            var field = scope.field(scope.role().whole());
            return change(field + " = " + rewriter.text(state) + ";", scope.role().fields());
        }
        return switch (state) {
            case ConditionalExpr conditional -> convertConditional(conditional);
            case ObjectCreationExpr creation ->
                    assignments(creation).orElseGet(() -> replaceWholeState(state));
            case NameExpr name
                    when !scope.isStateMethod()
                            && StateVariableInliner.inlinedValue(name).isPresent() ->
                    toFieldUpdates(StateVariableInliner.inlinedValue(name).get());
            case MethodCallExpr call ->
                    mutatorCalls(call).orElseGet(() -> replaceWholeState(state));
            default -> replaceWholeState(state);
        };
    }

    private boolean isSelf(Expression state) {
        return scope.isStateMethod()
                ? state instanceof ThisExpr
                : SyntaxPatterns.isName(state, scope.self());
    }

    private static Change change(String line, List<String> fields) {
        return new Change(List.of(line), Set.copyOf(fields));
    }

    private Change replaceWholeState(Expression state) {
        rewriter.helpers().requireStateRecord();
        rewriter.helpers().emitted().replacesState = true;
        return change("become(" + rewriter.text(state) + ");", scope.role().fields());
    }

    private Change convertConditional(ConditionalExpr conditional) {
        var thenChange = toFieldUpdates(conditional.getThenExpr());
        var elseChange = toFieldUpdates(conditional.getElseExpr());
        var condition = rewriter.text(conditional.getCondition());
        var lines =
                thenChange.lines().isEmpty()
                        ? "if (!(%s)) %s".formatted(condition, Indent.braced(elseChange.lines()))
                        : "if (%s) %s".formatted(condition, Indent.braced(thenChange.lines()))
                                + (elseChange.lines().isEmpty()
                                        ? ""
                                        : " else " + Indent.braced(elseChange.lines()));
        return new Change(List.of(lines), thenChange.then(elseChange).fields());
    }

    /// Converts a constructor call such as `new Acceptor(ballot, self.vote)` to assignments
    /// of the fields that change.
    private Optional<Change> assignments(ObjectCreationExpr creation) {
        var components = scope.role().state().components();
        if (!SyntaxPatterns.isType(creation.getType(), scope.role().state().name())
                || creation.getArguments().size() != components.size()) {
            return Optional.empty();
        }
        return Copies.of(scope.role().state()).map(copies -> assignments(creation, copies));
    }

    private Change assignments(ObjectCreationExpr creation, Copies copies) {
        var changedFields = new ArrayList<Assignments.Assignment>();
        var fields = new HashSet<String>();
        for (int i = 0; i < creation.getArguments().size(); i++) {
            var component = scope.role().state().components().get(i);
            var name = component.getNameAsString();
            var argument = creation.getArgument(i);
            var value = rewriter.text(argument);
            if (!isUnchangedField(argument, value, name)) {
                var type = rewriter.helpers().stateTypeText(component.getType());
                var copiedValue = copies.of(name, value);
                var target = scope.field(name);
                changedFields.add(
                        new Assignments.Assignment(
                                name, target, type, copiedValue, reads.of(argument)));
                fields.add(name);
            }
        }
        rewriter.helpers().emitted().assigned.addAll(fields);
        return new Change(Assignments.inOrder(changedFields), fields);
    }

    private boolean isUnchangedField(Expression argument, String value, String field) {
        return value.equals(scope.field(field)) && reads.of(argument).equals(Set.of(field));
    }

    /// Converts a call that returns the next state, such as `self.in(PUT)`, to a call of the
    /// generated method that updates the host's fields in place. Returns empty if that is not
    /// possible.
    private Optional<Change> mutatorCalls(MethodCallExpr call) {
        var receiverChange = receiverUpdates(call);
        var helper = rewriter.helpers().mutator(call, scope);
        if (receiverChange.isEmpty()
                || helper.isEmpty()
                || receiverChange.get().modifiesAny(fieldsReadByArguments(call))) {
            return Optional.empty();
        }
        var line = helper.get().call(rewriter.arguments(call.getArguments())) + ";";
        return Optional.of(
                receiverChange.get().then(new Change(List.of(line), helper.get().changes())));
    }

    private Optional<Change> receiverUpdates(MethodCallExpr call) {
        if (call.getScope().isEmpty()) {
            return scope.isStateMethod() ? Optional.of(Change.NONE) : Optional.empty();
        }
        var receiver = SyntaxPatterns.stripParentheses(call.getScope().get());
        if (isSelf(receiver)) {
            return Optional.of(Change.NONE);
        }
        return receiver instanceof MethodCallExpr before ? mutatorCalls(before) : Optional.empty();
    }

    private Set<String> fieldsReadByArguments(MethodCallExpr call) {
        var readFields = new HashSet<String>();
        call.getArguments().forEach(argument -> readFields.addAll(reads.of(argument)));
        return readFields;
    }
}
