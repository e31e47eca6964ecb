package dev.ironwright.workbench.explore.steps;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.scenario.LiftedBounds;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.services.Exploration;
import dev.ironwright.workbench.services.Services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A model within its checked bounds and beyond them. An execution uses the checked instance until
/// it takes a step that only the instance with [LiftedBounds] has, and that one from then on.
/// Thread-safe.
public final class ExploredModel {
    /// Searches beyond the checked bounds rarely end, so they stop after this many states.
    private static final long MAX_STATES_OUT_OF_BOUNDS = 1_000_000;

    private final Instance boundedInstance;
    private final Exploration withinBounds;
    private final Supplier<Instance> enlargedInstance;
    private final Supplier<Exploration> beyondBounds;

    public ExploredModel(Services.Explore explorationFactory, Instance boundedInstance, Plan plan) {
        this.boundedInstance = boundedInstance;
        withinBounds = explorationFactory.explore(boundedInstance, plan);
        enlargedInstance = Suppliers.memoize(() -> LiftedBounds.of(boundedInstance));
        beyondBounds =
                Suppliers.memoize(() ->
                        explorationFactory.explore(enlargedInstance.get(), withStateLimit(plan)));
    }

    /// Returns the plan for a search that starts beyond the checked bounds.
    public static Plan withStateLimit(Plan plan) {
        return plan.withMaxStates(Math.min(plan.maxStates(), MAX_STATES_OUT_OF_BOUNDS));
    }

    public Instance instance(boolean outOfBounds) {
        return outOfBounds ? enlargedInstance.get() : boundedInstance;
    }

    public Exploration exploration(boolean outOfBounds) {
        return outOfBounds ? beyondBounds.get() : withinBounds;
    }

    /// Returns the enabled steps, starting with those within the checked bounds.
    ///
    /// @param outOfBounds whether the execution has already left the checked bounds
    @SuppressWarnings("ReferenceEquality")
    public List<Offer> successors(GlobalState state, boolean outOfBounds) {
        var offers = new ArrayList<Offer>();
        exploration(outOfBounds)
                .successors(state)
                .forEach(it -> offers.add(new Offer(it, outOfBounds)));
        if (!outOfBounds && enlargedInstance.get() != boundedInstance) {
            var knownKeys =
                    offers.stream().map(it -> stepKey(it.transition())).collect(Collectors.toSet());
            liftedSuccessors(state).stream()
                    .filter(it -> !knownKeys.contains(stepKey(it)))
                    .forEach(it -> offers.add(new Offer(it, true)));
        }
        return offers;
    }

    /// Returns the successors of a state under enlarged bounds, or an empty list if the model
    /// fails there. Such a failure must not stop the user from exploring within the normal
    /// bounds.
    private List<Trace.Transition> liftedSuccessors(GlobalState state) {
        try {
            return beyondBounds.get().successors(state);
        } catch (MistakeException _) {
            return List.of();
        }
    }

    /// Returns a value that identifies a step, so that the same step is recognized under both
    /// the normal and the enlarged bounds. If these bounds differ, the successor state is not
    /// included, because it may depend on them.
    private List<Object> stepKey(Trace.Transition transition) {
        var calls = Calls.of(boundedInstance);
        var after = transition.after();
        var result =
                enlargedInstance.get().bounds().equals(boundedInstance.bounds())
                        ? List.of(after.hosts(), after.shared())
                        : List.of();
        return switch (transition.step()) {
            case Step.Taken it ->
                    List.of(it.host(), calls.text(it.action()), it.received(), it.sent(), result);
            case Step.Shared it -> List.of(calls.text(it.action()), result);
            case Step.Environmental it -> List.of(it);
        };
    }

    /// Returns the disabled actions, except those that the offers enable by leaving the bounds.
    List<Disabled> disabled(GlobalState state, boolean outOfBounds, List<Offer> offers) {
        var calls = Calls.of(boundedInstance);
        var enabled =
                offers.stream()
                        .filter(it -> it.outOfBounds() && !outOfBounds)
                        .flatMap(it -> asDisabled(it, "").stream())
                        .map(it -> List.of(it.host(), calls.text(it.action()), it.packet()))
                        .collect(Collectors.toSet());
        return exploration(outOfBounds).disabled(state).stream()
                .filter(it ->
                        enabled.isEmpty()
                                || !enabled.contains(
                                        List.of(it.host(), calls.text(it.action()), it.packet())))
                .toList();
    }

    /// Describes a step as a disabled action. Returns empty for a step of the environment.
    static Optional<Disabled> asDisabled(Offer offer, String reason) {
        return switch (offer.transition().step()) {
            case Step.Taken it ->
                    Optional.of(new Disabled(offer.host(), it.action(), it.received(), reason));
            case Step.Shared it ->
                    Optional.of(
                            new Disabled(Optional.empty(), it.action(), Optional.empty(), reason));
            case Step.Environmental _ -> Optional.empty();
        };
    }
}
