package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.tables.Journal.Entry;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.MistakeException;

import java.util.NoSuchElementException;

/// Rebuilds the transition tables from a checkpoint's [Journal], and detects results that
/// changed since it was written.
final class JournalReplay {

    private final Tables transitionTables;
    private final AllRows rowTables;
    private final GhostVariableTable ghostTable;
    private final TransitionApplier transitions;

    JournalReplay(
            Tables transitionTables,
            AllRows rowTables,
            GhostVariableTable ghostTable,
            TransitionApplier transitions) {
        this.transitionTables = transitionTables;
        this.rowTables = rowTables;
        this.ghostTable = ghostTable;
        this.transitions = transitions;
    }

    /// Replays a journal into empty tables. The caller must hold the lock on the tables.
    ///
    /// @throws CheckpointException if a result differs
    void replay(ImmutableLongArray encodedJournal) {
        assert Thread.holdsLock(transitionTables);
        transitionTables.journal().begin();
        int offset = 0;
        while (offset < encodedJournal.length()) {
            var entry = Journal.decodeEntry(encodedJournal, offset);
            var savedEntry = encodedJournal.subArray(offset, offset + entry.lengthInWords());
            replayEntry(entry);
            var replayedEntry = transitionTables.journal().drain();
            if (!replayedEntry.equals(savedEntry) && !hasSameSteps(entry, replayedEntry)) {
                throw CheckpointException.modelChanged(describeDifference(entry, replayedEntry));
            }
            offset += entry.lengthInWords();
        }
    }

    /// Returns true if the replay differs only in actions that are disabled, such as added ones.
    private static boolean hasSameSteps(Entry savedEntry, ImmutableLongArray replayedWords) {
        if (replayedWords.isEmpty()) {
            return false;
        }
        var replayedEntry = Journal.decodeEntry(replayedWords, 0);
        return replayedEntry.lengthInWords() == replayedWords.length()
                && replayedEntry
                        .withoutDisabledActions()
                        .equals(savedEntry.withoutDisabledActions());
    }

    private void replayEntry(Entry entry) {
        try {
            switch (entry.entryKind()) {
                case INITIAL -> transitionTables.initial();
                case SENT ->
                        transitions.contentIdAfterSend(
                                transitionTables.channelAt(entry.firstArgument()),
                                entry.secondArgument(),
                                entry.thirdArgument());
                case TAKEN ->
                        transitions.contentIdAfterReceive(
                                transitionTables.channelAt(entry.firstArgument()),
                                entry.secondArgument(),
                                entry.thirdArgument());

                case GHOST ->
                        ghostTable.ghostIdAfter(
                                entry.firstArgument(), ghostTable.event(entry.secondArgument()));
                case OWN,
                        CHANNEL,
                        PACKET,
                        INBOX,
                        PAIR,
                        SHARING,
                        ALONE,
                        SEEN,
                        FOLDED,
                        ENVIRONMENT,
                        CRASH,
                        CHANNEL_FAULTS,
                        HOST_STATES,
                        HOSTS,
                        RECEIVER_KEY ->
                        rowTables.replayJournalEntry(entry);
                case IMAGE_SLOT, IMAGE, IMAGE_MESSAGE ->
                        transitionTables
                                .journal()
                                .permutationAt(entry.firstArgument())
                                .replayJournalEntry(
                                        entry.entryKind(),
                                        entry.secondArgument(),
                                        entry.thirdArgument());
                case SYMMETRY_CHECK -> transitionTables.journal().runSymmetryCheck();
            }
        } catch (MistakeException e) {
            throw CheckpointException.modelChanged(e.mistake().what());
        } catch (IndexOutOfBoundsException | NoSuchElementException _) {
            throw CheckpointException.modelChanged("a saved step is no longer possible");
        }
    }

    private String describeDifference(Entry entry, ImmutableLongArray replayedEntry) {
        return switch (entry.entryKind()) {
            case INITIAL -> "the initial states or their order differ";
            case SENT, TAKEN -> "the network differs";
            case GHOST ->
                    "a step has a different effect on the ghost variables "
                            + ghostTable.value(entry.firstArgument());
            case SEEN, FOLDED ->
                    "the inbox filter differs in the action " + rowTables.inboxActionName(entry);
            case IMAGE_SLOT, IMAGE, IMAGE_MESSAGE -> "the declared symmetry differs";
            case ENVIRONMENT, CHANNEL_FAULTS -> "the faults or clocks differ";
            case CRASH ->
                    "a crash has a different result for "
                            + transitionTables.instance().hosts().get(entry.firstArgument());
            case OWN,
                    CHANNEL,
                    PACKET,
                    INBOX,
                    PAIR,
                    SHARING,
                    ALONE,
                    HOST_STATES,
                    HOSTS,
                    RECEIVER_KEY,
                    SYMMETRY_CHECK ->
                    describeFirstDifference(entry, replayedEntry);
        };
    }

    /// Describes the first action evaluation whose replayed result differs from the result
    /// recorded in the journal.
    private String describeFirstDifference(Entry entry, ImmutableLongArray replayedEntry) {
        var actionResults = transitionTables.journal().lastActionResults();
        // Added actions shift the others, so that only the enabled ones can be paired.
        boolean hasSameActions = entry.lengthInWords() == replayedEntry.length();
        var savedHashes = (hasSameActions ? entry : entry.withoutDisabledActions()).resultHashes();
        int savedIndex = 0;
        for (int i = 0; i < actionResults.size() && 2 + i < replayedEntry.length(); i++) {
            long replayedHash = replayedEntry.get(2 + i);
            if (hasSameActions || replayedHash != Journal.DISABLED_HASH) {
                if (savedIndex == savedHashes.length()
                        || savedHashes.get(savedIndex) != replayedHash) {
                    return describeChangedResult(actionResults.get(i));
                }
                savedIndex++;
            }
        }
        return "the actions or their order differ";
    }

    private String describeChangedResult(LocalCell actionResult) {
        var instance = transitionTables.instance();
        var labels = new Labels(instance.bounds().getClass());
        int hostIndex = actionResult.key().host();
        return "the action %s has a different result for %s in the state %s"
                .formatted(
                        labels.of(actionResult.action().action()),
                        hostIndex < 0 ? "shared" : instance.hosts().get(hostIndex),
                        actionResult.state());
    }
}
