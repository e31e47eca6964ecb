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
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/// Rebuilds Ironwright if a source file has changed. The start scripts run this file as source,
/// before anything is compiled, so it may use only the JDK and its own package.
///
/// Three files describe the build. `sources` has the versions of the files that it was built
/// from. `stamp` exists only while the jars are complete, and is dated at the start of the build.
/// `build-id` names the start-up caches that fit the jars.
public final class Build {

    /// The exit codes for a failed build and for an I/O error.
    private static final int EXIT_BUILD_FAILED = 1;

    private static final int EXIT_IO_ERROR = 153;

    /// The commands that need these modules build them with Maven.
    private static final Set<String> OPTIONAL_MODULES =
            Set.of("launcher/benchmarks", "launcher/spark");

    private final Path checkoutRoot;
    private final Path targetFolder;
    private final Path appFolder;
    private final Path stampFile;
    private final Path sourcesFile;
    private final Path buildIdFile;
    private final PrintStream err;
    private final boolean includesSpark;

    /// @param includesSpark whether to build the Spark module too, which always takes Maven
    Build(Path checkoutRoot, PrintStream err, boolean includesSpark) {
        this.checkoutRoot = checkoutRoot;
        this.err = err;
        this.includesSpark = includesSpark;
        targetFolder = checkoutRoot.resolve("launcher/target");
        appFolder = targetFolder.resolve("ironwright");
        stampFile = appFolder.resolve("stamp");
        sourcesFile = appFolder.resolve("sources");
        buildIdFile = appFolder.resolve("build-id");
    }

    /// Builds if necessary, and exits with status 0 on success.
    ///
    /// @param args the folder of the checkout. If `--check` follows, the status only reports
    ///     whether all files have the same sizes and times as at the last build.
    public static void main(String[] args) throws IOException, InterruptedException {
        var build = new Build(Path.of(args[0]).normalize(), System.err, false);
        if (List.of(args).contains("--check")) {
            System.exit(build.seemsCurrent() ? 0 : EXIT_BUILD_FAILED);
        }
        System.exit(build.run());
    }

    boolean seemsCurrent() throws IOException {
        return Files.exists(buildIdFile) && Snapshot.read(stampFile).equals(attributes());
    }

    /// Builds if necessary, and returns the exit code.
    int run() throws InterruptedException {
        try {
            // Another user's checkout works as long as it is current.
            if (!includesSpark && !Files.isWritable(appFolder) && isCurrent()) {
                return 0;
            }
            return buildUnderLock();
        } catch (IOException e) {
            err.println(
                    "Ironwright is out of date and cannot build itself in " + targetFolder + ":");
            err.println("  " + e.getClass().getSimpleName() + ": " + e.getMessage());
            err.println("Make this folder writable, or let its owner run Ironwright once.");
            return EXIT_IO_ERROR;
        }
    }

    private boolean isCurrent() throws IOException {
        return Files.exists(stampFile)
                && Snapshot.read(sourcesFile)
                        .equals(Snapshot.ofContents(checkoutRoot, SourceFile.list(checkoutRoot)));
    }

    private Snapshot attributes() throws IOException {
        return Snapshot.ofAttributes(checkoutRoot, SourceFile.list(checkoutRoot));
    }

    /// Holds a file lock, so that processes that start at the same time wait for one build. The
    /// OS releases the lock even after a crash.
    private int buildUnderLock() throws IOException, InterruptedException {
        Files.createDirectories(appFolder);
        try (var lockChannel = openForWriting(targetFolder.resolve("build.lock"));
                var lock = lockChannel.tryLock()) {
            if (lock == null) {
                err.println("Ironwright is being built by another process; waiting for it.");
                try (var _ = lockChannel.lock()) {
                    return build();
                }
            }
            return build();
        }
    }

