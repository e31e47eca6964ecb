package dev.ironwright.reports.explain;

import dev.ironwright.reports.flow.ValueLocation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// One execution of a site. A method is a child of its caller, and a lambda of the frame that
/// created it, wherever it is called.
final class Evaluation {
    final Site site;

    /// The recording's logical time at the start.
    final int id;

    final List<Evaluation> children = new ArrayList<>();

    /// The formatted values by variable or expression, if the recording was to format them.
    final List<Map.Entry<String, String>> values = new ArrayList<>();

    /// The origins of those values by name, and of a condition's result by its label.
    final Map<String, List<ValueLocation>> origins = new HashMap<>();

    /// The result of a condition, a predicate or a part; null if it has none or threw.
    @Nullable Object result;

    /// The logical time by which notes are sorted: a frame's start, or an expression's end.
    int order;

    /// Which of several executions this is, such as `iteration 2 of 3`; otherwise empty.
    String repetition = "";

    /// The same as numbers; empty if there is only one execution.
    Optional<Explanation.Iteration> iteration = Optional.empty();

    Evaluation(Site site, int id) {
        this.site = site;
        this.id = id;
        order = id;
    }

    boolean returned(boolean value) {
        return result instanceof Boolean actual && actual == value;
    }

    /// Returns this evaluation and its descendants, without the subtrees that fail the test.
    List<Evaluation> subtree(Predicate<Evaluation> isIncluded) {
        var found = new ArrayList<>(List.of(this));
        for (int i = 0; i < found.size(); i++) {
            found.get(i).children.stream().filter(isIncluded).forEach(found::add);
        }
        return found;
    }

    /// Returns the subtree without the methods that it calls.
    List<Evaluation> withinMethod() {
        return subtree(it -> it.site.kind() != Site.Kind.METHOD);
    }
}
