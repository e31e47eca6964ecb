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

    private final Tables tables;
    private final AllRows rows;
    private final Ghosts ghosts;
    private final Transitions transitions;

    JournalReplay(Tables tables, AllRows rows, Ghosts ghosts, Transitions transitions) {
        this.tables = tables;
        this.rows = rows;
        this.ghosts = ghosts;
        this.transitions = transitions;
    }

    /// Replays a journal into empty tables. The caller must hold the lock on the tables.
    ///
    /// @throws CheckpointException if a result differs
    void replay(ImmutableLongArray journal) {
        assert Thread.holdsLock(tables);
        tables.journal().begin();
        int offset = 0;
        while (offset < journal.length()) {
            var entry = Journal.entry(journal, offset);
            var expected = journal.subArray(offset, offset + entry.length());
            replay(entry);
            var replayedEntry = tables.journal().drain();
            if (!replayedEntry.equals(expected)) {
                throw CheckpointException.modelChanged(describeDifference(entry, replayedEntry));
            }
            offset += entry.length();
        }
    }

    private void replay(Entry entry) {
        try {
            switch (entry.entryKind()) {
                case INITIAL -> tables.initial();
                case SENT -> transitions.sending(tables.channelAt(entry.a()), entry.b(), entry.c());
                case TAKEN -> transitions.taking(tables.channelAt(entry.a()), entry.b(), entry.c());
                case GHOST -> ghosts.after(entry.a(), ghosts.event(entry.b()));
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
                        HOSTS ->
                        rows.replay(entry);
                case IMAGE_SLOT, IMAGE, IMAGE_MESSAGE ->
                        tables.journal()
                                .renaming(entry.a())
                                .replay(entry.entryKind(), entry.b(), entry.c());
                case SYMMETRY_CHECK -> tables.journal().runSymmetryCheck();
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
                            + ghosts.value(entry.a());
            case SEEN, FOLDED ->
                    "the inbox filter differs in the action " + rows.inboxAction(entry);
            case IMAGE_SLOT, IMAGE, IMAGE_MESSAGE -> "the declared symmetry differs";
            case ENVIRONMENT, CHANNEL_FAULTS -> "the faults or clocks differ";
            case CRASH ->
                    "a crash has a different result for "
                            + tables.instance().hosts().get(entry.a());
            case OWN,
                    CHANNEL,
                    PACKET,
                    INBOX,
                    PAIR,
                    SHARING,
                    ALONE,
                    HOST_STATES,
                    HOSTS,
                    SYMMETRY_CHECK ->
                    describeFirstDifference(entry, replayedEntry);
        };
    }

    /// Describes the first action evaluation whose replayed result differs from the result
    /// recorded in the journal.
    private String describeFirstDifference(Entry entry, ImmutableLongArray replayedEntry) {
        var evaluatedSteps = tables.journal().cells();
        var expected = entry.resultHashes();
        for (int i = 0; i < evaluatedSteps.size(); i++) {
            if (i >= expected.length() || expected.get(i) != replayedEntry.get(2 + i)) {
                return describeCell(evaluatedSteps.get(i));
            }
        }
        return "the actions or their order differ";
    }

    private String describeCell(LocalCell stepResult) {
        var instance = tables.instance();
        var labels = new Labels(instance.bounds().getClass());
        int host = stepResult.key().host();
        return "the action %s has a different result for %s in the state %s"
                .formatted(
                        labels.of(stepResult.action().action()),
                        host < 0 ? "shared" : instance.hosts().get(host),
                        stepResult.state());
    }
}
