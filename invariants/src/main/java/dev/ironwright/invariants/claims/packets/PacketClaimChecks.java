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
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The [PacketClaimCheck]s for the claims of a `CachedClaimChecker`, indexed by what they read.
public final class PacketClaimChecks {

    private final Tables transitionTables;
    private final PacketClaimCheck[] allChecks;

    /// The checks whose subject reads each slot that is not a channel.
    private final PacketClaimCheck[][] checksBySlot;

    /// The checks that quantify over single packets.
    private final PacketClaimCheck[] perPacketChecks;

    private final ChannelReaders[] channelReaders;

    /// A part that reads channels, and the checks that must be repeated when it changes.
    @SuppressWarnings("ArrayRecordComponent")
    private record ChannelReaders(ObservedPart observedPart, PacketClaimCheck[] checks) {}

    public PacketClaimChecks(
            Tables transitionTables,
            ObservedParts.Lookup partLookup,
            List<PacketClaim> claims,
            CacheSettings settings) {
        assert Thread.holdsLock(transitionTables);
        this.transitionTables = transitionTables;
        var checks = new ArrayList<PacketClaimCheck>();
        var checksByChannelPart = new LinkedHashMap<ObservedPart, List<PacketClaimCheck>>();
        var claimsByPairedPart = new LinkedHashMap<Optional<ObservedPart>, List<PacketClaim>>();
        var packetPairClaims =
                claims.stream().filter(claim -> claim.packetPositions().size() == 2).toList();
        if (!packetPairClaims.isEmpty()) {
            checks.add(new PerPacketClaimCheck(transitionTables, null, packetPairClaims));
        }
        for (var claim : claims) {
            for (var pairedStatePart : pairedStateParts(claim, partLookup)) {
                if (claim.packetSetPosition() >= 0) {
                    var packetSetPart =
                            partsAt(claim.packetSetPosition(), claim, partLookup).getFirst();
                    checks.add(
                            new PacketSetCheck(
                                    transitionTables,
                                    pairedStatePart.orElse(null),
                                    packetSetPart,
                                    claim,
                                    settings));
                    checksByChannelPart
                            .computeIfAbsent(packetSetPart, _ -> new ArrayList<>())
                            .add(checks.getLast());
                } else if (claim.packetPositions().size() == 1) {
                    claimsByPairedPart
                            .computeIfAbsent(pairedStatePart, _ -> new ArrayList<>())
                            .add(claim);
                }
            }
        }
        claimsByPairedPart.forEach((pairedStatePart, claimsForPart) ->
                checks.add(
                        new PerPacketClaimCheck(
                                transitionTables, pairedStatePart.orElse(null), claimsForPart)));
        checks.stream()
                .filter(check -> check.pairedStatePart instanceof ObservedPart.AbstractState)
                .forEach(check ->
                        checksByChannelPart
                                .computeIfAbsent(check.pairedStatePart, _ -> new ArrayList<>())
                                .add(check));
        allChecks = checks.toArray(PacketClaimCheck[]::new);
        checksBySlot =
                IntStream.range(0, transitionTables.firstChannelSlot())
                        .mapToObj(this::checksReadingSlot)
                        .toArray(PacketClaimCheck[][]::new);
        perPacketChecks =
                checksMatching(check ->
                        !(check instanceof PacketSetCheck setCheck)
                                || setCheck.quantifiesOverPackets());
        channelReaders = toChannelReaders(checksByChannelPart);
    }

    private PacketClaimCheck[] checksReadingSlot(int slot) {
        return checksMatching(
                check -> check.pairedStatePart != null && check.pairedStatePart.readsSlot(slot));
    }

    private static ChannelReaders[] toChannelReaders(
            Map<ObservedPart, List<PacketClaimCheck>> checksByChannelPart) {
        return checksByChannelPart.entrySet().stream()
                .map(readersEntry ->
                        new ChannelReaders(
                                readersEntry.getKey(),
                                readersEntry.getValue().toArray(PacketClaimCheck[]::new)))
                .toArray(ChannelReaders[]::new);
    }

    private static List<Optional<ObservedPart>> pairedStateParts(
            PacketClaim claim, ObservedParts.Lookup partLookup) {
        return claim.pairedPartPosition() < 0
                ? List.of(Optional.empty())
                : partsAt(claim.pairedPartPosition(), claim, partLookup).stream()
                        .map(Optional::of)
                        .toList();
    }

    private static List<ObservedPart> partsAt(
            int position, PacketClaim claim, ObservedParts.Lookup partLookup) {
        return partLookup.partsOf(claim.evaluator().claimType(), claim.components().get(position));
    }

    private PacketClaimCheck[] checksMatching(Predicate<PacketClaimCheck> filter) {
        return Stream.of(allChecks).filter(filter).toArray(PacketClaimCheck[]::new);
    }

    /// Returns true if the claims hold in a state, assuming nothing about earlier states.
    public boolean holdFromScratch(Arrival state) {
        return allChecksHold(allChecks, state);
    }

    /// Returns true if the claims hold in a state, given that they held in its predecessor.
    public boolean holdIncrementally(Arrival state, int[] stateBefore) {
        boolean channelsChanged = false;
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            if (slot >= checksBySlot.length) {
                channelsChanged = true;
            } else if (!allChecksHold(checksBySlot[slot], state)) {
                return false;
            }
        }
        if (!channelsChanged) {
            return true;
        }
        for (var channelReader : channelReaders) {
            if (!ignoresChannelChanges(channelReader.observedPart, state, stateBefore)
                    && !allChecksHold(channelReader.checks, state)) {
                return false;
            }
        }
        return perPacketChecks.length == 0
                || holdForPackets(perPacketChecks, state.newPackets(transitionTables), state);
    }

    private boolean ignoresChannelChanges(
            ObservedPart observedPart, Arrival state, int[] stateBefore) {
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            if (slot >= checksBySlot.length
                    && !observedPart.ignoresChange(slot, stateBefore, state.state())) {
                return false;
            }
        }
        return true;
    }

    private boolean allChecksHold(PacketClaimCheck[] checks, Arrival state) {
        return checks.length == 0 || holdForPackets(checks, state.packets(transitionTables), state);
    }

    private static boolean holdForPackets(
            PacketClaimCheck[] checks, PacketSet packets, Arrival state) {
        for (var check : checks) {
            if (!check.holdsForPackets(packets, state)) {
                return false;
            }
        }
        return true;
    }
}
