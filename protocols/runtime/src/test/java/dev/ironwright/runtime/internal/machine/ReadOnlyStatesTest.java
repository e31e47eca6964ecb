package dev.ironwright.runtime.internal.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

class ReadOnlyStatesTest {

    interface Service {}

    record Names(List<String> names) implements Service {}

    record State(
            Service service, NavigableSet<Integer> ids, Map<Integer, Optional<Names>> groups) {}

    record Chain(List<Integer> values, Optional<Chain> next) {}

    @Test
    void immutableStateIsNotCopied() {
        var names = new Names(List.of("a"));
        var state =
                new State(names, Collections.emptyNavigableSet(), Map.of(1, Optional.of(names)));
        assertSame(state, new ReadOnlyStates<State>().of(state));
    }

    @Test
    void mutableCollectionsAreProtectedAtAnyDepthButAMachineIsKept() {
        var names = new Names(new ArrayList<>(List.of("a")));
        var state = new State(names, new TreeSet<>(Set.of(1)), Map.of(1, Optional.of(names)));
        var result = new ReadOnlyStates<State>().of(state);
        assertEquals(state, result);
        assertSame(names, result.service);
        assertThrows(UnsupportedOperationException.class, result.ids::clear);
        assertThrows(UnsupportedOperationException.class, result.groups::clear);
        assertThrows(
                UnsupportedOperationException.class,
                result.groups.get(1).orElseThrow().names::clear);
    }

    @Test
    void deeplyNestedStateIsScanned() {
        var chain = new Chain(List.of(), Optional.empty());
        for (int i = 0; i < 50_000; i++) {
            chain = new Chain(List.of(i), Optional.of(chain));
        }
        var states = new ReadOnlyStates<Chain>();
        assertSame(chain, states.of(chain));
        var longer = states.of(new Chain(new ArrayList<>(List.of(1)), Optional.of(chain)));
        assertSame(chain, longer.next.orElseThrow());
        assertThrows(UnsupportedOperationException.class, longer.values::clear);
    }
}
