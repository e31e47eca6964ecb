package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.domain.GlobalStates;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Confirms the solver's counterexamples by executing the model itself.
public final class CounterexampleReplayer {
    private final GlobalStates states;
    private final Stepper stepper;
    private final StateClaims claims;

    public CounterexampleReplayer(StateSpace space) {
        states = new GlobalStates(space);
        stepper = new Stepper(space.instance());
        claims = new StateClaims(space.instance());
    }

    public GlobalState before(FactStep solverStep) {
        return states.of(
                solverStep.before(), solverStep.move().map(it -> it.label().received()).orElse(-1));
    }

    /// Returns a step as the solver sees it, without executing it.
    public Trace trace(FactStep solverStep) {
        var step =
                solverStep
                        .after()
                        .map(after ->
                                new Trace.Transition(
                                        solverStep.move().orElseThrow().label().step(),
                                        states.of(after, -1)));
        return new Trace(before(solverStep), step.stream().toList());
    }

    /// Returns the claims among `names` that are false in a state. If some claim throws, any of
    /// them may be the one, so all are returned.
    public List<String> violated(GlobalState state, List<String> names) {
        try {
            var violatedNames =
                    claims.violations(new Trace(state, List.of())).stream()
                            .map(StateClaims.Violation::property);
            var falseClaims =
                    Stream.concat(violatedNames, claims.leavingOut(state).stream()).toList();
            return names.stream().filter(falseClaims::contains).toList();
        } catch (MistakeException _) {
            return names;
        }
    }

    /// Returns the counterexample to a claim, or nothing if the model cannot take the step, because
    /// of a channel's capacity for example.
    public Optional<Counterexample> of(FactStep solverStep, String claim) {
        var before = before(solverStep);
        if (solverStep.escape().isPresent()) {
            var step = describe(solverStep.move().orElseThrow().label().step());
            var explanation = step + ": " + solverStep.escape().get().description();
            return Optional.of(
                    Counterexample.of(
                            new Trace(before, List.of()),
                            Optional.empty(),
                            Optional.of(explanation)));
        }
        try {
            var candidates =
                    solverStep
                            .move()
                            .map(move ->
                                    stepper.successors(before).stream()
                                            .filter(next ->
                                                    isSame(next.step(), move.label().step()))
                                            .map(next -> new Trace(before, List.of(next))))
                            .orElseGet(() -> Stream.of(new Trace(before, List.of())));
            return candidates.flatMap(trace -> violating(trace, claim).stream()).findFirst();
        } catch (MistakeException e) {
            var explanation = Optional.of(e.mistake().what());
            return Optional.of(Counterexample.of(trace(solverStep), Optional.empty(), explanation));
        }
    }

    /// Returns the end of a trace as a counterexample, if it violates a claim.
    public Optional<Counterexample> violating(Trace trace, String claim) {
        return claims.violations(trace).stream()
                .filter(violation -> violation.property().equals(claim))
                .findFirst()
                .map(it -> Counterexample.of(trace, Optional.of(it.tuple()), Optional.empty()));
    }

    private static boolean isSame(Step one, Step other) {
        return switch (one) {
            case Step.Drop(var packet, var _) ->
                    other instanceof Step.Drop drop && drop.packet().equals(packet);
            case Step.Duplicate(var packet, var _) ->
                    other instanceof Step.Duplicate copy && copy.packet().equals(packet);
            default -> one.equals(other);
        };
    }

    private static String describe(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var received, var _) ->
                    host + " " + action + received.map(p -> " " + p).orElse("");
            case Step.Shared(var action) -> action.toString();
            case Step.Environmental environmental -> environmental.words();
        };
    }
}
