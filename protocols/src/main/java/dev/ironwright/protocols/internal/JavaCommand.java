package dev.ironwright.protocols.internal;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds the command line of a child JVM that uses the current Java installation.
public final class JavaCommand {
    private JavaCommand() {}

    /// Returns the command line, with native access enabled for the class path. In that JVM, a
    /// frequent exception keeps its message and stack trace.
    public static List<String> of(
            List<String> jvmOptions, List<String> classPath, String mainClass, List<String> args) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("-XX:-OmitStackTraceInFastThrow");
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), mainClass));
        command.addAll(args);
        return List.copyOf(command);
    }
}
