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

    /// All fields that some way out may change.
    Set<String> fields() {
        return Set.copyOf(fields);
    }

    @Override
    public List<String> statements(Expression result, Exit exit, ReturnRewriter tails) {
        var change = changes.into(result);
        fields.addAll(change.fields());
        var lines = new ArrayList<>(change.lines());
        lines.addAll(exit.with(""));
        return lines.isEmpty() ? List.of("// Nothing changes.") : lines;
    }

    @Override
    public Exit exit(boolean last) {
        return last ? Exit.FALL : Exit.LEAVE;
    }
}
