package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.budget.HangGuard;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// A conjunction of literals over packets: some must be in flight, some must not, and the rest
/// are unconstrained.
///
/// A predicate over sets of packets is encoded as a disjunction of cubes. Few are usually
/// needed, because most claims and guards only count packets.
public record Cube(ImmutableIntArray present, ImmutableIntArray absent) {

    /// So many packets can be asked about at once: that is a set for every number below 2^16.
    public static final int MOST = 16;

    public static final Cube ANY = new Cube(ImmutableIntArray.of(), ImmutableIntArray.of());

    /// Cubes that have these sets in them and no other.
    ///
    /// @param packets what the sets are of; bit i of a set's number is the i-th of them
    /// @param sets the numbers of the sets
    public static List<Cube> cover(ImmutableIntArray packets, BitSet sets) {
        var cubes = new ArrayList<Cube>();
        var covered = new BitSet();
        // A set comes after all of which it is a superset.
        sets.stream()
                .filter(set -> !covered.get(set))
                .forEach(set -> {
                    HangGuard.look();
                    int free = free(set, packets.length(), sets);
                    subsets(free).map(some -> set & ~free | some).forEach(covered::set);
                    cubes.add(new Cube(those(packets, set & ~free), those(packets, ~set & ~free)));
                });
        return cubes;
    }

    /// The packets that may be there or not; one that is there in the set is tried last.
    private static int free(int set, int packets, BitSet sets) {
        int free = 0;
        for (boolean there : new boolean[] {false, true}) {
            for (int i = 0; i < packets; i++) {
                int bit = 1 << i;
                int sofar = free;
                if ((set & bit) != 0 == there
                        && subsets(sofar).allMatch(some -> sets.get((set ^ bit) & ~sofar | some))) {
                    free |= bit;
                }
            }
        }
        return free;
    }

    private static IntStream subsets(int of) {
        return IntStream.iterate(of, some -> some >= 0, some -> some == 0 ? -1 : some - 1 & of);
    }

    /// The packets with these bits.
    public static ImmutableIntArray those(ImmutableIntArray packets, int set) {
        return ImmutableIntArray.copyOf(
                IntStream.range(0, packets.length())
                        .filter(i -> (set >>> i & 1) != 0)
                        .map(packets::get));
    }
}
