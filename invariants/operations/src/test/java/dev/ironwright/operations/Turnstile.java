package dev.ironwright.operations;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A tiny model for the workflow tests, compiled from source as a user's model is.
///
/// A gate counts visitors up to `limit`. `WithinCapacity` holds if `limit` is at most 3, but is not
/// inductive, because an unreachable jammed gate ignores the limit.
final class Turnstile {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;

            public final class Turnstile implements Protocol<Turnstile.Bounds> {
                record Bounds(@Default("3") int limit) {}

                record Gate(@Range(min = 0, max = 5) int visitors, boolean jammed) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Gate.class, 1, _ -> Outcome.to(new Gate(0, false)));
                }

                record Enter(Bounds bounds) implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        if (self.visitors >= bounds.limit && !self.jammed) return skip("is full");
                        return to(new Gate(self.visitors + 1, self.jammed));
                    }
                }

                record WithinCapacity(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return gate.state().visitors <= 3;
                    }
                }

                record NeverJammed(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return !gate.state().jammed;
                    }
                }
            }
            """;

    static final Loaded LOADED = Loader.compile(List.of(new SourceFile("Turnstile.java", SOURCE)));

    private Turnstile() {}

    static Instance withLimit(int limit) {
        return LOADED.model().within(Map.of("limit", String.valueOf(limit)), Optional.empty());
    }
}
