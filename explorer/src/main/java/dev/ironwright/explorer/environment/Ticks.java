package dev.ironwright.explorer.environment;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Records;

/// Determines the clock value at which an action instance is enabled. An action that reads a
/// clock is instantiated once per tick.
public final class Ticks {

    /// The tick of an action that reads no clock.
    public static final int ANY = -1;

    private static final int NEVER = -2;

    private Ticks() {}

    /// Returns the tick at which this action may be taken, or [#ANY].
    public static int of(BoundAction action) {
        var ticks =
                Records.components(action.type().record()).stream()
                        .filter(component -> component.getType() == Clock.class)
                        .map(component -> (Clock) Records.get(component, action.action()))
                        .distinct()
                        .toList();
        return switch (ticks.size()) {
            case 0 -> ANY;
            case 1 -> ticks.getFirst().tick();
            default -> NEVER;
        };
    }
}
