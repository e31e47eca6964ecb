package dev.ironwright.launcher.grading;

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
/// @param words the command prefix; empty if no sandbox is available
public record Sandbox(List<String> words) {

    private static final Duration LONGEST = Duration.ofSeconds(10);

    public static final Sandbox NONE = new Sandbox(List.of());

    public Sandbox {
        words = List.copyOf(words);
    }

    /// The sandbox of this machine, where `bwrap` is installed and may do its work.
    public static Sandbox find() {
        return of("bwrap");
    }

    static Sandbox of(String program) {
        var sandbox =
                new Sandbox(
                        List.of(
                                program,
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
        return sandbox.works() ? sandbox : NONE;
    }

    public boolean isThere() {
        return !words.isEmpty();
    }

    /// The command in the sandbox.
    ///
    /// @param folder where it may write
    List<String> around(Path folder, List<String> command) {
        if (!isThere()) {
            return command;
        }
        var place = folder.toString();
        var room = Stream.of("--bind", place, place, "--chdir", place, "--");
        return Stream.of(words.stream(), room, command.stream()).flatMap(each -> each).toList();
    }

    private boolean works() {
        try {
            var command = Stream.concat(words.stream(), Stream.of("--", "true")).toList();
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try {
                return Uninterruptibles.getUninterruptibly(process.onExit(), LONGEST).exitValue()
                        == 0;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | ExecutionException | TimeoutException _) {
            return false;
        }
    }
}
