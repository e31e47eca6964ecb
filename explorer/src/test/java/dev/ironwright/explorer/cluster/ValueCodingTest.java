package dev.ironwright.explorer.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests that model values survive serialization between processes, and that unsupported values
/// are reported.
class ValueCodingTest {

    private final ValueCoding coding =
            new ValueCoding(getClass().getClassLoader(), StateEquivalence.STRICT_EQUIVALENCE);

    enum Colour {
        RED {
            @Override
            public String toString() {
                return "red";
            }
        }
    }

    record Ballot(int round, HostId by) {}

    record NestedValue(
            Optional<Ballot> ballot,
            List<Optional<Colour>> colours,
            Map<Ballot, Set<Long>> votes,
            ImmutableSortedMap<HostId, String> names) {}

    /// Equal by value, but no record.
    static final class Plain {

        @Override
        public boolean equals(Object other) {
            return other instanceof Plain;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    @Test
    void claimCoverageSerializedByEarlierReleasesIsReadable() throws Exception {
        var written = Class.forName(ValueCoding.class.getName() + "$Written");
        var old =
                Records.construct(
                        written, ClaimCoverage.class, new Object[] {"Safe", 7L, Map.of()});
        assertEquals(
                new ClaimCoverage("Safe", 7),
                coding.deserialize(coding.serialize(old), ClaimCoverage.class));
    }

    @Test
    void nestedValueSurvivesSerialization() {
        var host = new HostId("acceptor", 1);
        var ballot = new Ballot(3, host);
        var value =
                new NestedValue(
                        Optional.of(ballot),
                        List.of(Optional.of(Colour.RED), Optional.empty()),
                        Map.of(ballot, Set.of(1L, 2L, 3L)),
                        ImmutableSortedMap.of(host, "one"));
        assertEquals(value, coding.deserialize(coding.serialize(value), NestedValue.class));
    }

    @Test
    void errorForUnserializableValueNamesItsClass() {
        var thrown =
                assertThrows(MistakeException.class, () -> coding.serialize(List.of(new Plain())));
        assertTrue(thrown.mistake().what().contains("Plain"), thrown::getMessage);
    }
}
