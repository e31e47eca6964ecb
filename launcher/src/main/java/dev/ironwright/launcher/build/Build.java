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
    private static final int EXIT_BUILD_FAILED = 1;

    private static final int EXIT_IO_ERROR = 153;

    private static final boolean IS_WINDOWS =
            System.getProperty("os.name", "").startsWith("Windows");

    private static final String CHECK_AOT_CACHE_FILE = "ironwright.aot";
    private static final String WINDOW_AOT_CACHE_FILE = "window.aot";
    private static final int TRAINING_TIMEOUT_MINUTES = 3;

    /// The model checked in the training run for the ahead-of-time cache.
    static final String TRAINING_MODEL_FOLDER =
            "samples/src/main/java/dev/ironwright/samples/twophasecommit";

    private static final Pattern MODULE_LINE_PATTERN =
            Pattern.compile("\\[INFO\\] Building Ironwright (?!test )([a-z][^ ]*).*");
    private static final Pattern ERROR_LINE_PATTERN = Pattern.compile("\\[(ERROR|FATAL)\\] [^T].*");
    private static final Pattern MAVEN_ADVICE_PATTERN =
            Pattern.compile(".*(Help 1|[Rr]e-run|For more).*");
    private static final int MAX_ERRORS_SHOWN = 12;
    private static final List<String> TOP_LEVEL_MODULES =
            List.of("explorer", "invariants", "launcher", "protocols", "samples", "workbench-ui");

    private final Path checkoutRoot;
    private final Path targetFolder;
    private final Path appFolder;
    private final Path buildStampFile;
    private final PrintStream err;

    Build(Path checkoutRoot, PrintStream err) {
        this.checkoutRoot = checkoutRoot;
        this.err = err;
        targetFolder = checkoutRoot.resolve("launcher/target");
        appFolder = targetFolder.resolve("ironwright");
        buildStampFile = appFolder.resolve("stamp");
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
            err.println(
                    "Ironwright is out of date and cannot build itself in " + targetFolder + ":");
            err.println("  " + e.getClass().getSimpleName() + ": " + e.getMessage());
            err.println("Make this folder writable, or let its owner run Ironwright once.");
            return EXIT_IO_ERROR;
        }
    }

    /// Builds the application if it is out of date, and returns the exit status. Holds a file
    /// lock, so that processes that start at the same time wait for one build. The OS releases
    /// the lock even after a crash.
    private int buildUnderLock() throws IOException, InterruptedException {
        Files.createDirectories(appFolder);
        try (var lockChannel = openForWriting(targetFolder.resolve("build.lock"));
                var lock = lockChannel.tryLock()) {
            if (lock == null) {
                err.println("Ironwright is being built by another process; waiting for it.");
                try (var _ = lockChannel.lock()) {
                    return isBuildStale() ? build() : 0;
                }
            }
            return isBuildStale() ? build() : 0;
        }
    }

    private static FileChannel openForWriting(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /// Returns true if a source file or POM is newer than the last build.
    private boolean isBuildStale() throws IOException {
        if (!Files.exists(buildStampFile)) {
            return true;
        }
        var buildTime = Files.getLastModifiedTime(buildStampFile);
        for (var source : sourcePaths()) {
            if (Files.getLastModifiedTime(source).compareTo(buildTime) > 0) {
                return true;
            }
        }
        return false;
    }

    /// Returns each module's POM and everything under its `src/main`. Folders are included,
    /// because their modification times reveal deleted files.
    private List<Path> sourcePaths() throws IOException {
        var sourcePaths = new ArrayList<Path>();
        for (var moduleFolder : moduleFolders()) {
            sourcePaths.add(moduleFolder.resolve("pom.xml"));
            var mainSourceFolder = moduleFolder.resolve("src/main");
            if (Files.isDirectory(mainSourceFolder)) {
                try (var files = Files.walk(mainSourceFolder)) {
                    files.forEach(sourcePaths::add);
                }
            }
        }
        return sourcePaths;
    }

    /// Returns the folders that contain a `pom.xml`, up to two levels below the root.
    private List<Path> moduleFolders() throws IOException {
        try (var folders =
                Files.find(checkoutRoot, 2, (path, _) -> Files.exists(path.resolve("pom.xml")))) {
            return folders.filter(this::isProductFolder).toList();
        }
    }

    /// Returns false for a project that the user has created in the checkout.
    private boolean isProductFolder(Path folder) {
        return folder.equals(checkoutRoot)
                || TOP_LEVEL_MODULES.stream()
                        .map(checkoutRoot::resolve)
                        .anyMatch(folder::startsWith);
    }

    private int build() throws IOException, InterruptedException {
        resetFutureTimestamps();
        var startTime = FileTime.from(Instant.now());
        for (var staleFile :
                List.of(
                        buildStampFile,
                        appFolder.resolve(CHECK_AOT_CACHE_FILE),
                        appFolder.resolve(WINDOW_AOT_CACHE_FILE))) {
            Files.deleteIfExists(staleFile);
        }
        deleteFolderContents(appFolder.resolve("lib"));
        deleteFolderContents(appFolder.resolve("javafx"));
        deleteFolderContents(appFolder.resolve("maven"));
        if (!buildModule("-Pstart", "launcher")) {
            return EXIT_BUILD_FAILED;
        }
        // The parent POM of the libraries that `new` copies into projects.
        var parentPomCopy = Files.createDirectories(appFolder.resolve("maven")).resolve("pom.xml");
        Files.copy(checkoutRoot.resolve("pom.xml"), parentPomCopy);
        writeJar();
        try (var libraries = Files.newDirectoryStream(appFolder.resolve("lib"), "picocli-*.jar")) {
            for (var library : libraries) {
                StackMapUpgrader.addStackMaps(library);
            }
        }
        createAotCaches();
        // An edit made while Maven ran counts as newer.
        var newStampFile = Files.createFile(appFolder.resolve("stamp.new"));
        Files.setLastModifiedTime(newStampFile, startTime);
        Files.move(newStampFile, buildStampFile, StandardCopyOption.REPLACE_EXISTING);
        return 0;
    }

    /// Sets the modification time of source files that are dated in the future to the current
    /// time. Otherwise every build would appear out of date.
    private void resetFutureTimestamps() throws IOException {
        var now = FileTime.from(Instant.now());
        for (var source : sourcePaths()) {
            if (Files.getLastModifiedTime(source).compareTo(now) > 0) {
                err.println(
                        "Resetting a modification time that is in the future: "
                                + checkoutRoot.relativize(source));
                Files.setLastModifiedTime(source, now);
            }
        }
    }

    private static void deleteFolderContents(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Builds a module with its dependencies, and returns whether Maven succeeded.
    boolean buildModule(String profileOption, String modulePath)
            throws IOException, InterruptedException {
        return runMaven("Building Ironwright", profileOption, "-pl", modulePath, "-am", "package");
    }

    /// Returns whether Maven succeeded. Prints the activity, each module's name as Maven reaches
    /// it, and any errors.
    boolean runMaven(String activity, String... arguments)
            throws IOException, InterruptedException {
        var logFile = targetFolder.resolve("build.log");
        var command =
                new ArrayList<>(
                        IS_WINDOWS ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("./mvnw"));
        command.addAll(List.of("-B", "-ntp"));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command)
                        .directory(checkoutRoot.toFile())
                        .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = builder.start();
        process.getOutputStream().close();
        err.print(activity);
        try (var mavenOutput = process.inputReader(StandardCharsets.UTF_8);
                var logWriter = Files.newBufferedWriter(logFile)) {
            for (var line = mavenOutput.readLine(); line != null; line = mavenOutput.readLine()) {
                logWriter.write(line + "\n");
                var moduleMatcher = MODULE_LINE_PATTERN.matcher(line);
                if (moduleMatcher.matches()) {
                    err.print(" … " + moduleMatcher.group(1));
                }
            }
        }
        err.println();
        if (process.waitFor() != 0) {
            printErrors(logFile);
            return false;
        }
        return true;
    }

    private void printErrors(Path logFile) throws IOException {
        err.println("The build of Ironwright failed:");
        try (var lines = Files.lines(logFile)) {
            lines.filter(ERROR_LINE_PATTERN.asMatchPredicate())
                    .filter(MAVEN_ADVICE_PATTERN.asMatchPredicate().negate())
                    .limit(MAX_ERRORS_SHOWN)
                    .forEach(err::println);
        }
        err.println("Full log: " + logFile);
    }

    /// Writes a jar whose manifest lists the libraries in a fixed order, so that the start
    /// scripts need no class path.
    private void writeJar() throws IOException, InterruptedException {
        var manifest = new Manifest();
        var attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, "dev.ironwright.launcher.Main");
        attributes.put(Attributes.Name.IMPLEMENTATION_VERSION, gitCommit());
        try (var jars = Files.list(appFolder.resolve("lib"))) {
            var classPathEntries = jars.map(jar -> "lib/" + jar.getFileName()).sorted().toList();
            attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", classPathEntries));
        }
        new JarOutputStream(Files.newOutputStream(appFolder.resolve("ironwright.jar")), manifest)
                .close();
    }

    /// Returns the current Git commit, with `-dirty` if there are uncommitted changes, or an
    /// empty string outside a repository.
    private String gitCommit() throws InterruptedException {
        var command = List.of("git", "describe", "--always", "--dirty", "--exclude=*");
        try {
            var gitProcessBuilder = new ProcessBuilder(command).directory(checkoutRoot.toFile());
            var process = gitProcessBuilder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            try (var out = process.inputReader(StandardCharsets.UTF_8)) {
                var output = String.join("", out.lines().toList());
                return process.waitFor() == 0 ? output : "";
            }
        } catch (IOException e) {
            // Git is not installed.
            return "";
        }
    }

    /// Creates the JVM's ahead-of-time caches (JEP 514), one for command-line model checking
    /// and one for the GUI. Failures are ignored. A cache records the class path, so it
    /// becomes invalid if the application is moved.
    private void createAotCaches() throws IOException, InterruptedException {
        var jarOptions = List.of("-jar", appFolder.resolve("ironwright.jar").toString());
        var checkJvmOptions =
                Stream.of(
                        List.of("@" + checkoutRoot.resolve(".mvn/collector.options")),
                        List.of("-cp", appFolder.resolve("ironwright.jar").toString()),
                        List.of(
                                "dev.ironwright.launcher.Training",
                                checkoutRoot.resolve(TRAINING_MODEL_FOLDER).toString()));
        var windowJvmOptions =
                Stream.of(
                        List.of("--module-path", appFolder.resolve("javafx").toString()),
                        List.of("--add-modules", "javafx.controls"),
                        List.of("--enable-native-access=javafx.graphics"),
                        // The window runs headless, and closes after its first frame.
                        List.of("-Dglass.platform=Headless", "-Dprism.order=sw"),
                        List.of("-Dironwright.closes=true", "-Duser.home=" + targetFolder),
                        jarOptions);
        var checkTraining =
                startTrainingRun(CHECK_AOT_CACHE_FILE, checkJvmOptions.flatMap(List::stream));
        var windowTraining =
                startTrainingRun(WINDOW_AOT_CACHE_FILE, windowJvmOptions.flatMap(List::stream));
        awaitTraining(CHECK_AOT_CACHE_FILE, checkTraining);
        awaitTraining(WINDOW_AOT_CACHE_FILE, windowTraining);
        Files.writeString(appFolder.resolve("ironwright.place"), appFolder + "\n");
    }

    /// Waits for the process that creates an ahead-of-time cache, and deletes the cache file
    /// if that process fails or times out.
    private void awaitTraining(String cacheFileName, Process trainingProcess)
            throws IOException, InterruptedException {
        if (!trainingProcess.waitFor(TRAINING_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                || trainingProcess.exitValue() != 0) {
            trainingProcess.destroyForcibly().waitFor();
            Files.deleteIfExists(appFolder.resolve(cacheFileName));
        }
    }

    private Process startTrainingRun(String cacheFileName, Stream<String> jvmOptions)
            throws IOException {
        var command =
                Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + checkoutRoot.resolve(".mvn/java.options"),
                                "-XX:AOTCacheOutput=" + appFolder.resolve(cacheFileName),
                                "-Xlog:disable"),
                        jvmOptions);
        var builder = new ProcessBuilder(command.toList()).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "XDG_CONFIG_HOME"));
        // On Windows, the training must not use the user's settings either.
        builder.environment().put("APPDATA", targetFolder.toString());
        return builder.redirectOutput(appFolder.resolve(cacheFileName + ".log").toFile()).start();
    }
}
