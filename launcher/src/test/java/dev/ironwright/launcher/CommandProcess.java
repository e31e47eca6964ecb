package dev.ironwright.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs an Ironwright command in a child process, for tests.
record CommandProcess(Process process) {

    static CommandProcess of(List<String> words) throws IOException {
        return of(List.of(), words);
    }

    /// @param by a wrapper command that starts the JVM, or an empty list
    static CommandProcess of(List<String> by, List<String> words) throws IOException {
        return of(by, List.of(), Main.class, words);
    }

    /// @param options options for the JVM
    static CommandProcess of(
            List<String> by, List<String> options, Class<?> main, List<String> words)
            throws IOException {
        var all = new ArrayList<>(by);
        all.addAll(List.of(java(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
        all.add(System.getProperty("java.class.path"));
        all.add("--enable-native-access=ALL-UNNAMED");
        all.addAll(options);
        all.add(main.getName());
        all.addAll(words);
        return new CommandProcess(
                new ProcessBuilder(all).redirectError(ProcessBuilder.Redirect.DISCARD).start());
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// Waits for the process to exit, and returns its exit code and output.
    Run run() throws IOException, InterruptedException {
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), out, "");
    }
}
