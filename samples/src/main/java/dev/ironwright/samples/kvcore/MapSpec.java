package dev.ironwright.samples.kvcore;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Values;

import java.util.Map;

/// The specification: one map, in which a step changes one key.
public final class MapSpec implements Specification<KvCore.Bounds> {

    /// The value of each key.
    public record State(Map<Integer, Integer> map) {}

    @Override
    public Setup setup(KvCore.Bounds bounds) {
        return new Setup().shared(new State(Map.of()));
    }

    /// Sets the value of a key.
    public record Write(int key, int value) implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(new State(Values.put(state.map, key, value)));
        }
    }

    /// Removes the value of a key.
    public record Delete(int key) implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(new State(Values.remove(state.map, key)));
        }
    }
}
