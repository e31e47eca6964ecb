package dev.ironwright.prover.system;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.logic.AggregateAxioms;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.SymbolicClocks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A model's transition system for all values of its bounds, with the assumptions about them.
///
/// @param assumptions the conditions that the ranges, the constructor of the bounds and the setup
///     impose; the model cannot be instantiated with other values
/// @param boundsChecks the texts of the conditions that the constructor and the setup impose
public record SymbolicModel(
        TransitionSystem system,
        SymbolicBounds bounds,
        List<Term> assumptions,
        List<String> boundsChecks)
        implements ProofSubject {

    /// Translates a model's setup and actions.
    ///
    /// @throws dev.ironwright.prover.value.UnsupportedConstructException
    ///     if they are outside the supported subset
    public static SymbolicModel of(
            Evaluator evaluator,
            Model model,
            SymbolicBounds bounds,
            Optional<Network> networkOverride,
            boolean allowsAnyClock) {
        return evaluator
                .sources()
                .locatedAt(
                        model.type(),
                        () -> {
                            var setup =
                                    Failures.attemptWithCertainFailures(() ->
                                            TransitionSystem.layoutOf(
                                                    evaluator, model, bounds.value()));
                            var declared =
                                    networkOverride
                                            .map(setup.result()::withNetwork)
                                            .orElse(setup.result());
                            var isRejected = hasRejectedPartitions(model, declared);
                            var layout =
                                    isRejected.isFalse()
                                            ? declared
                                            : declared.withFaults(
                                                    declared.faults().withPartitions(Terms.FALSE));
                            var assumptions = new ArrayList<>(bounds.assumptions());
                            assumptions.add(Terms.not(Terms.or(setup.failure(), isRejected)));
                            layout.roles()
                                    .forEach(role ->
                                            assumptions.add(Terms.atMost(Terms.ZERO, role.size())));
                            var checks =
                                    new ArrayList<>(
                                            describeChecks(
                                                    evaluator, model, bounds, setup.failure()));
                            checks.addAll(describeNoPartitions(model, isRejected));
                            layout.clocks()
                                    .ifPresent(it -> {
                                        assumptions.add(it.hasValidSkew());
                                        checks.addAll(describeValidSkew(model, it));
                                    });
                            var system =
                                    new TransitionSystem(
                                            evaluator,
                                            model,
                                            bounds.value(),
                                            layout,
                                            allowsAnyClock);
                            var symbolicModel =
                                    new SymbolicModel(
                                            system, bounds, List.copyOf(assumptions), checks);
                            Failures.ignored(() -> {
                                system.findMessageClasses();
                                return system.anyInitialState(state ->
                                        system.areEqual(
                                                state, system.arbitraryState("", Map.of())));
                            });
                            return symbolicModel;
                        });
    }

    /// Returns the condition that the bounds combine partitions with a [ReadInbox] action. The
    /// checker rejects that, so a theorem must not include those bounds.
    private static Term hasRejectedPartitions(Model model, Layout layout) {
        boolean readsInbox =
                model.actions().stream()
                        .map(ActionType::record)
                        .anyMatch(ReadInbox.class::isAssignableFrom);
        return readsInbox ? layout.faults().allowsPartitions() : Terms.FALSE;
    }

    private static List<String> describeNoPartitions(Model model, Term isRejected) {
        return new BoundsConditions(model.bounds())
                .describe(Terms.not(isRejected), "bounds that allow no partition");
    }

    private static List<String> describeValidSkew(Model model, SymbolicClocks.Limits limits) {
        return new BoundsConditions(model.bounds())
                .describe(limits.hasValidSkew(), "bounds whose skew is not negative");
    }

    /// A library call may also reject bounds. That is not assumed, but it limits the theorem too.
    private static List<String> describeChecks(
            Evaluator evaluator, Model model, SymbolicBounds bounds, Term certainFailure) {
        var checks = bounds.describeChecks(certainFailure);
        var possibleFailure =
                Failures.attempt(() -> TransitionSystem.layoutOf(evaluator, model, bounds.value()))
                        .failure();
        boolean hasOtherFailures =
                !SmtLib.canonicalText(possibleFailure).equals(SmtLib.canonicalText(certainFailure));
        return hasOtherFailures
                ? Values.append(checks, "bounds for which the setup does not throw")
                : checks;
    }

    /// Returns the condition that a host's initializer throws.
    public Term initializationFails() {
        return Failures.attempt(() ->
                        system.anyInitialState(state ->
                                Terms.and(
                                        Values.map(
                                                system.layout().roles(),
                                                role -> state.hostsOf(role).isEmpty()))))
                .failure();
    }

    /// Returns the condition that a step throws, or sends a packet to a host that does not exist.
    public Term stepFails(SymbolicState state, String stepName) {
        return Failures.attempt(() -> system.anySuccessor(state, stepName, _ -> Terms.TRUE))
                .failure();
    }

    /// Returns the hosts of each role, of which quorums are subsets.
    public List<AggregateAxioms.Universe> universes() {
        return Values.map(
                system.layout().roles(),
                role -> new AggregateAxioms.Universe(role.hosts().tuples(), role.size()));
    }
}
