package dev.ironwright.workbench.explore.steps;

import com.google.common.base.Suppliers;
import com.google.common.collect.MapMaker;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.invariants.scenario.BoundLifter;
import dev.ironwright.operations.explore.PossibleSteps;
import dev.ironwright.operations.explore.Question;
import dev.ironwright.operations.explore.QuestionSearch;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.StepRunner;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.intervention.PacketRefusal;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.InteractiveExplorer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A model within its checked bounds and beyond them, as [PossibleSteps] defines them. Thread-safe.
public final class ExploredModel {
    /// Searches beyond the checked bounds rarely end, so they stop after this many states.
    private static final long MAX_STATES_OUT_OF_BOUNDS = 1_000_000;

    private final Instance boundedInstance;
    private final InteractiveExplorer boundedExploration;
    private final Supplier<Instance> enlargedInstance;
    private final Supplier<InteractiveExplorer> enlargedExploration;
    private final PossibleSteps possibleSteps;
    private final Plan questionPlan;

    /// Keyed by the identity of a visited state, which also determines its bounds.
    private final Map<GlobalState, Map<Packet<?>, PacketRefusal>> refusalsByState =
            new MapMaker().weakKeys().makeMap();

    private final Map<HostId, List<ActionType>> actionsByHost = new ConcurrentHashMap<>();

    public ExploredModel(
            BackendServices.ExplorerFactory explorationFactory,
            Instance boundedInstance,
            Plan plan) {
        this.boundedInstance = boundedInstance;
        // The other options of a check would make the answers differ from those of `scenario`.
        questionPlan = Plan.DEFAULT.withWorkers(plan.workers());
        boundedExploration = explorationFactory.createExplorer(boundedInstance);
        enlargedInstance = Suppliers.memoize(() -> BoundLifter.liftBounds(boundedInstance));
        enlargedExploration =
                Suppliers.memoize(() -> explorationFactory.createExplorer(enlargedInstance.get()));
        possibleSteps =
                new PossibleSteps(
                        boundedInstance,
                        enlargedInstance,
                        (state, outOfBounds) -> exploration(outOfBounds).successors(state));
    }

    /// Returns the plan for a search that starts beyond the checked bounds.
    public static Plan withStateLimit(Plan plan) {
        return plan.withMaxStates(Math.min(plan.maxStates(), MAX_STATES_OUT_OF_BOUNDS));
    }

    public Instance instance(boolean outOfBounds) {
        return outOfBounds ? enlargedInstance.get() : boundedInstance;
    }

    List<ActionType> possibleActions(HostId host) {
        return actionsByHost.computeIfAbsent(host, _ -> PossibleActions.of(instance(true), host));
    }

    public InteractiveExplorer exploration(boolean outOfBounds) {
        return outOfBounds ? enlargedExploration.get() : boundedExploration;
    }

    /// Returns the enabled steps, starting with those within the checked bounds.
    ///
    /// @param outOfBounds whether the execution has already left the checked bounds
    public List<EnabledStep> enabledSteps(GlobalState state, boolean outOfBounds) {
        return possibleSteps
                .offersAt(new PossibleSteps.Position(state, outOfBounds, UserInterventions.NONE))
                .stream()
                .map(EnabledStep::of)
                .toList();
    }

    public QuestionSearch searchFor(
            Question question, PossibleSteps.Position start, Control control) {
        return new QuestionSearch(possibleSteps, start, question, questionPlan, control);
    }

    PossibleSteps possibleSteps() {
        return possibleSteps;
    }

    /// Returns the packets of a state that their destinations refuse, with the model's reasons.
    public Map<Packet<?>, PacketRefusal> findRefusals(GlobalState state, boolean outOfBounds) {
        return refusalsByState.computeIfAbsent(
                state,
                _ -> {
                    try {
                        return PacketRefusal.findAll(
                                instance(outOfBounds),
                                state,
                                enabledSteps(state, outOfBounds).stream()
                                        .map(EnabledStep::transition)
                                        .toList(),
                                exploration(outOfBounds).disabledActions(state));
                    } catch (MistakeException _) {
                        return Map.of(); // The list of actions reports the error.
                    }
                });
    }

    /// Returns the disabled actions, except those that the offers enable by leaving the bounds.
    List<Disabled> disabledActions(
            GlobalState state, boolean outOfBounds, List<EnabledStep> enabledSteps) {
        var callFormatter = CallFormatter.of(boundedInstance);
        var keysEnabledBeyondBounds =
                enabledSteps.stream()
                        .filter(it -> it.outOfBounds() && !outOfBounds)
                        .flatMap(it -> toDisabledAction(it, "").stream())
                        .map(it ->
                                List.of(
                                        it.host(),
                                        callFormatter.formatCall(it.action()),
                                        it.packet()))
                        .collect(Collectors.toSet());
        return exploration(outOfBounds).disabledActions(state).stream()
                .filter(it ->
                        keysEnabledBeyondBounds.isEmpty()
                                || !keysEnabledBeyondBounds.contains(
                                        List.of(
                                                it.host(),
                                                callFormatter.formatCall(it.action()),
                                                it.packet())))
                .toList();
    }

    /// Describes a step as a disabled action. Returns empty for a step of the environment.
    static Optional<Disabled> toDisabledAction(EnabledStep enabledStep, String reason) {
        return switch (enabledStep.transition().step()) {
            case Step.Taken it ->
                    Optional.of(
                            new Disabled(
                                    enabledStep.actingHost(), it.action(), it.received(), reason));
            case Step.Shared it ->
                    Optional.of(
                            new Disabled(Optional.empty(), it.action(), Optional.empty(), reason));
            case Step.Environmental _ -> Optional.empty();
        };
    }

    /// Finds the actions that a host might take in some state.
    private static final class PossibleActions {
        private PossibleActions() {}

        /// Returns the actions of a host's role, in the model's order, except those that the
        /// host's identity and the bounds rule out, such as an attack by a correct replica.
        /// Runs model code.
        static List<ActionType> of(Instance instance, HostId host) {
            int hostIndex = instance.indexOf(host);
            var types = new ArrayList<ActionType>();
            for (var action : instance.actions()) {
                if (!types.contains(action.type())
                        && !action.type().isOfNoHost()
                        && InboxActions.appliesTo(action, instance, hostIndex)
                        && !skipsInEveryState(action, instance, hostIndex)) {
                    types.add(action.type());
                }
            }
            return List.copyOf(types);
        }

        /// Evaluates an action without a state or input, so that reading either of them throws.
        @SuppressWarnings("NullAway")
        private static boolean skipsInEveryState(
                Instance.BoundAction action, Instance instance, int hostIndex) {
            // An action can test the case of a sealed state with `instanceof`, which does not
            // throw.
            if (!instance.role(hostIndex).state().isRecord()
                    || action.type().hasSharedComponent()) {
                return false;
            }
            try {
                return StepRunner.evaluate(action.action(), null, null, instance.local(hostIndex))
                        instanceof Outcome.Skip;
            } catch (RuntimeException | AssertionError | StackOverflowError _) {
                return false;
            }
        }
    }
}
