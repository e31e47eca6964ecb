package dev.ironwright.reports.explain;

import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.flow.FlowTracker;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.IntPredicate;

/// Builds the tree of evaluations from the calls of the probes.

final class Recording {
    private static final int MAX_EVALUATIONS = 300_000;
    private static final int MAX_VALUE_LENGTH = 160;
    private static final Site ROOT =
            new Site(Site.Kind.BRANCH, new SourceFile("", ""), 0, 0, "", List.of());

    private final List<Site> sites;
    private final IntPredicate isFormatted;
    private final Evaluation root = new Evaluation(ROOT, 0);
    private final Deque<Evaluation> open = new ArrayDeque<>(List.of(root));
    private int evaluationCount;
    private int clock;
    private boolean isFormatting;

    /// @param isFormatted selects the ids of the evaluations whose values are needed
    Recording(List<Site> sites, IntPredicate isFormatted) {
        this.sites = sites;
        this.isFormatted = isFormatted;
    }

    Evaluation root() {
        // The model may have caught the exception.
        requireWithinLimit();
        return root;
    }

    /// Returns true while the model's code runs only because one of its values is formatted.
    boolean isFormatting() {
        return isFormatting;
    }

    private void requireWithinLimit() {
        if (evaluationCount > MAX_EVALUATIONS) {
            throw new CancellationException("the evaluation is too long to explain");
        }
    }

    /// @param creator the frame that created a lambda, and otherwise null
    Evaluation begin(int site, @Nullable Object creator, @Nullable Object... variables) {
        evaluationCount++;
        requireWithinLimit();
        var evaluation = new Evaluation(sites.get(site), ++clock);
        var parent = creator instanceof Evaluation frame ? frame : open.getLast();
        parent.children.add(evaluation);
        open.addLast(evaluation);
        for (int i = 0; i < variables.length; i++) {
            var name = evaluation.site.variables().get(i);
            if (isFormatted.test(evaluation.id)) {
                evaluation.origins.put(name, FlowTracker.originsOfParameter(variables[i]));
            }
            addValue(evaluation, name, variables[i]);
        }
        return evaluation;
    }

    /// Ends an evaluation, and those within it that an exception has left open.
    void end(Evaluation evaluation) {
        while (open.getLast().id >= evaluation.id) {
            open.removeLast();
        }
    }

    void end(Evaluation evaluation, @Nullable Object value) {
        end(evaluation);
        evaluation.order = ++clock;
        if (isFormatted.test(evaluation.id)) {
            evaluation.origins.put(evaluation.site.label(), FlowTracker.originsOfArgument());
        }
        if (evaluation.site.isCondition() || evaluation.site.kind() == Site.Kind.PART) {
            evaluation.result = value;
        } else {
            addValue(evaluation, evaluation.site.label(), value);
        }
    }

    /// Changes the result of the `instanceof` test that has just ended to true.
    void match(int site) {
        var test =
                open.getLast().children.reversed().stream()
                        .filter(it -> it.site.equals(sites.get(site)))
                        .findFirst()
                        .orElseThrow();
        test.result = true;
    }

    /// Formats the value at once, because it may be mutable.
    private void addValue(Evaluation evaluation, String name, @Nullable Object value) {
        if (!isFormatted.test(evaluation.id)) {
            return;
        }
        isFormatting = true;
        try {
            if (isData(value)) {
                var text = Expressions.abbreviate(format(value), MAX_VALUE_LENGTH);
                evaluation.values.add(Map.entry(name, text));
            }
        } catch (RuntimeException _) {
            // An intermediate value need not be printable, unlike a state. It is omitted.
        } finally {
            isFormatting = false;
        }
    }

    private static String format(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            // Without its tag, a present but empty list would look like an empty `Optional`.
            case Optional<?> optional when optional.orElse(null) instanceof Collection<?> content ->
                    "Some(" + ValueText.of(content) + ")";
            case Inbox<?> inbox -> ValueText.of(inbox.packets());
            case Map.Entry<?, ?> entry -> format(entry.getKey()) + ": " + format(entry.getValue());
            case Collection<?> view when ValueShape.of(view) == ValueShape.ATOM ->
                    ValueText.of(new ArrayList<>(view));
            case Record record when isAlternative(record) -> ValueText.formatAsCall(record);
            default -> ValueText.of(value);
        };
    }

    /// Returns true if the record's class matters as much as its fields do.
    private static boolean isAlternative(Record record) {
        return record instanceof Message
                || Arrays.stream(record.getClass().getInterfaces()).anyMatch(Class::isSealed);
    }

    /// Returns false for functions, streams and other objects that have no useful text.
    private static boolean isData(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Part _, Outcome<?> _, Local _ -> false;
            case Number _,
                    Boolean _,
                    Character _,
                    String _,
                    Enum<?> _,
                    Map.Entry<?, ?> _,
                    OptionalInt _,
                    OptionalLong _ ->
                    true;
            case Collection<?> elements -> elements.stream().limit(1).allMatch(Recording::isData);
            default -> ValueShape.of(value) != ValueShape.ATOM;
        };
    }
}
