package dev.ironwright.reports.explain;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;

import dev.ironwright.protocols.Part;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reduces a tree of evaluations to one execution of each loop body, lambda and repeated call.
///
/// @param result what the recorded code returned; for a conjunction, its first false part
record DecidingPath(Object result, LoopChoice choice) {
    /// The methods that test all elements, and use those that pass.
    private static final Set<String> FILTERS = Set.of("filter", "count", "sources", "removeIf");

    void prune(Evaluation parent) {
        if (result instanceof Part) {
            omitOtherParts(parent);
        }
        var kept = new ArrayList<Evaluation>();
        for (var executions : groupRepetitions(parent.children)) {
            var chosen = choose(executions);
            if (executions.size() > 1 && chosen.site.isFrame()) {
                chosen.repetition = describe(chosen, executions);
                chosen.iteration =
                        Optional.of(
                                new Explanation.Iteration(
                                        chosen.site.key(),
                                        executions.indexOf(chosen),
                                        executions.size()));
            }
            prune(chosen);
            kept.add(chosen);
        }
        kept.sort(Comparator.comparingInt(it -> it.id));
        parent.children.clear();
        parent.children.addAll(kept);
    }

    /// Groups evaluations by their site. Calls from different statements stay apart.
    private static Collection<List<Evaluation>> groupRepetitions(List<Evaluation> siblings) {
        var groups = new LinkedHashMap<Map.Entry<Site, Integer>, List<Evaluation>>();
        int statement = 0;
        for (var evaluation : siblings) {
            var site = evaluation.site;
            if (!site.isFrame()) {
                statement = site.start();
            }
            var key = Map.entry(site, site.kind() == Site.Kind.METHOD ? statement : 0);
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(evaluation);
        }
        return groups.values();
    }

    private void omitOtherParts(Evaluation parent) {
        var otherParts =
                parent.children.stream()
                        .filter(it -> it.site.kind() == Site.Kind.PART && !result.equals(it.result))
                        .map(it -> it.site)
                        .toList();
        parent.children.removeIf(
                child -> otherParts.stream().anyMatch(it -> it.contains(child.site)));
    }

    private Evaluation choose(List<Evaluation> executions) {
        var last = executions.getLast();
        if (executions.size() == 1 || !last.site.isFrame()) {
            return last;
        }
        var selected = choice.select(executions);
        if (selected.isPresent()) {
            return selected.get();
        }
        if (result instanceof Part) {
            for (var execution : executions) {
                if (execution.subtree(_ -> true).stream()
                        .anyMatch(it -> result.equals(it.result))) {
                    return execution;
                }
            }
        }
        if (last.result == null) {
            boolean exitsLoop =
                    last.site.kind() == Site.Kind.ITERATION && count(last, Site.Kind.EXIT) > 0;
            return exitsLoop ? last : mostDistinctive(executions);
        }
        var passed = executions.stream().filter(it -> it.returned(true)).toList();
        boolean stopsAtFailure =
                passed.size() == executions.size() - 1 && !FILTERS.contains(last.site.label());
        return passed.isEmpty() || stopsAtFailure ? last : passed.getLast();
    }

    /// Prefers the most side effects, then the rarest results of conditions, then the latest.
    private static Evaluation mostDistinctive(List<Evaluation> executions) {
        var frequencies = HashMultiset.create(Lists.transform(executions, DecidingPath::decisions));
        return Collections.max(
                executions.reversed(),
                Comparator.<Evaluation>comparingLong(it -> count(it, Site.Kind.EFFECT))
                        .thenComparingInt(it -> -frequencies.count(decisions(it))));
    }

    private static List<Boolean> decisions(Evaluation frame) {
        return frame.children.stream()
                .filter(it -> it.site.isCondition())
                .map(it -> it.returned(true))
                .toList();
    }

    /// Counts the statements of a kind that a frame ran itself, or in its loops.
    private static long count(Evaluation frame, Site.Kind kind) {
        return frame
                .subtree(it -> !it.site.isFrame() || it.site.kind() == Site.Kind.ITERATION)
                .stream()
                .filter(it -> it.site.kind() == kind)
                .count();
    }

    private static String describe(Evaluation chosen, List<Evaluation> executions) {
        var noun = chosen.site.kind() == Site.Kind.ITERATION ? "iteration " : "call ";
        var position = noun + (executions.indexOf(chosen) + 1) + " of " + executions.size();
        if (!(chosen.result instanceof Boolean value)) {
            return position;
        }
        long alike = executions.stream().filter(it -> it.returned(value)).count();
        return "%s; %s returned %s"
                .formatted(position, alike == executions.size() ? "all" : alike, value);
    }
}
