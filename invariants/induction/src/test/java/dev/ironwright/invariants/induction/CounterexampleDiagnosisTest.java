package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

class CounterexampleDiagnosisTest {

    /// Its one host reaches every subset of the keys.
    public static final class Store implements Protocol<Store.Bounds> {
        record Bounds(@Default("1") List<Integer> keys) {}

        record Host(Set<Integer> stored) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(Set.of())));
        }

        record Add(@In("keys") int key) implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return to(new Host(Values.plus(self.stored, key)));
            }
        }
    }

    @Test
    void samplingEndsWithTheFirstLargeInstance() {
        assertEquals(12, factCountsNear("1,2,3").size());
        assertEquals(List.of(1024), factCountsNear("1,2,3,4,5,6,7,8,9"));
    }

    private static List<Integer> factCountsNear(String keys) {
        var instance = Model.of(Store.class).within(Map.of("keys", keys), Optional.empty());
        return Values.map(CounterexampleDiagnosis.trainingSamples(instance), StateSample::size);
    }
}
