package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.PatternMonitor;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.Reachability;
import dev.ironwright.invariants.induction.counterexample.RelevantPart;
import dev.ironwright.invariants.induction.counterexample.StatePattern;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.Move;
import dev.ironwright.invariants.induction.solver.Completion;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts solver solutions into counterexamples to induction, validates them by executing the
/// model, and determines whether they are reachable.
final class Counterexamples {

    private final StateSpace space;
    private final InductionRequest question;
    private final TimeBudget budget;
    private final Stepper stepper;
    private final StateClaims claims;
    private final ReachabilityCheck check;

    Counterexamples(StateSpace space, InductionRequest question, TimeBudget budget) {
        this.space = space;
        this.question = question;
        this.budget = budget;
        stepper = new Stepper(space.instance());
        claims = new StateClaims(space.instance());
        check = new ReachabilityCheck(space, question);
    }

    /// A counterexample to induction, with the minimized pattern of the values that cause it.
    record Small(QueryResult asked, StatePattern pattern) {}

    /// The counterexample as it was found, without a label.
    Counterexample plain(QueryResult result) {
        return counterexample(
                result, List.of(), new Reach.Unknown("reachability has not been checked yet"), "");
    }

    /// The counterexamples, in this order. A record that excludes one is tried on the reachable states.
    List<Counterexample> of(List<Small> all) {
        var protocol = space.instance().model().type();
        var records = new ArrayList<InvariantDraft>();
        var wanted = new ArrayList<PatternMonitor.Wanted>();
        for (var small : all) {
            var ask = small.asked.ask();
            wanted.add(new PatternMonitor.Wanted(small.pattern, state -> check.shows(state, ask)));
            for (boolean pinned : new boolean[] {false, true}) {
                var skeleton = new InvariantDraft(protocol, small.pattern.matters(), pinned);
                records.add(skeleton);
                wanted.add(new PatternMonitor.Wanted(StatePattern.ANY, skeleton::isFalseOf));
            }
        }
        var reach = reachability().of(wanted);
        var made = new ArrayList<Counterexample>();
        for (int i = 0; i < all.size(); i++) {
            var skeleton = Optional.<InvariantDraft>empty();
            for (int choice = 1; choice >= 0; choice--) {
                if (!(reach.get(3 * i + choice + 1) instanceof Reach.Reachable)) {
                    skeleton = Optional.of(records.get(2 * i + choice));
                }
            }
            made.add(counterexample(all.get(i), reach.get(3 * i), skeleton));
        }
        return made;
    }

    private Reachability reachability() {
        return new Reachability(space, question.plan(), budget);
    }

    /// Whether a reachable state has two copies of a packet, for each of these kinds of messages.
    List<Reach> copies(List<Class<?>> kinds) {
        return reachability()
                .of(
                        kinds.stream()
                                .map(kind ->
                                        new PatternMonitor.Wanted(
                                                StatePattern.ANY, state -> hasCopy(state, kind)))
                                .toList());
    }

    private static boolean hasCopy(GlobalState state, Class<?> kind) {
        var seen = new HashSet<Packet<?>>();
        return state.network().stream()
                .anyMatch(packet -> packet.message().getClass() == kind && !seen.add(packet));
    }

    private Counterexample counterexample(
            Small small, Reach reach, Optional<InvariantDraft> skeleton) {
        var ask = small.asked.ask();
        var matters = small.pattern.matters();
        if (reach instanceof Reach.Reachable(var trace)) {
            return counterexample(
                    small.asked, matters, new Reach.Reachable(check.on(trace, ask)), "");
        }
        var names =
                space.instance().model().claims().stream()
                        .map(ClaimType::name)
                        .collect(Collectors.toSet());
        return counterexample(
                small.asked, matters, reach, skeleton.map(it -> it.text(ask, names)).orElse(""));
    }

