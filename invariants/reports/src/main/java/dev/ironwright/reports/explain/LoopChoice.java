package dev.ironwright.reports.explain;

import com.google.common.primitives.Ints;

import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.flow.ValuePath;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Chooses the iterations that an explanation shows: those that the user has selected, or else
/// those that produced a value. Repeated calls of a lambda or a method count as a loop.
///
/// @param statements the statement that stored the value, and the calls that led to it
/// @param origins the values from which it was copied or computed
/// @param indexByLoop the 0-based iterations that the user has selected
public record LoopChoice(
        List<SourceLine> statements,
        List<ValueLocation> origins,
        Map<String, Integer> indexByLoop) {

    /// Leaves each loop at the iteration that decided its result.
    public static final LoopChoice NONE = new LoopChoice(List.of(), List.of(), Map.of());

    /// Returns the choice of the iterations that produced a value.
    public static LoopChoice ofValue(List<SourceLine> statements, List<ValueLocation> origins) {
        return new LoopChoice(statements, origins, Map.of());
    }

    public LoopChoice with(Explanation.Iteration iteration) {
        var indexes = new HashMap<>(indexByLoop);
        indexes.put(iteration.loop(), iteration.index());
        return new LoopChoice(statements, origins, Map.copyOf(indexes));
    }

    /// Returns one execution of a loop's body, or empty if this choice does not concern the loop.
    Optional<Evaluation> select(List<Evaluation> executions) {
        return Optional.ofNullable(indexByLoop.get(executions.getFirst().site.key()))
                .map(index -> executions.get(Math.min(index, executions.size() - 1)))
                .or(() -> lastReader(executions))
                .or(() -> executions.reversed().stream().filter(this::runsStatement).findFirst());
    }

    /// Returns the last iteration that brought in one of the origins.
    private Optional<Evaluation> lastReader(List<Evaluation> executions) {
        int last =
                origins.stream()
                        .mapToInt(it -> firstReader(executions, it.path()))
                        .max()
                        .orElse(-1);
        return last < 0 ? Optional.empty() : Optional.of(executions.get(last));
    }

    /// Returns the first iteration that reads a value most closely, or -1 if all are alike. Later
    /// iterations may read it too, for example as the greatest element so far.
    private static int firstReader(List<Evaluation> executions, ValuePath origin) {
        int[] closeness = executions.stream().mapToInt(it -> closeness(it, origin)).toArray();
        var range = IntStream.of(closeness).summaryStatistics();
        return range.getMin() == range.getMax() ? -1 : Ints.indexOf(closeness, range.getMax());
    }

    /// Returns the depth of the smallest value read that contains the origin, or -1 if none does.
    private static int closeness(Evaluation execution, ValuePath origin) {
        return execution.subtree(_ -> true).stream()
                .flatMap(it -> it.origins.values().stream().flatMap(List::stream))
                .map(ValueLocation::path)
                .map(it -> it.prefix(Math.min(it.parts().size(), origin.parts().size())))
                .filter(it -> it.equals(origin.prefix(it.parts().size())))
                .mapToInt(it -> it.parts().size())
                .max()
                .orElse(-1);
    }

    private boolean runsStatement(Evaluation execution) {
        return !statements.isEmpty()
                && execution.subtree(_ -> true).stream()
                        .map(it -> it.site)
                        .filter(it -> it.kind() == Site.Kind.EFFECT || it.kind() == Site.Kind.EXIT)
                        .map(Site::lineSpan)
                        .anyMatch(span ->
                                statements.stream()
                                        .anyMatch(it ->
                                                it.fileName().equals(span.file().simpleName())
                                                        && span.firstLine() <= it.number()
                                                        && it.number() <= span.lastLine()));
    }
}
