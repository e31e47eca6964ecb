package dev.ironwright.launcher.build;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rebuilds Ironwright if a source file has changed. The start scripts run this file as source,
/// before anything is compiled, so it may use only the JDK and its own package.
public final class Build {

    /// The exit codes for a failed Maven build and for an I/O error.
    private static final int FAILED = 1;

    private static final int IO_ERROR = 153;

    private static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

    private static final String CHECK_CACHE = "ironwright.aot";
    private static final String WINDOW_CACHE = "window.aot";
    private static final int TRAINING_TIMEOUT_MINUTES = 3;

    /// The model checked in the training run for the ahead-of-time cache.
    private static final String TRAINING_MODEL =
            "samples/src/main/java/dev/ironwright/samples/twophasecommit";

    private static final Pattern MODULE =
            Pattern.compile("\\[INFO\\] Building Ironwright (?!test )([a-z][^ ]*).*");
    private static final Pattern ERROR = Pattern.compile("\\[(ERROR|FATAL)\\] [^T].*");
    private static final Pattern ADVICE = Pattern.compile(".*(Help 1|[Rr]e-run|For more).*");
    private static final int ERRORS_SHOWN = 12;

    private final Path root;
    private final Path target;
    private final Path app;
    private final Path stamp;
    private final PrintStream err;

    Build(Path root, PrintStream err) {
        this.root = root;
        this.err = err;
        target = root.resolve("launcher/target");
        app = target.resolve("ironwright");
        stamp = app.resolve("stamp");
    }

    /// Builds if necessary, and exits with status 0 on success.
    ///
    /// @param args the folder of the checkout
    public static void main(String[] args) throws InterruptedException {
        System.exit(new Build(Path.of(args[0]).normalize(), System.err).run());
    }

    /// Builds if necessary, and returns the exit code.
    int run() throws InterruptedException {
        try {
            return buildUnderLock();
        } catch (IOException e) {
            err.println("Ironwright is out of date and cannot build itself in " + target + ":");
            err.println("  " + e.getClass().getSimpleName() + ": " + e.getMessage());
            err.println("Make this folder writable, or let its owner run ./ironwright once.");
            return IO_ERROR;
        }
    }

    /// Builds if necessary while holding a file lock, so that concurrent starts wait for one
    /// build. The OS releases the lock even after a crash.
    private int buildUnderLock() throws IOException, InterruptedException {
        Files.createDirectories(app);
        try (var file = open(target.resolve("build.lock"));
                var lock = file.tryLock()) {
            if (lock == null) {
                err.println("Ironwright is being built by another process; waiting for it.");
                try (var _ = file.lock()) {
                    return isStale() ? build() : 0;
                }
            }
            return isStale() ? build() : 0;
        }
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /// Returns true if a source file or POM is newer than the last build.
    private boolean isStale() throws IOException {
        if (!Files.exists(stamp)) {
            return true;
        }
        var buildTime = Files.getLastModifiedTime(stamp);
        for (var source : sources()) {
            if (Files.getLastModifiedTime(source).compareTo(buildTime) > 0) {
                return true;
            }
        }
        return false;
    }

    /// Returns each module's POM and everything under its `src/main`. Folders are included,
    /// because their modification times reveal deleted files.
    private List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        for (var module : modules()) {
            sources.add(module.resolve("pom.xml"));
            var main = module.resolve("src/main");
            if (Files.isDirectory(main)) {
                try (var files = Files.walk(main)) {
                    files.forEach(sources::add);
                }
            }
        }
        return sources;
    }

    /// Returns the folders that contain a `pom.xml`, up to two levels below the root.
    private List<Path> modules() throws IOException {
        try (var folders =
                Files.find(root, 2, (path, _) -> Files.exists(path.resolve("pom.xml")))) {
            return folders.toList();
        }
    }

    private int build() throws IOException, InterruptedException {
        resetFutureTimestamps();
        var startTime = FileTime.from(Instant.now());
        for (var staleFile : List.of(stamp, app.resolve(CHECK_CACHE), app.resolve(WINDOW_CACHE))) {
            Files.deleteIfExists(staleFile);
        }
        clear(app.resolve("lib"));
        clear(app.resolve("javafx"));
        clear(app.resolve("maven"));
        if (!maven("-Pstart", "launcher")) {
            return FAILED;
        }
        // The parent POM of the libraries that `new` copies into projects.
        var parent = Files.createDirectories(app.resolve("maven")).resolve("pom.xml");
        Files.copy(root.resolve("pom.xml"), parent);
        writeJar();
        try (var libraries = Files.newDirectoryStream(app.resolve("lib"), "picocli-*.jar")) {
            for (var library : libraries) {
                StackMaps.add(library);
            }
        }
        train();
        // An edit made while Maven ran counts as newer.
        var newStamp = Files.createFile(app.resolve("stamp.new"));
        Files.setLastModifiedTime(newStamp, startTime);
        Files.move(newStamp, stamp, StandardCopyOption.REPLACE_EXISTING);
        return 0;
    }

