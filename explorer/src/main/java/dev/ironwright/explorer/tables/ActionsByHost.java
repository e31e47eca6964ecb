package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.Ticks;
import dev.ironwright.protocols.model.Instance;

import java.util.stream.IntStream;

/// Lists, for each host, the indexes of the actions of a given kind that the host can execute.
final class ActionsByHost {

    private ActionsByHost() {}

    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    static int[][] of(Instance instance, Class<?> kind, int tick) {
        var actions = instance.actions();
        return IntStream.range(0, instance.hosts().size())
                .mapToObj(host ->
                        IntStream.range(0, actions.size())
                                .filter(i -> Ticks.of(actions.get(i)) == tick)
                                .filter(i -> kind.isInstance(actions.get(i).action()))
                                .filter(i -> InboxActions.appliesTo(actions.get(i), instance, host))
                                .toArray())
                .toArray(int[][]::new);
    }

    /// Returns the hosts that have at least one action.
    static int[] hostsWith(int[][] actionsByHost) {
        return IntStream.range(0, actionsByHost.length)
                .filter(host -> actionsByHost[host].length > 0)
                .toArray();
    }
}
