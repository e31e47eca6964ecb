package dev.ironwright.prover.system;

import static dev.ironwright.prover.logic.Terms.conditional;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;

import java.util.Map;

/// A history variable: the copies of each packet in flight that were sent since synchrony began.
/// It restricts no step, and occurs only in the formulas that ask whether a packet is timely.
///
/// Copies are indistinguishable, so a receipt or a loss removes a late one if it can. That leaves
/// the fewest copies that must arrive.
@FunctionalInterface
public interface LateCopies {
    LateCopies NONE = (_, _) -> Terms.ZERO;

    /// Returns a number that is positive if a late copy of the packet is in flight.
    ///
    /// @param packet a packet with one class of message
    Term of(Value packet, SynchronyStart start);

    static LateCopies arbitrary(String prefix) {
        return (packet, start) -> {
            var unknowns =
                    new UnknownValues(
                            prefix + "late!" + start.assumption().name() + "!",
                            Map.of(),
                            start.system().evaluator().sources()::requirePlainRecord);
            return unknowns.copiesOf(SymbolicNetwork.messageClassOf(packet), packet);
        };
    }

    /// The packets that hosts send initially are late only if synchrony begins at once.
    static LateCopies initiallyIn(SymbolicNetwork network) {
        return (packet, start) -> {
            var packets = network.packetsOf(SymbolicNetwork.messageClassOf(packet));
            var copies =
                    network.consumes()
                            ? network.copies().apply(packet)
                            : Terms.indicator(packets.contains(packet));
            return conditional(start.isReachedBy(Terms.ZERO), copies, Terms.ZERO);
        };
    }

    /// Returns the copies after the receipt or the loss of a packet, which may be undefined.
    default LateCopies without(Value removed, SymbolicNetwork network) {
        if (removed == Value.Marker.UNDEFINED || !network.consumes()) {
            return this;
        }
        return (packet, start) ->
                Terms.minus(of(packet, start), Terms.indicator(Equality.of(packet, removed)));
    }

    /// Returns the copies after a host has sent some packets in a state.
    default LateCopies withSent(SymbolicCollection sent, Value sender, SymbolicState state) {
        return (packet, start) -> {
            var packets = SymbolicNetwork.splitByMessageClass(sent);
            var isSentLate =
                    Failures.and(
                            packets.anyMatch(it -> Equality.of(it, packet)),
                            () -> start.hasBegun(state, sender));
            var old = of(packet, start);
            if (isSentLate.isFalse() || !state.network().consumes()) {
                return conditional(isSentLate, Terms.ONE, old);
            }
            var kept = conditional(Terms.less(old, Terms.ZERO), Terms.ZERO, old);
            var added = packets.count(it -> Equality.of(it, packet));
            return conditional(isSentLate, Terms.plus(kept, added), old);
        };
    }
}
