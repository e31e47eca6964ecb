package dev.ironwright.prover.system;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.function.Function;
import java.util.stream.Stream;

/// The start of a [Timely] assumption, and the packets to which its limit applies.
///
/// A method of the assumption that throws gives a proof nothing: synchrony never begins, or the
/// packet does not survive.
public record SynchronyStart(TransitionSystem system, ClaimType assumption) {

    /// Returns true for a [Timely] assumption that names its own start.
    public static boolean isDeclaredBy(Class<?> assumption) {
        return overrides(assumption, "start");
    }

    /// Returns true for a [Timely] assumption that names packets which are never lost.
    public static boolean namesSurvivors(Class<?> assumption) {
        return overrides(assumption, "survives");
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
    public Term fails() {
        return start().failure();
    }

    /// Returns the latest reading from which a wait counts that has begun at the given one.
    public Term notBefore(Term tick) {
        if (!isDeclaredBy(assumption.record())) {
            return tick;
        }
        var start = start().result();
        return Terms.conditional(atMost(start, tick), tick, start);
    }

    /// Returns the condition that the limit `delay` applies to a packet, if it is in flight.
    public Term isTimely(SymbolicState state, Value packet) {
        if (!isDeclaredBy(assumption.record())) {
            return Terms.TRUE;
        }
        return SymbolicNetwork.splitByMessageClass(SymbolicCollection.of(packet))
                .anyMatch(it -> {
                    var survives = survives(it);
                    return survives.isTrue()
                            ? survives
                            : or(survives, Terms.less(Terms.ZERO, state.lateCopies().of(it, this)));
                });
    }

    private Term survives(Value packet) {
        if (!namesSurvivors(assumption.record())) {
            return Terms.FALSE;
        }
        var survives = call("survives", Value::condition, packet);
        return and(survives.result(), not(survives.failure()));
    }

    /// Returns the condition that a clock with this reading has reached the start.
    Term isReachedBy(Term tick) {
        var start = start();
        return and(not(start.failure()), atMost(start.result(), tick));
    }

    /// The sender is one of the hosts, but naming it saves the solver an instantiation.
    Term hasBegun(SymbolicState state, Value sender) {
        Function<Value, Term> hasReached = it -> isReachedBy(system.tickOf(state, it));
        return or(hasReached.apply(sender), system.layout().hosts().anyMatch(hasReached::apply));
    }

    private Failures.Attempt<Term> start() {
        return isDeclaredBy(assumption.record())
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
