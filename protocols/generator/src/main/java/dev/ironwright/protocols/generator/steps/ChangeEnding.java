package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.Expression;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Rewrites `return nextState` in a state record's method into updates of the host's fields.
final class ChangeEnding implements ReturnRewriter.Ending {

    private final Changes changes;
    private final Set<String> fields = new HashSet<>();

    ChangeEnding(Changes changes) {
        this.changes = changes;
    }

    /// Returns the fields that any return statement of the method may modify.
    Set<String> fields() {
        return Set.copyOf(fields);
    }

    @Override
    public List<String> statements(Expression result, Exit exit, ReturnRewriter returnRewriter) {
        var change = changes.toFieldUpdates(result);
        fields.addAll(change.fields());
        var lines = new ArrayList<>(change.lines());
        lines.addAll(exit.statements(""));
        return lines.isEmpty() ? List.of("// Nothing changes.") : lines;
    }

    @Override
    public Exit exit(boolean last) {
        return last ? Exit.FALL_THROUGH : Exit.RETURN_VOID;
    }
}
