package dev.ironwright.launcher.console;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;

/// An output stream that ignores a closed pipe, as when the output is piped to `head`.
public final class ProcessOutput extends OutputStream {

    /// Matches the message of a closed pipe, whose wording depends on the operating system.
    private static final Pattern CLOSED_PIPE_MESSAGE = Pattern.compile("(?i)pipe");

    private final OutputStream delegate;
    private boolean hasWritten;
    private boolean pipeClosed;
    private @Nullable Thread reservingThread;

    public ProcessOutput(OutputStream delegate) {
        this.delegate = delegate;
    }

    /// Reserves the stream for the current thread, and returns true, unless output has already
    /// been written.
    public synchronized boolean reserveIfUnwritten() {
        if (!hasWritten) {
            reservingThread = Thread.currentThread();
        }
        return !hasWritten;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a thread is only itself
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (reservingThread == null || reservingThread.equals(Thread.currentThread())) {
            hasWritten = true;
            ignoreClosedPipe(() -> delegate.write(bytes, offset, length));
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        ignoreClosedPipe(delegate::flush);
    }

    @FunctionalInterface
    private interface WriteOperation {
        void run() throws IOException;
    }

    private void ignoreClosedPipe(WriteOperation writeOperation) throws IOException {
        if (pipeClosed) {
            return;
        }
        try {
            writeOperation.run();
        } catch (IOException e) {
            pipeClosed = CLOSED_PIPE_MESSAGE.matcher(String.valueOf(e.getMessage())).find();
            if (!pipeClosed) {
                throw e;
            }
        }
    }
}
