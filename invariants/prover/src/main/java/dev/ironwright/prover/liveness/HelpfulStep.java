package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The step that the [Helpful] annotation of a claim names.
public sealed interface HelpfulStep {

    /// The fairness that forces the step.
    FairStep fairStep();

    /// An action of one host.
    ///
    /// @param host is undefined for an action without a host
    record OfHost(FairStep fairStep, Value host) implements HelpfulStep {}

    /// The delivery of any packet that a method selects.
    record OfPacket(FairStep fairStep, Method selector) implements HelpfulStep {}

    static boolean isDeclaredBy(ClaimType claim) {
        return claim.record().isAnnotationPresent(Helpful.class) || !selectorsOf(claim).isEmpty();
    }

    /// Returns true for `@Helpful(Clock.class)`.
    static boolean isTickOf(ClaimType claim) {
        var annotation = claim.record().getAnnotation(Helpful.class);
        return annotation != null && annotation.value() == Clock.class;
    }

    /// Returns the host whose tick is helpful: the first `At` or `HostId` component.
    ///
    /// @throws MistakeException if there is none
    static Value tickingHostOf(TemporalClaim claim) {
        assert isTickOf(claim.type());
        requireOneAnnotation(claim);
        return claim.constants().values().stream()
                .filter(it -> it instanceof Value.Composite id && id.type() == HostId.class)
                .findFirst()
                .orElseThrow(() ->
                        malformed(
                                claim,
                                "has no host whose clock ticks",
                                "Add a component of type At or HostId for that host."));
    }

    private static void requireOneAnnotation(TemporalClaim claim) {
        boolean isOnClaim = claim.type().record().isAnnotationPresent(Helpful.class);
        if (selectorsOf(claim.type()).size() + (isOnClaim ? 1 : 0) > 1) {
            throw malformed(
                    claim, "is repeated", "Name one step, and split the claim into lemmas.");
        }
    }

    private static List<Method> selectorsOf(ClaimType claim) {
        return Values.filter(
                List.of(claim.record().getDeclaredMethods()),
                it -> it.isAnnotationPresent(Helpful.class));
    }

    /// Returns the helpful step of a claim, or empty if the setup does not make it fair.
    ///
    /// @throws MistakeException if the annotation is malformed
    static Optional<HelpfulStep> of(
            TemporalClaim claim, List<ActionType> actions, SymbolicFairness fairness) {
        assert isDeclaredBy(claim.type());
        var annotation = claim.type().record().getAnnotation(Helpful.class);
        var selectors = selectorsOf(claim.type());
        requireOneAnnotation(claim);
        if (isTickOf(claim.type())) {
            throw malformed(
                    claim,
                    "names Clock, but a tick cannot meet a deadline",
                    "Name the action or the packets that do the work.");
        }
        if (annotation == null) {
            return ofPacket(claim, selectors.getFirst(), fairness);
        }
        var named = Values.filter(actions, it -> it.record() == annotation.value());
        if (named.isEmpty()) {
            throw malformed(
                    claim,
                    "names no action",
                    "Write @Helpful(Finish.class), for an action Finish.");
        }
        var action = named.getFirst();
        var host =
                action.isOfNoHost()
                        ? Optional.<Value>of(Value.Marker.UNDEFINED)
                        : claim.firstHostOf(action.state());
        if (host.isEmpty()) {
            var role = action.state().getSimpleName();
            throw malformed(
                    claim,
                    "has no host to take its action",
                    "Add a component of type At<" + role + ">.");
        }
        return smallest(
                        fairness,
                        it ->
                                it.kind() == FairStep.Kind.HOST
                                        && !it.isConditional()
                                        && it.actions().contains(action))
                .map(it -> new OfHost(it, host.get()));
    }

    private static Optional<HelpfulStep> ofPacket(
            TemporalClaim claim, Method selector, SymbolicFairness fairness) {
        var message = TemporalClaim.rankedMessageOf(selector);
        if (message.isEmpty()
                || selector.getReturnType() != boolean.class
                || TemporalClaim.isOverloaded(selector)) {
            throw malformed(
                    claim,
                    "is on a method with an invalid signature",
                    "Give it its own name, return boolean, and take one Packet of a message"
                            + " record.");
        }
        return smallest(
                        fairness,
                        it -> it.kind() == FairStep.Kind.PACKET && it.message() == message.get())
                .map(it -> new OfPacket(it, selector));
    }

    /// Every action of a group must reach the goal, so the smallest group is the easiest.
    private static Optional<FairStep> smallest(
            SymbolicFairness fairness, Predicate<FairStep> fits) {
        return fairness.fairSteps().stream()
                .filter(fits)
                .min(Comparator.comparingInt(it -> it.actions().size()));
    }

    private static MistakeException malformed(TemporalClaim claim, String problem, String remedy) {
        var type = claim.type();
        return Mistake.malformed(
                type.record(), "the @Helpful of " + type.name() + " " + problem, remedy);
    }
}
