package dev.ironwright.reports.document;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.ValueText;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Points out the choices of a model that may explain a stall, apart from a bug in the protocol.
record StallHints(Instance instance, Stall stall, DocumentBuilder out) {

    void add() {
        if (instance.setup().fairness().isEmpty()) {
            out.addText(
                    "The setup declares no fairness. Add roundRobin() and fairDelivery() to make"
                            + " the hosts run.");
            return;
        }
        boolean hasAssumptions =
                !instance.model().claim(stall.claimName()).orElseThrow().assumptions().isEmpty();
        if (!hasAssumptions && !stall.lastingFaults().isEmpty()) {
            out.addText(
                    stall.claimName()
                            + " has no assumption. If it need not survive these faults, exclude"
                            + " them with an @Assumed record, and name that in the claim's"
                            + " @Proof(uses = …).");
        }
        stall.lasso()
                .ifPresent(lasso -> {
                    addRedelivery(lasso);
                    addLastTick();
                    addDisabledTimeouts(lasso);
                });
    }

    private List<Step.Taken> hostStepsInLoop(Lasso lasso) {
        return lasso.trace().transitions().stream()
                .skip(lasso.loop())
                .map(Trace.Transition::step)
                .filter(Step.Taken.class::isInstance)
                .map(Step.Taken.class::cast)
                .toList();
    }

    /// Looks for a packet that outlives its sender, as a heartbeat should not.
    private void addRedelivery(Lasso lasso) {
        var down = stall.trace().last().environment().map(Environment::down).orElse(Set.of());
        hostStepsInLoop(lasso).stream()
                .flatMap(it -> it.received().stream())
                .filter(it -> down.contains(it.source()))
                .findFirst()
                .ifPresent(it ->
                        out.addText(
                                "The loop keeps receiving %s from a crashed host, because this network can repeat any packet forever. Network.UNORDERED_LOSSY delivers each packet at most once."
                                        .formatted(ValueText.of(it))));
    }

    private void addLastTick() {
        var clocks =
                stall.trace()
                        .last()
                        .environment()
                        .map(Environment::clocks)
                        .orElse(Map.of())
                        .values();
        boolean isAtLastTick =
                instance.setup()
                        .faults()
                        .clocks()
                        .filter(bound -> clocks.stream().allMatch(it -> it.tick() == bound.last()))
                        .isPresent();
        if (isAtLastTick
                && instance.setup().fairness().contains(new Fairness.Clocks())
                && AssumedBound.reasonForLastTick(instance.setup()).isEmpty()) {
            out.addText(
                    "The clocks are at their last tick. A sample of later ticks changed no step and"
                            + " no claim.");
        }
    }

    private void addDisabledTimeouts(Lasso lasso) {
        var state = stall.trace().last();
        var down = state.environment().map(Environment::down).orElse(Set.of());
        var taken = hostStepsInLoop(lasso);
        var timeouts =
                SuccessorGenerator.along(instance, stall.trace()).disabledActions(state).stream()
                        .filter(it -> Trigger.of(it.action().getClass()) == Trigger.TIMEOUT)
                        .filter(it -> it.host().filter(down::contains).isEmpty())
                        .filter(it -> taken.stream().noneMatch(step -> isSameTimer(step, it)))
                        .toList();
        if (!timeouts.isEmpty()) {
            out.addHeading("Timeouts that are disabled in the last state");
            DisabledActionSummary.describeAsLines(instance, timeouts).forEach(out::addText);
        }
    }

    private static boolean isSameTimer(Step.Taken step, Disabled timeout) {
        return step.action().getClass() == timeout.action().getClass()
                && timeout.host().equals(Optional.of(step.host()));
    }
}
