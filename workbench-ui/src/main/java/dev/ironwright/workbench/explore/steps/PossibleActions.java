package dev.ironwright.workbench.explore.steps;

import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.List;

/// Finds the actions that a host might take in some state.
final class PossibleActions {
    private PossibleActions() {}

    /// Returns the actions of a host's role, in the model's order, except those that the host's
    /// identity and the bounds rule out, such as an attack by a correct replica. Runs model code.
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
        // An action can test the case of a sealed state with `instanceof`, which does not throw.
        if (!instance.role(hostIndex).state().isRecord() || action.type().hasSharedComponent()) {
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
