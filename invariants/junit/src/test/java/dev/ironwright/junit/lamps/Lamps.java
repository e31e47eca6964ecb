package dev.ironwright.junit.lamps;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Setup;

/// Lamps that light up only if the setup is fair.
public final class Lamps implements Protocol<Lamps.Bounds> {
    public record Bounds(@Default("2") @Range(min = 1) int lamps, @Default("true") boolean fair) {}

    record Lamp(boolean lit) {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Lamp.class, bounds.lamps, _ -> Outcome.to(new Lamp(false)))
                        .mayStop();
        return bounds.fair ? setup.weaklyFair(Light.class) : setup;
    }

    record Light() implements HostAction<Lamp> {
        @Override
        public Outcome<Lamp> step(Lamp self, Local at) {
            return to(new Lamp(true));
        }
    }

    record LightsUp(At<Lamp> lamp) implements Eventually {
        @Override
        public boolean holds() {
            return lamp.state().lit;
        }
    }
}
