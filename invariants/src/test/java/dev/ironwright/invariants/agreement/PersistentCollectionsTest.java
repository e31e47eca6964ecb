package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The immutable collections of other libraries are accepted in states, also under symmetry.
@Tag("integration")
class PersistentCollectionsTest {

    /// Each of three workers adds itself to a collection once.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;
            import org.pcollections.*;

            public class Members implements Protocol<Members.Bounds> {
                record Bounds() {}
                record Memory($TYPE all) {}
                record Worker(boolean joined) {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .shared(new Memory($EMPTY))
                            .hosts(Worker.class, 3, _ -> Outcome.to(new Worker(false)))
                            .symmetric(Worker.class);
                }
                record Join() implements HostSharedAction<Worker, Memory> {
                    public Outcome<Worker> step(Worker self, Memory memory, Local at) {
                        if (self.joined) return stay();
                        var all = memory.all;
                        var id = at.self();
                        return to(new Worker(true)).write(new Memory($UPDATE));
                    }
                }
            }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PSet<HostId> | HashTreePSet.empty() | all.plus(id) | 8
                    MapPSet<HostId> | HashTreePSet.empty() | all.plus(id) | 8
                    OrderedPSet<HostId> | OrderedPSet.empty() | all.plus(id) | 8
                    TreePSet<HostId> | TreePSet.empty() | all.plus(id) | 8
                    MapPBag<HostId> | HashTreePBag.empty() | all.plus(id) | 8
                    TreePVector<HostId> | TreePVector.empty() | all.plus(id) | 16
                    PStack<HostId> | ConsPStack.empty() | all.plus(id) | 16
                    HashPMap<HostId, Integer> | HashTreePMap.empty() | all.plus(id, 1) | 8
                    OrderedPMap<HostId, Integer> | OrderedPMap.empty() | all.plus(id, 1) | 8
                    TreePMap<HostId, Integer> | TreePMap.empty() | all.plus(id, 1) | 8
                    IntTreePMap<HostId> | IntTreePMap.empty() | all.plus(all.size(), id) | 16
                    ImmutableTable<Integer, Integer, HostId> | ImmutableTable.of() | ImmutableTable.<Integer, Integer, HostId>builder().putAll(all).put(0, all.size(), id).build() | 16
                    """)
    void symmetryReductionMergesStatesWhoseCollectionsDifferOnlyInHostIds(
            String type, String empty, String update, int states) {
        var instance = instance(type, empty, update);
        var plan = Plan.DEFAULT.withWorkers(1);
        var full = Agreement.check(instance, plan.withSymmetry(Plan.Symmetry.OFF));
        var reduced = Agreement.check(instance, plan.withSymmetry(Plan.Symmetry.ON));

        assertEquals("holds", reduced.verdict().label(), () -> reduced.verdict().toString());
        assertEquals(states, full.census().distinct());
        assertEquals(4, reduced.census().distinct());
    }

    @Test
    void queueWithoutValueEqualityIsRejectedWithARemedy() {
        var error =
                assertThrows(
                        MistakeException.class,
                        () ->
                                instance(
                                        "PQueue<HostId>",
                                        "AmortizedPQueue.empty()",
                                        "all.plus(id)"));
        assertTrue(error.mistake().usualCause().contains("use a PVector"), error::getMessage);
    }

    private static Instance instance(String type, String empty, String update) {
        var source =
                MODEL.replace("$TYPE", type).replace("$EMPTY", empty).replace("$UPDATE", update);
        return Loader.compile(List.of(new SourceFile("Members.java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }
}
