package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;

import java.util.List;

/// Converts cached action outcomes into the transitions of a [Row], computing the ids written
/// and the fingerprint delta of each.
record TransitionAppender(Tables transitionTables, ActionResultCache actionResultCache) {

    /// The inputs shared by all outcomes of one action evaluation.
    ///
    /// @param hostStateId the id of the host's state, or -1
    /// @param remainingContentId the channel's content after delivery, or -1
    /// @param sharedStateId the id of the shared variables if they are read, or -1
    /// @param fingerprintDelta the fingerprint delta of the delivery
    record TransitionSource(
            int hostStateId, int remainingContentId, int sharedStateId, long fingerprintDelta) {}

    /// Adds the transitions of evaluations in a reached state, and caches their results.
    void addTransitions(
            Row.Builder rowBuilder, TransitionSource source, List<StepEvaluation> evaluations) {
        for (var evaluation : evaluations) {
            addTransitions(rowBuilder, source, actionResultCache.getAndMarkReached(evaluation));
        }
    }

    private void addTransitions(
            Row.Builder rowBuilder, TransitionSource transitionSource, LocalCell actionResult) {
        assert Thread.holdsLock(transitionTables);
        rowBuilder.addActionResult(actionResult);
        for (var move : actionResult.moves()) {
            int hostIndex = actionResult.key().host();
            int nextStateId =
                    hostIndex < 0 ? -1 : idIfChanged(move.next(), transitionSource.hostStateId);
            int writtenValueId =
                    idIfChanged(
                            hostIndex < 0 ? move.next() : move.shared(),
                            transitionSource.sharedStateId);
            long fingerprintDelta = transitionSource.fingerprintDelta;
            if (nextStateId >= 0) {
                fingerprintDelta +=
                        transitionTables.states(hostIndex).word(nextStateId)
                                - transitionTables
                                        .states(hostIndex)
                                        .word(transitionSource.hostStateId);
            }
            if (writtenValueId >= 0) {
                fingerprintDelta +=
                        actionResultCache.writtenValueHash(actionResult.key(), writtenValueId)
                                - actionResultCache.writtenValueHash(
                                        actionResult.key(), transitionSource.sharedStateId);
            }
            var transitionTarget =
                    new Row.TransitionWrites(
                            nextStateId,
                            transitionSource.remainingContentId,
                            writtenValueId,
                            -1,
                            move.sends(),
                            soleSentPacket(move.sends()));
            rowBuilder.addTransition(transitionTarget, fingerprintDelta, move.event());
        }
    }

    private int soleSentPacket(ImmutableIntArray encodedSends) {
        return encodedSends.length() == 2
                ? transitionTables.channelAt(encodedSends.get(0)).onlyPacket(encodedSends.get(1))
                : -1;
    }

    /// Returns `newId` if it differs from `currentId`, and otherwise -1, which means
    /// "unchanged".
    private static int idIfChanged(int newId, int currentId) {
        return newId == currentId ? -1 : newId;
    }
}
