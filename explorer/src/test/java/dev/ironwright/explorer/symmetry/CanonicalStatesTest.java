package dev.ironwright.explorer.symmetry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomTeam;
import dev.ironwright.explorer.tables.StateVectors;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Compares canonicalization with orbits that are computed by applying every permutation.
class CanonicalStatesTest {

    /// Each host points at any host. Colour refinement alone cannot distinguish all such graphs.
    static final class Pointers implements Protocol<Pointers.Bounds> {
        record Bounds(@Default("3") int hosts) {}

        record Node(HostId target) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, bounds.hosts, at -> Outcome.to(new Node(at.self())))
                    .symmetric(Node.class);
        }

        record PointAt(HostId node) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(node));
            }
        }
    }

    /// The expected counts are the numbers of functions on a set, up to isomorphism.
    @ParameterizedTest
    @CsvSource({"2, 3", "3, 7", "4, 19", "5, 47"})
    void functionalGraphsHaveOneRepresentativePerIsomorphismClass(int hosts, int classes) {
        var tables = new Tables(Model.of(Pointers.class).within(new Pointers.Bounds(hosts)));

        assertEquals(classes, assertOneRepresentativePerOrbit(tables, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void permutedStatesOfRandomProtocolsHaveTheSameRepresentative(Network network) {
        for (int index = 0; index < 3; index++) {
            var bounds =
                    Map.of(
                            "seed",
                            String.valueOf(Seeds.of(index)),
                            "ghost",
                            "true",
                            "faultKind",
                            "TIME");
            var tables =
                    new Tables(Model.of(RandomTeam.class).within(bounds, Optional.of(network)));

            assertTrue(assertOneRepresentativePerOrbit(tables, 100) > 0);
        }
    }

    /// Asserts that symmetric states have the same representative, for up to `maxStates`
    /// reachable states. Returns the number of representatives.
    private static int assertOneRepresentativePerOrbit(Tables tables, int maxStates) {
        var states =
                StateVectors.reachable(
                        tables, maxStates, state -> StateVectors.successors(tables, state));
        var symmetry = new Symmetry(tables);
        var canonicalizer = symmetry.canonical();
        var checked = new HashSet<ImmutableIntArray>();
        var fingerprints = new HashSet<Long>();
        for (var state : states) {
            if (checked.contains(ImmutableIntArray.copyOf(state))) {
                continue;
            }
            var orbit = orbit(state, symmetry);
            double minClassSize = canonicalizer.minClassSize(state);
            assertTrue(minClassSize >= 1 && minClassSize <= orbit.size());
            long fingerprint = canonicalizer.find(state);
            var representative = canonicalizer.state().clone();
            assertTrue(orbit.contains(ImmutableIntArray.copyOf(representative)));
            assertEquals(tables.fingerprint(representative), fingerprint);
            for (var member : orbit) {
                assertEquals(fingerprint, canonicalizer.find(member.toArray()));
                assertArrayEquals(representative, canonicalizer.state());
                assertArrayEquals(
                        member.toArray(),
                        canonicalizer.word().undone(symmetry, tables, representative));
            }
            checked.addAll(orbit);
            fingerprints.add(fingerprint);
        }
        return fingerprints.size();
    }

    private static Set<ImmutableIntArray> orbit(int[] state, Symmetry symmetry) {
        var orbit = new HashSet<>(Set.of(ImmutableIntArray.copyOf(state)));
        var queue = new ArrayDeque<>(orbit);
        while (!queue.isEmpty()) {
            var member = queue.remove().toArray();
            for (int generator : symmetry.generators().toArray()) {
                var image = new int[state.length];
                symmetry.exchange(generator).of(member, image);
                if (orbit.add(ImmutableIntArray.copyOf(image))) {
                    queue.add(ImmutableIntArray.copyOf(image));
                }
            }
        }
        return orbit;
    }
}