    /// Resets modification times that are in the future, which would make every build look
    /// stale.
    private void resetFutureTimestamps() throws IOException {
        var now = FileTime.from(Instant.now());
        for (var source : sources()) {
            if (Files.getLastModifiedTime(source).compareTo(now) > 0) {
                err.println(
                        "Resetting a modification time that is in the future: "
                                + root.relativize(source));
                Files.setLastModifiedTime(source, now);
            }
        }
    }

    private static void clear(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Builds a module with its dependencies, and returns whether Maven succeeded. Prints each
    /// module's name as Maven reaches it, and any errors.
    boolean maven(String profiles, String project) throws IOException, InterruptedException {
        var log = target.resolve("build.log");
        var command =
                new ArrayList<>(WINDOWS ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("./mvnw"));
        command.addAll(List.of("-B", "-ntp", profiles, "-pl", project, "-am", "package"));
        var builder =
                new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = builder.start();
        process.getOutputStream().close();
        err.print("Building Ironwright");
        try (var lines = process.inputReader(StandardCharsets.UTF_8);
                var copy = Files.newBufferedWriter(log)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                copy.write(line + "\n");
                var module = MODULE.matcher(line);
                if (module.matches()) {
                    err.print(" … " + module.group(1));
                }
            }
        }
        err.println();
        if (process.waitFor() != 0) {
            printErrors(log);
            return false;
        }
        return true;
    }

    private void printErrors(Path log) throws IOException {
        err.println("The build of Ironwright failed:");
        try (var lines = Files.lines(log)) {
            lines.filter(ERROR.asMatchPredicate())
                    .filter(ADVICE.asMatchPredicate().negate())
                    .limit(ERRORS_SHOWN)
                    .forEach(err::println);
        }
        err.println("Full log: " + log);
    }

    /// Writes a jar whose manifest lists the libraries in a fixed order, so that the start
    /// scripts need no class path.
    private void writeJar() throws IOException, InterruptedException {
        var manifest = new Manifest();
        var attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, "dev.ironwright.launcher.Main");
        attributes.put(Attributes.Name.IMPLEMENTATION_VERSION, commit());
        try (var jars = Files.list(app.resolve("lib"))) {
            var names = jars.map(jar -> "lib/" + jar.getFileName()).sorted().toList();
            attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", names));
        }
        new JarOutputStream(Files.newOutputStream(app.resolve("ironwright.jar")), manifest).close();
    }

    /// Returns the current Git commit, with `-dirty` if there are uncommitted changes, or an
    /// empty string outside a repository.
    private String commit() throws InterruptedException {
        var command = List.of("git", "describe", "--always", "--dirty", "--exclude=*");
        try {
            var git = new ProcessBuilder(command).directory(root.toFile());
            var process = git.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            try (var out = process.inputReader(StandardCharsets.UTF_8)) {
                var output = String.join("", out.lines().toList());
                return process.waitFor() == 0 ? output : "";
            }
        } catch (IOException e) {
            // Git is not installed.
            return "";
        }
    }

    /// Creates the ahead-of-time caches (JEP 514) for checks and for the window. Failures are
    /// ignored. A cache records the paths of its classes, so it is valid only in this folder.
    private void train() throws IOException, InterruptedException {
        var program = List.of("-jar", app.resolve("ironwright.jar").toString());
        var check =
                Stream.of(
                        List.of("@" + root.resolve(".mvn/collector.options")),
                        List.of("-cp", app.resolve("ironwright.jar").toString()),
                        List.of(
                                "dev.ironwright.launcher.Training",
                                root.resolve(TRAINING_MODEL).toString()));
        var window =
                Stream.of(
                        List.of("--module-path", app.resolve("javafx").toString()),
                        List.of("--add-modules", "javafx.controls"),
                        List.of("--enable-native-access=javafx.graphics"),
                        // The window runs headless, and closes after its first frame.
                        List.of("-Dglass.platform=Headless", "-Dprism.order=sw"),
                        List.of("-Dironwright.closes=true", "-Duser.home=" + target),
                        program);
        var checkTraining = train(CHECK_CACHE, check.flatMap(List::stream));
        var windowTraining = train(WINDOW_CACHE, window.flatMap(List::stream));
        awaitTraining(CHECK_CACHE, checkTraining);
        awaitTraining(WINDOW_CACHE, windowTraining);
        Files.writeString(app.resolve("ironwright.place"), app + "\n");
    }

    /// Waits for a training run, and deletes its ahead-of-time cache if the run fails or times
    /// out.
    private void awaitTraining(String cache, Process run) throws IOException, InterruptedException {
        if (!run.waitFor(TRAINING_TIMEOUT_MINUTES, TimeUnit.MINUTES) || run.exitValue() != 0) {
            run.destroyForcibly().waitFor();
            Files.deleteIfExists(app.resolve(cache));
        }
    }

    private Process train(String cache, Stream<String> options) throws IOException {
        var command =
                Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + root.resolve(".mvn/java.options"),
                                "-XX:AOTCacheOutput=" + app.resolve(cache),
                                "-Xlog:disable"),
                        options);
        var builder = new ProcessBuilder(command.toList()).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "XDG_CONFIG_HOME"));
        return builder.redirectOutput(app.resolve(cache + ".log").toFile()).start();
    }
}
