package dev.ironwright.runtime;

import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.host.DurableHost;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Test support that verifies that replaying a journal restores a crashed host's state.
public final class JournalCheck {

    private JournalCheck() {}

    /// Opens a fresh copy of the crashed host's journal on each call.
    public interface Opening {
        Journal open() throws IOException;
    }

    /// Returns whether the journal, followed by any unwritten records, reproduces the host's
    /// state.
    ///
    /// @throws IOException if the journal cannot be read
    public static boolean isWhole(HostLoop crashed, HostSetup setup, Opening journal)
            throws IOException {
        var crashedHost = crashed.durable();
        var state = crashedHost.state().get();
        var writtenChanges = crashedHost.log().lastTaken();
        if (replaysTo(state, setup, journal, List.of())) {
            return true;
        }
        var unwrittenChanges = crashedHost.log().take(crashedHost.sent);
        return replaysTo(state, setup, journal, List.of(unwrittenChanges))
                || (crashed.isWriting()
                        && replaysTo(
                                state, setup, journal, List.of(writtenChanges, unwrittenChanges)));
    }

    private static boolean replaysTo(
            byte[] state, HostSetup setup, Opening journal, List<ByteBuffer> missingChanges)
            throws IOException {
        var host = new DurableHost(setup);
        var replay = host.replay();
        journal.open().replay(replay);
        try {
            for (var changes : missingChanges) {
                replay.changes(changes.duplicate());
            }
        } catch (IOException | RuntimeException _) {
            return false; // These do not go on from where the journal ends.
        }
        return Arrays.equals(state, host.state().get());
    }
}