    private static FileChannel openForWriting(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private int build() throws IOException, InterruptedException {
        var startTime = FileTime.from(Instant.now());
        var sources = SourceFile.list(checkoutRoot);
        var attributes = Snapshot.ofAttributes(checkoutRoot, sources);
        var contents = Snapshot.ofContents(checkoutRoot, sources);
        var built = Snapshot.read(sourcesFile);
        boolean isOutdated = includesSpark || !Files.exists(stampFile) || !built.equals(contents);
        if (isOutdated && !update(sources, built, contents.differences(built))) {
            return EXIT_BUILD_FAILED;
        }
        if (!Files.exists(buildIdFile)) {
            Files.writeString(buildIdFile, UUID.randomUUID() + "\n");
        }
        // The compiler may have read any version of a file that was edited during the build.
        contents.withUnknown(attributes.differences(attributes())).write(sourcesFile);
        var newStampFile = appFolder.resolve("stamp.new");
        attributes.write(newStampFile);
        Files.setLastModifiedTime(newStampFile, startTime);
        Files.move(newStampFile, stampFile, StandardCopyOption.ATOMIC_MOVE);
        return 0;
    }

    /// Brings the jars up to date, and returns whether that succeeded.
    private boolean update(List<SourceFile> sources, Snapshot built, Set<SourceFile> changed)
            throws IOException, InterruptedException {
        var jars = new BuiltJars(appFolder);
        var patch = Optional.<Patch>empty();
        if (!includesSpark && Files.exists(stampFile) && Files.exists(appFolder.resolve("lib"))) {
            var inputs = sources.stream().filter(it -> !OPTIONAL_MODULES.contains(it.module()));
            patch = new PatchPlanner(checkoutRoot, jars, inputs.toList()).plan(changed);
        }
        var errors = patch.map(Patch::errors).orElse(List.of());
        if (!errors.isEmpty()) {
            err.println("The build of Ironwright failed:");
            errors.stream().limit(Maven.MAX_ERRORS_SHOWN).forEach(err::println);
            return false;
        }
        // If this build is interrupted, the next one runs Maven for the same files.
        Files.deleteIfExists(stampFile);
        Files.deleteIfExists(buildIdFile);
        var outdated = patch.map(Patch::files).orElse(changed);
        built.withUnknown(outdated).write(sourcesFile);
        deleteMavenOutput(outdated);
        if (patch.isPresent()) {
            jars.apply(patch.get(), checkoutRoot);
            int count = outdated.size();
            err.println("Rebuilt " + count + (count == 1 ? " file" : " files") + " of Ironwright.");
        } else if (!runMaven()) {
            return false;
        }
        writeJar();
        return true;
    }

    /// Makes Maven build the files' modules again, and therefore those that depend on them. By
    /// itself, it compares only times, and keeps the copy of a deleted resource.
    private void deleteMavenOutput(Set<SourceFile> files) throws IOException {
        var modules = new HashSet<String>();
        files.forEach(file -> modules.add(file.module()));
        if (!modules.isEmpty()) {
            // Maven notices a changed dependency only in the run that changes it.
            modules.addAll(OPTIONAL_MODULES);
        }
        if (modules.contains("protocols/loader")) {
            // The loader rewrites the samples' classes.
            modules.add("samples");
        }
        var folders =
                modules.contains("")
                        ? SourceFile.modules(checkoutRoot)
                        : modules.stream().map(checkoutRoot::resolve).toList();
        for (var folder : folders) {
            deleteRecursively(folder.resolve("target/start"));
        }
    }

    static void deleteRecursively(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var files = Files.walk(folder)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private boolean runMaven() throws IOException, InterruptedException {
        var maven = new Maven(checkoutRoot, err);
        if (!Files.exists(appFolder.resolve("ironwright.jar"))) {
            err.println("The first start downloads the libraries and compiles Ironwright.");
            err.println("This takes a few minutes. The log is " + maven.logFile());
        }
        for (var folder : List.of("lib", "javafx", "maven")) {
            deleteRecursively(appFolder.resolve(folder));
        }
        var profiles = includesSpark ? "-Pstart,assembly,cluster" : "-Pstart,assembly";
        var module = includesSpark ? "launcher/spark" : "launcher";
        if (!maven.run("Building Ironwright", profiles, "-pl", module, "-am", "package")) {
            return false;
        }
        // The parent POM of the libraries that `new` copies into projects.
        var parentPomCopy = Files.createDirectories(appFolder.resolve("maven")).resolve("pom.xml");
        Files.copy(checkoutRoot.resolve("pom.xml"), parentPomCopy);
        try (var libraries = Files.newDirectoryStream(appFolder.resolve("lib"), "picocli-*.jar")) {
            for (var library : libraries) {
                StackMapUpgrader.addStackMaps(library);
            }
        }
        return true;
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
}
