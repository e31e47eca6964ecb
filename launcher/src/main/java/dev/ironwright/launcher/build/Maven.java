package dev.ironwright.launcher.build;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Runs a checkout's Maven wrapper, and prints only its progress and errors.
record Maven(Path root, PrintStream err) {

    static final int MAX_ERRORS_SHOWN = 12;

    private static final boolean IS_WINDOWS =
            System.getProperty("os.name", "").startsWith("Windows");

    private static final Pattern MODULE_LINE_PATTERN =
            Pattern.compile("\\[INFO\\] Building Ironwright (?!test )([a-z][^ ]*).*");
    private static final Pattern ERROR_LINE_PATTERN = Pattern.compile("\\[(ERROR|FATAL)\\] [^T].*");
    private static final Pattern MAVEN_ADVICE_PATTERN =
            Pattern.compile(".*(Help 1|[Rr]e-run|For more).*");

    Path logFile() {
        return root.resolve("launcher/target/build.log");
    }

    /// Returns whether Maven succeeded. Prints the activity, each module's name as Maven reaches
    /// it, and any errors.
    boolean run(String activity, String... arguments) throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        IS_WINDOWS ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("./mvnw"));
        command.addAll(List.of("-B", "-ntp"));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = builder.start();
        process.getOutputStream().close();
        err.print(activity);
        try (var mavenOutput = process.inputReader(StandardCharsets.UTF_8);
                var logWriter = Files.newBufferedWriter(logFile())) {
            for (var line = mavenOutput.readLine(); line != null; line = mavenOutput.readLine()) {
                logWriter.write(line + "\n");
                logWriter.flush();
                var moduleMatcher = MODULE_LINE_PATTERN.matcher(line);
                if (moduleMatcher.matches()) {
                    err.print(" … " + moduleMatcher.group(1));
                }
            }
        }
        err.println();
        if (process.waitFor() != 0) {
            printErrors();
            return false;
        }
        return true;
    }

    private void printErrors() throws IOException {
        err.println("The build of Ironwright failed:");
        try (var lines = Files.lines(logFile())) {
            lines.filter(ERROR_LINE_PATTERN.asMatchPredicate())
                    .filter(MAVEN_ADVICE_PATTERN.asMatchPredicate().negate())
                    .limit(MAX_ERRORS_SHOWN)
                    .forEach(err::println);
        }
        err.println("Full log: " + logFile());
    }
}
