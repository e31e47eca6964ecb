package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicNetwork;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Value;

import java.util.function.Function;
import java.util.stream.Stream;

/// The start of a [Timely] assumption, and the packets that are lost before it.
///
/// A method of the assumption that throws gives a proof nothing: such a packet need not arrive,
/// but may still be sent.
public record SynchronyStart(TransitionSystem system, ClaimType assumption) {

    /// Returns true for a [Timely] assumption that names its own start.
    public static boolean isDeclaredBy(ClaimType assumption) {
        return overrides(assumption.record(), "start");
    }

    /// Returns true for a [Timely] assumption that names lost packets.
    public static boolean losesPackets(ClaimType assumption) {
        return losesPackets(assumption.record());
    }

    /// Like [#losesPackets(ClaimType)], for the assumption's record.
    public static boolean losesPackets(Class<?> assumption) {
        return overrides(assumption, "loses");
    }

    private static boolean overrides(Class<?> assumption, String method) {
        if (!Timely.class.isAssignableFrom(assumption)) {
            return false;
        }
        // The most specific method hides the default one, and an overload does not.
        return Stream.of(assumption.getMethods())
                .noneMatch(it ->
                        it.getName().equals(method) && it.getDeclaringClass() == Timely.class);
    }

    /// Returns the condition that `start()` throws.
    Term fails() {
        return start().failure();
    }

    /// Returns the latest reading from which a wait counts that has begun at the given one.
    Term notBefore(Term tick) {
        if (!isDeclaredBy(assumption)) {
            return tick;
        }
        var start = start().result();
        return Terms.conditional(atMost(start, tick), tick, start);
    }

    /// Returns false only for a packet that is not lost.
    Term mayLose(Value packet) {
        var loses = call("loses", Value::condition, packet);
        return or(loses.result(), loses.failure());
    }

    /// Returns false only for a step that sends a lost packet although synchrony has begun.
    Term allows(SymbolicState state, SymbolicStep step) {
        if (!losesPackets(assumption) || step.host() == Value.Marker.UNDEFINED) {
            return Terms.TRUE;
        }
        var sent = SymbolicNetwork.sentBy(step.host(), step.move().field(1).elements());
        var sendsLost = SymbolicNetwork.splitByMessageClass(sent).anyMatch(this::surelyLoses);
        return not(Failures.and(sendsLost, () -> hasBegun(state, step.host())));
    }

    private Term surelyLoses(Value packet) {
        var loses = call("loses", Value::condition, packet);
        return and(loses.result(), not(loses.failure()));
    }

    /// The sender is one of the hosts, but naming it saves the solver an instantiation.
    private Term hasBegun(SymbolicState state, Value sender) {
        var start = start();
        Function<Value, Term> hasReached = it -> atMost(start.result(), system.tickOf(state, it));
        return and(
                not(start.failure()),
                or(hasReached.apply(sender), system.layout().hosts().anyMatch(hasReached::apply)));
    }

    private Failures.Attempt<Term> start() {
        return isDeclaredBy(assumption)
                ? call("start", Value::term)
                : new Failures.Attempt<>(Terms.ZERO, Terms.FALSE);
    }

    private Failures.Attempt<Term> call(
            String method, Function<Value, Term> asTerm, Value... arguments) {
        var evaluator = system.evaluator();
        var bounds = Values.map(assumption.components(), _ -> system.domains().bounds());
        var attempt =
                Failures.attemptInAnyMode(() -> {
                    var instance = evaluator.construct(assumption.record(), bounds);
                    return asTerm.apply(evaluator.call(instance, Timely.class, method, arguments));
                });
        var _ = Chosen.requireNoLoop(attempt.result(), "`" + method + "()` of a time limit");
        return attempt;
    }
}
