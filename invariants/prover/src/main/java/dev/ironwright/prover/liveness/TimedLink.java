package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.less;
import static dev.ironwright.prover.logic.Terms.or;
import static dev.ironwright.prover.logic.Terms.plus;

import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The conditions on a link that is declared with `within`. Each is false for any other link.
///
/// @param helper the link's helpful step, which must not depend on the state
/// @param isCurrent the condition that a state is in this link, and in no later one
record TimedLink(Queries queries, Value helper, Function<SymbolicState, Term> isCurrent) {

    boolean mayBeTimed() {
        return !isTimedWith((_, _) -> Terms.TRUE).isFalse();
    }

    /// Returns true only if fairness forces another tick of the link's clock.
    Term ticksAgain(SymbolicFairness fairness) {
        return isTimedWith((_, host) -> fairness.clocks().forceTick(queries.state(), host));
    }

    /// Returns a condition that holds in some state of the link if a stay can exceed the limit.
    /// As in the checker, the tick that leaves the link counts.
    Term mayBeLate() {
        // The tuple's packets were in flight at the start, but only some networks keep them.
        var wereSent =
                queries.system().layout().network().consumes()
                        ? Terms.TRUE
                        : queries.claim().arePacketsInFlight(queries.state());
        return and(wereSent, isTimedWith(this::mayExceed));
    }

    private Term isTimedWith(BiFunction<Term, Value, Term> conditionOnLimitAndHost) {
        return Choices.alternativesOf(helper)
                .anyMatch(it ->
                        it instanceof Value.Composite pass && pass.type() == Link.Helper.Pass.class
                                ? conditionOnLimitAndHost.apply(pass.field(0).term(), pass.field(1))
                                : Terms.FALSE);
    }

    private Term mayExceed(Term limit, Value host) {
        var claim = queries.claim();
        var ranks = Values.filter(claim.rankMethods(), it -> it.getParameterCount() == 0);
        if (ranks.size() > 1) {
            throw Mistake.malformed(
                    claim.type().record(),
                    "the timed chain " + claim.type().name() + " has several @Rank methods",
                    "Keep one, which returns the ticks that are left in the current link.");
        }
        return ranks.isEmpty()
                ? hasLateState(limit, host)
                : breaksRank(limit, host, ranks.getFirst());
    }

    /// Without a rank, the link's condition must limit the clock, whatever else a state holds.
    private Term hasLateState(Term limit, Value host) {
        var system = queries.system();
        var later = system.arbitraryState("later!", Map.of());
        var now = system.tickOf(queries.state(), host);
        return and(isCurrent.apply(later), atMost(plus(now, limit), system.tickOf(later, host)));
    }

    /// The rank is between 1 and the limit, and no step postpones the tick at which it is 0.
    private Term breaksRank(Term limit, Value host, Method rank) {
        var system = queries.system();
        Function<SymbolicState, Term> dueTickIn =
                at -> plus(system.tickOf(at, host), queries.claim().rank(at, rank));
        var ticksLeft = queries.claim().rank(queries.state(), rank);
        var dueTick = dueTickIn.apply(queries.state());
        Function<SymbolicStep, Term> postpones =
                step ->
                        and(
                                isCurrent.apply(step.after()),
                                less(dueTick, dueTickIn.apply(step.after())));
        var isPostponed = or(Values.map(system.stepNames(), it -> queries.anyStep(it, postpones)));
        return or(less(ticksLeft, Terms.ONE), less(limit, ticksLeft), isPostponed);
    }
}
