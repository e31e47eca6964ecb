package dev.ironwright.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Runs an Ironwright command in a child process, for tests.
record CommandProcess(Process process) {

    static CommandProcess of(List<String> arguments) throws IOException {
        return of(List.of(), arguments);
    }

    /// @param commandPrefix a wrapper command that starts the JVM, or an empty list
    static CommandProcess of(List<String> commandPrefix, List<String> arguments)
            throws IOException {
        return of(commandPrefix, List.of(), Main.class, arguments);
    }

    /// @param options options for the JVM
    static CommandProcess of(
            List<String> commandPrefix, List<String> options, Class<?> main, List<String> arguments)
            throws IOException {
        var commandLine = new ArrayList<>(commandPrefix);
        commandLine.addAll(CachedJvm.command());
        commandLine.addAll(options);
        commandLine.add(main.getName());
        commandLine.addAll(arguments);
        return new CommandProcess(
                new ProcessBuilder(commandLine)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start());
    }

    /// Waits for the process to exit, and returns its exit code and output.
    Run run() throws IOException, InterruptedException {
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), out, "");
    }
}
