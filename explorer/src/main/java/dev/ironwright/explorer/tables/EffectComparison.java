package dev.ironwright.explorer.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Compares the outcomes of a cell, after a permutation, with those of another cell. Needs no lock.
final class EffectComparison {

    private final Tables transitionTables;

    EffectComparison(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    Map<ImmutableIntArray, Event> eventsByEffect(LocalCell actionResult) {
        var eventsByEffect = new HashMap<ImmutableIntArray, Event>();
        actionResult.moves().forEach(move -> eventsByEffect.put(encodeEffect(move), move.event()));
        return eventsByEffect;
    }

    Map<ImmutableIntArray, Event> eventsByRenamedEffect(
            LocalCell actionResult, Images swapMapping) {
        var eventsByEffect = new HashMap<ImmutableIntArray, Event>();
        actionResult
                .moves()
                .forEach(move ->
                        eventsByEffect.put(
                                renamedEffect(actionResult, move, swapMapping), move.event()));
        return eventsByEffect;
    }

    /// Returns true if permuting the outcomes of `actionResult` gives exactly the outcomes of
    /// `permutedResult`, the result of the permuted action.
    boolean matchesPermutedResult(
            LocalCell actionResult, LocalCell permutedResult, Images swapMapping) {
        if (actionResult.moves().size() != permutedResult.moves().size()) {
            return false;
        }
        return switch (actionResult.moves().size()) {
            case 0 -> true;
            case 1 ->
                    renamedEffect(actionResult, actionResult.moves().getFirst(), swapMapping)
                            .equals(encodeEffect(permutedResult.moves().getFirst()));
            default ->
                    renamedEffects(actionResult, swapMapping).equals(encodeEffects(permutedResult));
        };
    }

    /// Returns the encoded outcomes of an action evaluation as a multiset, so that their order
    /// is ignored.
    private Multiset<ImmutableIntArray> encodeEffects(LocalCell actionResult) {
        var encodedEffects = HashMultiset.<ImmutableIntArray>create();
        actionResult.moves().forEach(move -> encodedEffects.add(encodeEffect(move)));
        return encodedEffects;
    }

    /// Encodes one outcome of an action as an array of ids, so that outcomes can be compared.
    /// The encoding ignores the relative order of packets sent to different hosts.
    private ImmutableIntArray encodeEffect(LocalCell.LocalMove move) {
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(move.next(), move.shared());
        }
        var contentIdsBySlot = new TreeMap<Integer, Integer>();
        var encodedSends = move.sends();
        for (int i = 0; i < encodedSends.length(); i += 2) {
            contentIdsBySlot.put(
                    encodedSends.get(i),
                    contentIdOfBatch(encodedSends.get(i), encodedSends.get(i + 1)));
        }
        return encodeEffect(move.next(), move.shared(), contentIdsBySlot);
    }

    private Multiset<ImmutableIntArray> renamedEffects(LocalCell actionResult, Images swapMapping) {
        var encodedEffects = HashMultiset.<ImmutableIntArray>create();
        actionResult
                .moves()
                .forEach(
                        move -> encodedEffects.add(renamedEffect(actionResult, move, swapMapping)));
        return encodedEffects;
    }

    private ImmutableIntArray renamedEffect(
            LocalCell actionResult, LocalCell.LocalMove move, Images swapMapping) {
        int sharedSlot = transitionTables.sharedSlot();
        int partnerIndex =
                transitionTables.actionResultCache().partnerHostIndex(actionResult.key());
        int writtenValueId =
                move.shared() < 0
                        ? -1
                        : swapMapping.id(
                                partnerIndex < 0 ? sharedSlot : partnerIndex, move.shared());
        int nextStateId =
                swapMapping.id(
                        actionResult.key().host() < 0 ? sharedSlot : actionResult.key().host(),
                        move.next());
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(nextStateId, writtenValueId);
        }
        var contentIdsBySlot = new TreeMap<Integer, Integer>();
        var encodedSends = move.sends();
        for (int i = 0; i < encodedSends.length(); i += 2) {
            int slot = encodedSends.get(i);
            contentIdsBySlot.put(
                    swapMapping.permutedSlot(slot),
                    swapMapping.id(slot, contentIdOfBatch(slot, encodedSends.get(i + 1))));
        }
        return encodeEffect(nextStateId, writtenValueId, contentIdsBySlot);
    }

    private int contentIdOfBatch(int slot, int messageBatchId) {
        return transitionTables.channelAt(slot).contentOfBundle(messageBatchId);
    }

    private static ImmutableIntArray encodeEffect(
            int nextStateId, int writtenValueId, Map<Integer, Integer> contentIdsBySlot) {
        var encoding = ImmutableIntArray.builder().add(nextStateId).add(writtenValueId);
        contentIdsBySlot.forEach(
                (slot, channelContentId) -> encoding.add(slot).add(channelContentId));
        return encoding.build();
    }
}
