package dev.ironwright.prover.validation;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.prover.liveness.FairStep;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Relates the real steps from a state to the fairness that the compiled setup declares.
record CompiledFairness(List<Fairness> declarations, GlobalState state) {

    boolean covers(FairStep fairStep, Step step) {
        Action<?> action =
                step instanceof Step.Taken taken
                        ? taken.action()
                        : step instanceof Step.Shared shared ? shared.action() : null;
        if (action == null) {
            return false;
        }
        var input =
                step instanceof Step.Taken taken
                        ? Iterables.find(state.hosts(), it -> it.id().equals(taken.host())).state()
                        : state.shared().orElseThrow();
        boolean isOfKind =
                fairStep.kind() == FairStep.Kind.HOST
                        ? fairStep.actions().stream().anyMatch(it -> it.record().isInstance(action))
                        : step instanceof Step.Taken taken
                                && taken.received()
                                        .filter(it -> fairStep.message().isInstance(it.message()))
                                        .isPresent();
        return isOfKind
                && declarations.stream()
                        .anyMatch(it ->
                                matches(it, fairStep)
                                        && (!(it instanceof Fairness.OneOf group)
                                                || CompiledCode.run(
                                                        "a fairness condition",
                                                        () -> group.includes(action, input))));
    }

    /// Returns true if a declaration of the compiled setup has the conditions of a fair step.
    private static boolean matches(Fairness declaration, FairStep fairStep) {
        var actions = Set.<Class<?>>copyOf(Values.map(fairStep.actions(), ActionType::record));
        var name = fairStep.call().name();
        return switch (declaration) {
            case Fairness.Delivery _ -> fairStep.kind() != FairStep.Kind.HOST;
            case Fairness.RoundRobin _ ->
                    name.equals("roundRobin") && !fairStep.isStrong() && actions.size() == 1;
            case Fairness.Weak(var action) ->
                    name.equals("weaklyFair")
                            && !fairStep.isStrong()
                            && actions.equals(Set.of(action));
            case Fairness.Strong(var action) ->
                    name.equals("stronglyFair") && actions.equals(Set.of(action));
            case Fairness.OneOf group ->
                    fairStep.kind() == FairStep.Kind.HOST
                            && group.strong() == fairStep.isStrong()
                            && group.when().isPresent() == fairStep.isConditional()
                            && actions.equals(Set.copyOf(group.actions()));
            default -> false;
        };
    }

    /// Returns the host or the packet of a step.
    static Optional<?> subjectOf(FairStep fairStep, Step step) {
        if (!(step instanceof Step.Taken taken)) {
            return Optional.empty();
        }
        return fairStep.kind() == FairStep.Kind.HOST ? Optional.of(taken.host()) : taken.received();
    }

    /// Returns a value that is equal for the subjects of one fairness condition.
    static Object identityOf(FairStep fairStep, Optional<?> subject) {
        return fairStep.kind() == FairStep.Kind.CHANNEL
                        && subject.orElseThrow() instanceof Packet<?> packet
                ? List.of(packet.source(), packet.destination())
                : subject;
    }
}
