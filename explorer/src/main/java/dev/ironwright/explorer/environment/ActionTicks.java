package dev.ironwright.explorer.environment;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.NowClocks;

/// Determines the clock value at which an action instance is enabled. An action that reads a
/// clock is instantiated once per tick.
public final class ActionTicks {

    /// The tick of an action that reads no clock.
    public static final int ANY_TICK = -1;

    private static final int NEVER_ENABLED = -2;

    private ActionTicks() {}

    /// Returns the tick at which this action may be taken, or [#ANY_TICK].
    public static int requiredTickOf(BoundAction action) {
        var distinctClocks =
                action.type().parameters().stream()
                        .filter(parameter -> parameter.type() == Clock.class)
                        .map(parameter -> NowClocks.tickOf(action, parameter))
                        .distinct()
                        .toList();
        return switch (distinctClocks.size()) {
            case 0 -> ANY_TICK;
            case 1 -> distinctClocks.getFirst();
            default -> NEVER_ENABLED;
        };
    }
}
