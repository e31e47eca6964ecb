package dev.ironwright.workbench.platform;

import dev.ironwright.workbench.services.Threads;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Opens a page or folder with the desktop's program for it, and reports an error if there is
/// none. On Linux, `HostServices.showDocument` gives its caller no such report.
///
/// @param programs the programs to try in turn, each with the address as its argument
public record DesktopOpener(List<String> programs, Threads threads) {

    public static final List<String> UNIX_PROGRAMS =
            List.of("xdg-open", "google-chrome", "firefox");

    /// A program that runs for longer is assumed to be showing the address.
    private static final int STARTUP_SECONDS = 10;

    public void open(String address) {
        threads.submit(
                () -> {
                    for (var program : programs) {
                        if (tryToOpen(program, address)) {
                            return program;
                        }
                    }
                    throw new IOException(
                            "Cannot open %s: no browser could be started. Set a default browser, or open this address yourself."
                                    .formatted(address));
                },
                _ -> {});
    }

    private static boolean tryToOpen(String program, String address) throws InterruptedException {
        try {
            var process =
                    new ProcessBuilder(program, address)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            return !process.waitFor(STARTUP_SECONDS, TimeUnit.SECONDS) || process.exitValue() == 0;
        } catch (IOException _) {
            return false; // The program is not installed.
        }
    }
}
