package dev.ironwright.operations.explore;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.scenario.BoundLifter;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The steps that a user can take by hand. An execution uses the checked instance until it takes a
/// step that only the instance of [BoundLifter] has, and that one from then on. All methods run
/// model code.
public final class PossibleSteps {
    /// A state with everything else that decides which steps are possible in it.
    ///
    /// @param outOfBounds whether the execution has left the checked bounds
    public record Position(GlobalState state, boolean outOfBounds, UserInterventions faults) {
        public Position after(Offer offer) {
            var transition = offer.transition();
            return new Position(
                    transition.after(), offer.outOfBounds(), faults.afterStep(transition.step()));
        }

        /// Returns true if a stop, a network fault or a drop is in effect.
        public boolean hasFaults() {
            return !FaultRule.withholdsNothing(faults);
        }

        public Position withoutFaults() {
            return new Position(state, outOfBounds, UserInterventions.NONE);
        }
    }

    /// A step that the model enables.
    ///
    /// @param outOfBounds whether the execution is outside the checked bounds after this step
    /// @param blockReason the fault that withholds the step, if any
    public record Offer(
            Trace.Transition transition, boolean outOfBounds, Optional<String> blockReason) {}

    private final Instance boundedInstance;
    private final Supplier<Instance> liftedInstance;
    private final BiFunction<GlobalState, Boolean, List<Trace.Transition>> successors;

    /// This object is thread-safe if the functions are.
    ///
    /// @param successors returns the distinct transitions of a state, in the lifted instance if
    ///     its second argument is true
    public PossibleSteps(
            Instance boundedInstance,
            Supplier<Instance> liftedInstance,
            BiFunction<GlobalState, Boolean, List<Trace.Transition>> successors) {
        this.boundedInstance = boundedInstance;
        this.liftedInstance = liftedInstance;
        this.successors = successors;
    }

    /// Returns the steps of an instance, for use by one thread.
    public static PossibleSteps of(Instance instance) {
        var liftedInstance = Suppliers.memoize(() -> BoundLifter.liftBounds(instance));
        var bounded = new SuccessorGenerator(instance);
        var lifted = Suppliers.memoize(() -> new SuccessorGenerator(liftedInstance.get()));
        return new PossibleSteps(
                instance,
                liftedInstance,
                (state, outOfBounds) ->
                        (outOfBounds ? lifted.get() : bounded)
                                .successors(state).stream().distinct().toList());
    }

    public Instance instance(boolean outOfBounds) {
        return outOfBounds ? liftedInstance.get() : boundedInstance;
    }

    /// Returns the enabled steps, also the withheld ones, starting with those within the bounds.
    @SuppressWarnings("ReferenceEquality")
    public List<Offer> offersAt(Position position) {
        boolean outOfBounds = position.outOfBounds();
        var transitions = successors.apply(position.state(), outOfBounds);
        var offers = new ArrayList<>(offersOf(transitions, position, outOfBounds));
        if (!outOfBounds && liftedInstance.get() != boundedInstance) {
            var boundedKeys = transitions.stream().map(this::stepKey).collect(Collectors.toSet());
            try {
                var additional =
                        successors.apply(position.state(), true).stream()
                                .filter(it -> !boundedKeys.contains(stepKey(it)))
                                .toList();
                offers.addAll(offersOf(additional, position, true));
            } catch (MistakeException _) {
                // The model fails only with lifted bounds, so the user can still explore within
                // them.
            }
        }
        return offers;
    }

    private List<Offer> offersOf(
            List<Trace.Transition> transitions, Position position, boolean outOfBounds) {
        var rule =
                new FaultRule(
                        instance(outOfBounds),
                        position.faults(),
                        position.state().hosts(),
                        position::state,
                        state ->
                                successors.apply(state, outOfBounds).stream()
                                        .map(PossibleSteps::effectOf)
                                        .collect(Collectors.toSet()));
        return transitions.stream()
                .map(it -> new Offer(it, outOfBounds, rule.blockReason(effectOf(it))))
                .toList();
    }

    private static FaultRule.Effect effectOf(Trace.Transition transition) {
        return new FaultRule.Effect(transition.step(), transition.after().hosts());
    }

    /// Returns the steps by which a user follows a path that was found with any bounds, or empty
    /// if one of them is not possible.
    Optional<List<Offer>> follow(Position start, List<Trace.Transition> path) {
        var steps = new ArrayList<Offer>();
        var position = start;
        for (var transition : path) {
            var key = stepKey(transition);
            var matches =
                    offersAt(position).stream()
                            .filter(it ->
                                    it.blockReason().isEmpty()
                                            && stepKey(it.transition()).equals(key))
                            .toList();
            if (matches.isEmpty()) {
                return Optional.empty();
            }
            steps.add(
                    matches.stream()
                            .filter(it -> it.transition().after().equals(transition.after()))
                            .findFirst()
                            .orElse(matches.getFirst()));
            position = position.after(steps.getLast());
        }
        return Optional.of(steps);
    }

    /// Returns a key that is equal for the same step within the checked bounds and beyond them.
    /// It includes the successor state only if the bounds have equal values, because that state
    /// may depend on them.
    private List<Object> stepKey(Trace.Transition transition) {
        var callFormatter = CallFormatter.of(boundedInstance);
        var stateAfter = transition.after();
        var successorKey =
                liftedInstance.get().bounds().equals(boundedInstance.bounds())
                        ? List.of(stateAfter.hosts(), stateAfter.shared())
                        : List.of();
        return switch (transition.step()) {
            case Step.Taken it ->
                    List.of(
                            it.host(),
                            callFormatter.formatCall(it.action()),
                            it.received(),
                            it.sent(),
                            successorKey);
            case Step.Shared it -> List.of(callFormatter.formatCall(it.action()), successorKey);
            case Step.Environmental it -> List.of(it);
        };
    }
}
