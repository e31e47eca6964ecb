package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The [PacketCheck]s for the claims of a `ClaimTable`, indexed by what they read.
public final class PacketChecks {

    private final Tables tables;
    private final PacketCheck[] allChecks;

    /// The checks whose subject reads each slot that is not a channel.
    private final PacketCheck[][] checksBySlot;

    /// The checks that quantify over single packets.
    private final PacketCheck[] perPacketChecks;

    private final Readers[] channelReaders;

    /// A part that reads channels, and the checks that must be repeated when it changes.
    @SuppressWarnings("ArrayRecordComponent")
    private record Readers(ObservedPart part, PacketCheck[] checks) {}

    public PacketChecks(
            Tables tables,
            ObservedParts observedParts,
            List<PacketClaim> claims,
            CacheSettings settings) {
        assert Thread.holdsLock(tables);
        this.tables = tables;
        var checks = new ArrayList<PacketCheck>();
        var readers = new LinkedHashMap<ObservedPart, List<PacketCheck>>();
        var claimsBySubject = new LinkedHashMap<Optional<ObservedPart>, List<PacketClaim>>();
        var packetPairClaims =
                claims.stream().filter(claim -> claim.packetPositions().size() == 2).toList();
        if (!packetPairClaims.isEmpty()) {
            checks.add(new PacketTupleCheck(tables, null, packetPairClaims));
        }
        for (var claim : claims) {
            for (var subject : subjects(claim, observedParts)) {
                if (claim.setPosition() >= 0) {
                    var packetSetPart =
                            observedParts
                                    .of(claim.components().get(claim.setPosition()))
                                    .getFirst();
                    checks.add(
                            new PacketSetCheck(
                                    tables, subject.orElse(null), packetSetPart, claim, settings));
                    readers.computeIfAbsent(packetSetPart, _ -> new ArrayList<>())
                            .add(checks.getLast());
                } else if (claim.packetPositions().size() == 1) {
                    claimsBySubject.computeIfAbsent(subject, _ -> new ArrayList<>()).add(claim);
                }
            }
        }
        claimsBySubject.forEach((subject, claimsWithSubject) ->
                checks.add(new PacketTupleCheck(tables, subject.orElse(null), claimsWithSubject)));
        checks.stream()
                .filter(check -> check.subject instanceof ObservedPart.Abstract)
                .forEach(check ->
                        readers.computeIfAbsent(check.subject, _ -> new ArrayList<>()).add(check));
        allChecks = checks.toArray(PacketCheck[]::new);
        checksBySlot =
                IntStream.range(0, tables.firstChannelSlot())
                        .mapToObj(slot ->
                                checksMatching(check ->
                                        check.subject != null && check.subject.reads(slot)))
                        .toArray(PacketCheck[][]::new);
        perPacketChecks =
                checksMatching(check ->
                        !(check instanceof PacketSetCheck it) || it.quantifiesOverPackets());
        channelReaders =
                readers.entrySet().stream()
                        .map(each ->
                                new Readers(
                                        each.getKey(), each.getValue().toArray(PacketCheck[]::new)))
                        .toArray(Readers[]::new);
    }

    private static List<Optional<ObservedPart>> subjects(
            PacketClaim claim, ObservedParts observedParts) {
        return claim.subjectPosition() < 0
                ? List.of(Optional.empty())
                : observedParts.of(claim.components().get(claim.subjectPosition())).stream()
                        .map(Optional::of)
                        .toList();
    }

    private PacketCheck[] checksMatching(Predicate<PacketCheck> filter) {
        return Stream.of(allChecks).filter(filter).toArray(PacketCheck[]::new);
    }

    /// Returns true if the claims hold in a state, assuming nothing about earlier states.
    public boolean holdFromScratch(Arrival state) {
        return allHold(allChecks, state);
    }

    /// Returns true if the claims hold in a state, given that they held in its predecessor.
    public boolean holdIfHeldBefore(Arrival state, int[] before) {
        boolean channelsChanged = false;
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            if (slot >= checksBySlot.length) {
                channelsChanged = true;
            } else if (!allHold(checksBySlot[slot], state)) {
                return false;
            }
        }
        if (!channelsChanged) {
            return true;
        }
        for (var readers : channelReaders) {
            if (!ignoresChange(readers.part, state, before) && !allHold(readers.checks, state)) {
                return false;
            }
        }
        return perPacketChecks.length == 0
                || holdWithPackets(perPacketChecks, state.newPackets(tables), state);
    }

    private boolean ignoresChange(ObservedPart part, Arrival state, int[] before) {
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            if (slot >= checksBySlot.length && !part.ignoresChange(slot, before, state.state())) {
                return false;
            }
        }
        return true;
    }

    private boolean allHold(PacketCheck[] checks, Arrival state) {
        return checks.length == 0 || holdWithPackets(checks, state.packets(tables), state);
    }

    private static boolean holdWithPackets(PacketCheck[] checks, PacketSet packets, Arrival state) {
        for (var check : checks) {
            if (!check.holds(packets, state)) {
                return false;
            }
        }
        return true;
    }
}