    private Counterexample counterexample(
            QueryResult result, List<RelevantPart> matters, Reach reach, String skeleton) {
        var state = result.found().state();
        var before = stateOf(state);
        var move = state.found().move();
        var outside = move.flatMap(Move::outside);
        var step = outside.isPresent() ? Optional.<Trace.Transition>empty() : step(before, result);
        var end = step.map(Trace.Transition::after).orElse(before);
        return new Counterexample(
                before,
                step,
                outside.isPresent()
                        ? Optional.empty()
                        : falseAt(end, result.ask().claim()).map(StateClaims.Violation::tuple),
                outside.map(how -> words(move.orElseThrow().step()) + ": " + how),
                matters,
                reach,
                skeleton);
    }

    private static String words(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var received, var _) ->
                    host + " " + action + received.map(p -> " " + p).orElse("");
            case Step.Shared(var action) -> action.toString();
            case Step.Drop(var packet, var _) -> "loses " + packet;
            case Step.Environmental environmental -> environmental.words();
        };
    }

    private GlobalState stateOf(Completion.Found found) {
        var hosts = new ArrayList<At<?>>();
        for (int host = 0; host < space.hosts(); host++) {
            hosts.add((At<?>) space.part(host, found.values().get(host)));
        }
        var network = new ArrayList<Packet<?>>();
        found.packets().forEach(p -> network.add(space.packet(p)));
        network.sort(Comparator.comparing(Packet::toString));
        var taken = found.found().move().map(Move::received).filter(p -> p >= 0);
        // First in line where the network keeps order, and once more where the tuple needs it.
        taken.map(space::packet)
                .ifPresent(packet -> {
                    network.remove(packet);
                    network.addFirst(packet);
                    if (found.found().twice()) {
                        network.addLast(packet);
                    }
                });
        return new GlobalState(
                hosts,
                network,
                space.hasShared() ? variables(found, space.sharedSlot()) : Optional.empty(),
                space.hasGhost() ? variables(found, space.ghostSlot()) : Optional.empty());
    }

    private Optional<Object> variables(Completion.Found found, int slot) {
        return Optional.of(space.value(slot, found.values().get(slot)));
    }

    /// The invariants that were not assumed and exclude the state that was found, as far as is known.
    ///
    /// @throws IllegalStateException when one that was assumed is false there: a fault of ours
    List<String> excluding(QueryResult result) {
        var before = stateOf(result.found().state());
        var assumed = result.assumed().conjunction().names();
        var others = question.invariants().stream().filter(it -> !assumed.contains(it)).toList();
        try {
            var wrong = claims.violations(new Trace(before, List.of()));
            for (var violation : wrong) {
                if (assumed.contains(violation.property())) {
                    throw new IllegalStateException(
                            ("the solver returned a state that violates the assumed"
                                            + " invariant %s: %s")
                                    .formatted(violation.property(), before));
                }
            }
            return others.stream()
                    .filter(name -> wrong.stream().anyMatch(it -> it.property().equals(name)))
                    .toList();
        } catch (MistakeException _) {
            // Some claim throws here, which makes it false. It may be any of the others.
            return others;
        }
    }

    /// The step of this question after which its claim is false.
    private Optional<Trace.Transition> step(GlobalState before, QueryResult result) {
        var move = result.found().state().found().move();
        if (move.isEmpty()) {
            return Optional.empty();
        }
        var step =
                stepper.successors(before).stream()
                        .filter(each -> isSame(each.step(), move.get().step()))
                        .filter(each -> falseAt(each.after(), result.ask().claim()).isPresent())
                        .findFirst();
        if (step.isEmpty()) {
            throw new IllegalStateException(
                    ("the solver's counterexample to %s cannot be reproduced from"
                                    + " state %s with step %s")
                            .formatted(result.ask().claim(), before, move.get().step()));
        }
        return step;
    }

    private static boolean isSame(Step one, Step other) {
        return one instanceof Step.Drop(var packet, var _)
                        && other instanceof Step.Drop(var same, var _)
                ? packet.equals(same)
                : one.equals(other);
    }

    private Optional<StateClaims.Violation> falseAt(GlobalState state, String claim) {
        try {
            return claims.violations(new Trace(state, List.of())).stream()
                    .filter(violation -> violation.property().equals(claim))
                    .findFirst();
        } catch (MistakeException _) {
            // Some claim throws here. Then it is false; which one it was is not told.
            return Optional.empty();
        }
    }
}
