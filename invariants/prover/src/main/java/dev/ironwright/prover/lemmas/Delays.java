package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Sort;

import java.util.Arrays;
import java.util.SplittableRandom;

/// The hosts, links and packets that are slow for a part of a walk, so that rare interleavings
/// occur. Initially, none is.
final class Delays {
    /// Each mask has a bit for each pair of numbers below this one.
    private static final int SIDE = 8;

    private final SplittableRandom random;

    /// For each sort of packets, how many of 256 are held back.
    private final int[] heldShares = new int[2 * SIDE];

    private int salt;
    private long slowLinks;
    private long slowInputs;
    private long slowHosts;
    private int lastBroadcaster;

    Delays(SplittableRandom random) {
        this.random = random;
    }

    void chooseHeldShares() {
        Arrays.setAll(heldShares, _ -> random.nextInt(3) == 0 ? random.nextInt(60, 180) : 0);
        chooseHeldPackets();
    }

    void chooseHeldPackets() {
        salt = random.nextInt();
    }

    void chooseSlowHosts() {
        slowLinks = random.nextInt(3) > 0 ? 0 : fewBits();
        slowHosts = random.nextInt(3) > 0 ? 0 : fewBits();
        // A leader misses some sorts of packets, and thus continues with stale state.
        slowInputs =
                random.nextBoolean()
                        ? 0
                        : (random.nextLong() | fewBits()) & 0xffL << SIDE * lastBroadcaster;
    }

    private long fewBits() {
        long half = random.nextLong();
        return half & random.nextLong();
    }

    void noteBroadcast(int hostIndex) {
        lastBroadcaster = hostIndex;
    }

    boolean pauses(Sort role, int hostIndex) {
        return has(slowHosts, role.index(), hostIndex);
    }

    boolean holdsBack(Sort sort, Datum packet) {
        long destination = StateTable.destinationOf(packet).number();
        int lot = (packet.hashCode() * 0x85EBCA6B ^ salt) * 0x9E3779B1 >>> 24;
        return lot < heldShares[sort.index() % heldShares.length]
                || has(slowLinks, StateTable.sourceOf(packet).number(), destination)
                || has(slowInputs, destination, sort.index());
    }

    private static boolean has(long mask, long row, long column) {
        return (mask >> SIDE * row + column % SIDE & 1) != 0;
    }
}
