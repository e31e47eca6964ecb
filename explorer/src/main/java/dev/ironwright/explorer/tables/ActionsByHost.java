package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.protocols.model.Instance;

import java.util.stream.IntStream;

/// Lists, for each host, the indexes of the actions of a given kind that the host can execute.
final class ActionsByHost {

    private ActionsByHost() {}

    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    static int[][] actionIndexesByHost(Instance instance, Class<?> actionClass, int clockTick) {
        var actions = instance.actions();
        int[] candidates =
                IntStream.range(0, actions.size())
                        .filter(i -> actionClass.isInstance(actions.get(i).action()))
                        .filter(i -> ActionTicks.requiredTickOf(actions.get(i)) == clockTick)
                        .toArray();
        return IntStream.range(0, instance.hosts().size())
                .mapToObj(hostIndex ->
                        IntStream.of(candidates)
                                .filter(i ->
                                        InboxActions.appliesTo(actions.get(i), instance, hostIndex))
                                .toArray())
                .toArray(int[][]::new);
    }

    /// Returns the hosts that have at least one action.
    static int[] hostsWithActions(int[][] actionsByHost) {
        return IntStream.range(0, actionsByHost.length)
                .filter(hostIndex -> actionsByHost[hostIndex].length > 0)
                .toArray();
    }
}
