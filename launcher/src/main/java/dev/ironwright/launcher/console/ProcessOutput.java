package dev.ironwright.launcher.console;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;

/// An output stream that ignores a closed pipe, as when the output is piped to `head`.
public final class ProcessOutput extends OutputStream {

    /// Windows says that the pipe is being closed, other systems that it is broken.
    private static final Pattern LEFT = Pattern.compile("(?i)pipe");

    private final OutputStream to;
    private boolean begun;
    private boolean left;
    private @Nullable Thread owner;

    public ProcessOutput(OutputStream to) {
        this.to = to;
    }

    /// Gives the stream to this thread alone, unless something was written to it.
    public synchronized boolean claim() {
        if (!begun) {
            owner = Thread.currentThread();
        }
        return !begun;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a thread is only itself
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (owner == null || owner.equals(Thread.currentThread())) {
            begun = true;
            unlessLeft(() -> to.write(bytes, offset, length));
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        unlessLeft(to::flush);
    }

    @FunctionalInterface
    private interface Writing {
        void run() throws IOException;
    }

    private void unlessLeft(Writing writing) throws IOException {
        if (left) {
            return;
        }
        try {
            writing.run();
        } catch (IOException e) {
            left = LEFT.matcher(String.valueOf(e.getMessage())).find();
            if (!left) {
                throw e;
            }
        }
    }
}
