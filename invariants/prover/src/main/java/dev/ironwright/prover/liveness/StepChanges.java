package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.equal;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.CollectionOrders;
import dev.ironwright.prover.system.SymbolicNetwork;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

/// Tells a step from stuttering, which fairness counts neither as taken nor as enabled.
final class StepChanges {
    private StepChanges() {}

    /// Returns the condition that an action's step changes a host, the shared variables or the packets.
    static Term changes(TransitionSystem system, SymbolicState state, SymbolicStep step) {
        boolean consumes = system.layout().network().consumes();
        var sent = SymbolicNetwork.sentBy(step.host(), step.move().field(1).elements());
        var sendsNew =
                SymbolicNetwork.splitByMessageClass(sent)
                        .anyMatch(it ->
                                not(
                                        consumes
                                                ? Equality.of(it, step.received())
                                                : state.packetsOf(
                                                                SymbolicNetwork.messageClassOf(it))
                                                        .contains(it)));
        var changesCopies =
                consumes && step.received() != Marker.UNDEFINED
                        ? not(equal(sent.count(it -> Equality.of(it, step.received())), Terms.ONE))
                        : Terms.FALSE;
        return or(
                differ(step.input(), step.move().field(0)),
                differ(state.shared(), step.after().shared()),
                sendsNew,
                changesCopies);
    }

    static Term differ(Value before, Value after) {
        return before.equals(after) ? Terms.FALSE : not(Equality.of(before, after));
    }

    /// Returns the condition that a step may change the order of a set or a map.
    static Term mayReorderCollection(
            TransitionSystem system, SymbolicState state, SymbolicStep step) {
        if (!system.evaluator().tracksCopies()) {
            return Terms.FALSE;
        }
        var sends = step.move().field(1).elements();
        return or(
                CollectionOrders.mayDiffer(step.input(), step.move().field(0)),
                CollectionOrders.mayDiffer(state.shared(), step.after().shared()),
                or(
                        Values.map(
                                system.ghostClasses(),
                                it ->
                                        CollectionOrders.mayDiffer(
                                                state.ghost(it), step.after().ghost(it)))),
                sends.anyMatch(CollectionOrders::hasOrder));
    }
}
