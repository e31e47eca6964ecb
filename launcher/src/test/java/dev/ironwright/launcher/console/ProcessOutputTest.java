package dev.ironwright.launcher.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

class ProcessOutputTest {

    private static PrintStream failingStream(String errorMessage) {
        return new PrintStream(
                new ProcessOutput(
                        new OutputStream() {
                            @Override
                            public void write(int value) throws IOException {
                                throw new IOException(errorMessage);
                            }
                        }),
                true,
                StandardCharsets.UTF_8);
    }

    @Test
    void brokenPipeIsIgnoredButFullDiskIsAFailure() {
        var pipe = failingStream("Broken pipe");
        pipe.println("more");
        assertFalse(pipe.checkError());
        var disk = failingStream("No space left on device");
        disk.println("more");
        assertTrue(disk.checkError());
    }

    @Test
    void writesOfOtherThreadsAreDiscardedOnceAThreadReservesTheOutput() throws Exception {
        var bytes = new ByteArrayOutputStream();
        var out = new ProcessOutput(bytes);
        assertTrue(out.reserveIfUnwritten());
        var otherThread = Thread.ofPlatform().start(() -> new PrintStream(out, true).print("late"));
        otherThread.join();
        out.write("{}".getBytes(StandardCharsets.UTF_8));
        assertEquals("{}", bytes.toString(StandardCharsets.UTF_8));
        assertFalse(out.reserveIfUnwritten());
    }
}
