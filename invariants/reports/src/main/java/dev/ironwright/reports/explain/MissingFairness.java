package dev.ironwright.reports.explain;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the steps that the loop of a liveness counterexample avoids forever.
public final class MissingFairness {
    private static final int MAX_LISTED = 5;

    private MissingFairness() {}

    /// Returns sentences that name those steps, and the fairness that would force them. Runs
    /// model code.
    ///
    /// @param loopStart the index of the state to which the trace's last step returns
    public static List<String> describe(Instance instance, Trace trace, int loopStart) {
        var states = trace.states().subList(loopStart, trace.length());
        var loop = trace.transitions().subList(loopStart, trace.length() - 1);
        var generator = new SuccessorGenerator(instance);
        var avoided = LinkedHashMultiset.<String>create();
        var takenNames = loop.stream().map(it -> name(it.step())).collect(Collectors.toSet());
        var received = loop.stream().flatMap(it -> packetOf(it.step()).stream()).toList();
        var overtaken = new LinkedHashSet<String>();
        var recoveries = new LinkedHashSet<String>();
        for (var state : states) {
            var steps =
                    generator.successors(state).stream()
                            .filter(it -> !it.step().isFault() && !it.after().equals(state))
                            .map(Trace.Transition::step)
                            .toList();
            steps.stream()
                    .filter(MissingFairness::isRecovery)
                    .map(MissingFairness::name)
                    .forEach(recoveries::add);
            steps.stream()
                    .filter(it -> !isRecovery(it))
                    .map(MissingFairness::name)
                    .distinct()
                    .filter(it -> !takenNames.contains(it))
                    .forEach(avoided::add);
            steps.stream()
                    .filter(it -> takenNames.contains(name(it)))
                    .flatMap(it -> packetOf(it).stream())
                    .filter(it -> !received.contains(it))
                    .map(ValueText::of)
                    .forEach(overtaken::add);
        }
        var alwaysEnabled =
                Sets.filter(avoided.elementSet(), it -> avoided.count(it) == states.size());
        var sentences = new ArrayList<String>();
        addSentence(
                "Always enabled, but never taken: %s. No fairness condition forces this; weak"
                        + " fairness would.",
                alwaysEnabled, sentences);
        addSentence(
                "Repeatedly enabled, but never taken: %s. Only strong fairness would force this.",
                Sets.difference(avoided.elementSet(), alwaysEnabled), sentences);
        addSentence(
                "Never received, although its handler receives other packets: %s.",
                overtaken, sentences);
        addSentence(
                "Never taken: %s. Make this fair only if the protocol need not tolerate lasting"
                        + " faults.",
                recoveries, sentences);
        if (sentences.isEmpty()) {
            sentences.add(
                    loop.isEmpty()
                            ? "No action can change the last state, so more fairness would not"
                                    + " help."
                            : "The loop takes every action that it enables, so fairness for an"
                                    + " action would not help.");
        }
        return sentences;
    }

    private static void addSentence(String template, Set<String> names, List<String> sentences) {
        var listed = new ArrayList<>(names.stream().limit(MAX_LISTED).toList());
        if (names.size() > MAX_LISTED) {
            listed.add(names.size() - MAX_LISTED + " more");
        }
        if (!listed.isEmpty()) {
            sentences.add(template.replace("%s", TextFormat.joinWithAnd(listed)));
        }
    }

    private static boolean isRecovery(Step step) {
        return step instanceof Step.Restart || step instanceof Step.Heal;
    }

    private static Optional<Packet<?>> packetOf(Step step) {
        return step instanceof Step.Taken taken ? taken.received() : Optional.empty();
    }

    private static String name(Step step) {
        return switch (step) {
            case Step.Taken it -> it.action().getClass().getSimpleName() + " of " + it.host();
            case Step.Shared it -> it.action().getClass().getSimpleName();
            case Step.Environmental it -> "“" + it.words() + "”";
        };
    }
}
