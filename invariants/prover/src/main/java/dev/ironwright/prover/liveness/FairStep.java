package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.truth;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicNetwork;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;

/// The fairness conditions that one declaration gives: one for each host, packet or channel.
///
/// @param call the declaration, which a loop may repeat
/// @param message the type of the packets whose delivery is fair
public record FairStep(
        Settings.Call call,
        Kind kind,
        boolean isStrong,
        List<ActionType> actions,
        Class<?> message) {

    /// What identifies a condition.
    public enum Kind {
        HOST,
        PACKET,
        /// Follows from fair delivery on a reliable queue, whose head stays until it is received.
        CHANNEL
    }

    /// Returns the noun for the steps, such as `Grant` or `delivery of Token`.
    String name() {
        return switch (kind) {
            case HOST -> String.join(" or ", Values.map(actions, ActionType::name));
            case PACKET -> "delivery of " + message.getSimpleName();
            case CHANNEL -> "delivery";
        };
    }

    /// Returns the name of the assumption.
    public String fairness() {
        if (kind != Kind.HOST) {
            return "fair delivery";
        }
        return (isStrong ? "strong" : "weak")
                + " fairness of "
                + name()
                + (isConditional() ? " in some states" : "");
    }

    public boolean isConditional() {
        return call.name().endsWith("When");
    }

    /// Returns the host, which is undefined for a shared action, or the packet of a step's condition.
    Value subjectOf(SymbolicStep step) {
        return kind == Kind.HOST ? step.host() : step.received();
    }

    /// Returns the condition that two subjects identify the same fairness condition.
    public Term areSame(Value first, Value second) {
        if (first == Marker.UNDEFINED || second == Marker.UNDEFINED) {
            return truth(first.equals(second));
        }
        return kind == Kind.CHANNEL
                ? and(
                        Equality.of(first.field(0), second.field(0)),
                        Equality.of(first.field(1), second.field(1)))
                : Equality.of(first, second);
    }

    /// Returns the condition that the declaration applies to a step of one of its actions.
    Term covers(SymbolicStep step) {
        if (kind != Kind.HOST) {
            return truth(message.isAssignableFrom(SymbolicNetwork.messageClassOf(step.received())));
        }
        return isConditional()
                ? call.arguments().getLast().call(step.action(), step.input()).condition()
                : Terms.TRUE;
    }
}
