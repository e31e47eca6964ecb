package dev.ironwright.grader;

import com.google.common.util.concurrent.Uninterruptibles;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Runs a command under Bubblewrap, with one writable folder, no network and no access to other
/// processes.
///
/// @param commandPrefix the command prefix; empty if no sandbox is available
public record Sandbox(List<String> commandPrefix) {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    public static final Sandbox NONE = new Sandbox(List.of());

    public Sandbox {
        commandPrefix = List.copyOf(commandPrefix);
    }

    /// Returns the Bubblewrap sandbox, or [#NONE] if `bwrap` is missing or does not work.
    public static Sandbox find() {
        return probe("bwrap");
    }

    static Sandbox probe(String sandboxProgram) {
        var sandbox =
                new Sandbox(
                        List.of(
                                sandboxProgram,
                                "--unshare-all",
                                "--die-with-parent",
                                "--new-session",
                                "--ro-bind",
                                "/",
                                "/",
                                "--dev",
                                "/dev",
                                "--proc",
                                "/proc"));
        return sandbox.canRunCommands() ? sandbox : NONE;
    }

    public boolean isAvailable() {
        return !commandPrefix.isEmpty();
    }

    /// Wraps a command so that it runs in the sandbox.
    ///
    /// @param writableFolder the only writable folder
    List<String> wrapCommand(Path writableFolder, List<String> command) {
        if (!isAvailable()) {
            return command;
        }
        var path = writableFolder.toString();
        var folderOptions = Stream.of("--bind", path, path, "--chdir", path, "--");
        return Stream.of(commandPrefix.stream(), folderOptions, command.stream())
                .flatMap(arguments -> arguments)
                .toList();
    }

    private boolean canRunCommands() {
        try {
            var command = Stream.concat(commandPrefix.stream(), Stream.of("--", "true")).toList();
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try {
                return Uninterruptibles.getUninterruptibly(process.onExit(), PROBE_TIMEOUT)
                                .exitValue()
                        == 0;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | ExecutionException | TimeoutException _) {
            return false;
        }
    }
}
