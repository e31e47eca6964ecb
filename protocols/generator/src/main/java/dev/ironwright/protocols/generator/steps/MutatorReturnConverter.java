package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Rewrites `return nextState` in a state record's method into updates of the host's fields.
final class MutatorReturnConverter implements ReturnRewriter.ReturnConverter {

    private final StateUpdateConverter updateConverter;
    private final Set<String> modifiedFields = new HashSet<>();

    MutatorReturnConverter(StateUpdateConverter updateConverter) {
        this.updateConverter = updateConverter;
    }

    /// Returns the fields that any return statement of the method may modify.
    Set<String> modifiedFields() {
        return Set.copyOf(modifiedFields);
    }

    @Override
    public List<String> toStatements(
            Expression returnedValue, BranchExit branchExit, ReturnRewriter returnRewriter) {
        var fieldUpdates = updateConverter.toFieldUpdates(returnedValue);
        modifiedFields.addAll(fieldUpdates.modifiedFields());
        var lines = new ArrayList<>(fieldUpdates.lines());
        lines.addAll(branchExit.statements(""));
        return lines.isEmpty() && !updateConverter.isInPlaceVariable(returnedValue)
                ? List.of("// Nothing changes.")
                : lines;
    }

    @Override
    public Optional<List<String>> toFieldUpdates(ExpressionStmt statement) {
        var fieldUpdates = updateConverter.convertAssignment(statement);
        fieldUpdates.ifPresent(updates -> modifiedFields.addAll(updates.modifiedFields()));
        return fieldUpdates.map(updates -> updates.lines());
    }

    @Override
    public BranchExit exitKind(boolean isLastStatement) {
        return isLastStatement ? BranchExit.FALL_THROUGH : BranchExit.RETURN_VOID;
    }
}
