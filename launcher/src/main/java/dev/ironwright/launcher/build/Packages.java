package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Build.deleteRecursively;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Builds Ironwright and creates installable packages. The start
/// script runs this file as source. It requires the JDK, `tar` and, for a `.deb`, `dpkg-deb`.
///
/// - `ironwright-VERSION-SYSTEM-no-runtime.zip` requires an installed JDK 25. It is specific to
///   the platform because JavaFX and Z3 are. With `--for`, it is built for other platforms.
/// - `ironwright-VERSION-SYSTEM.tar.gz` (`.zip` on Windows) bundles a Java runtime.
/// - `ironwright_VERSION_ARCHITECTURE.deb` is built only on Debian and Ubuntu.
public final class Packages {

    /// The JDK modules that models, generated servers, the window, Spark and debuggers need.
    private static final String RUNTIME_JDK_MODULES =
            "java.se,jdk.compiler,jdk.httpserver,jdk.incubator.vector,jdk.jdwp.agent,jdk.jfr,"
                    + "jdk.management,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs";

    private static final String SPARK_JAR_PATH =
            "explorer/cluster/target/spark/ironwright/ironwright-cluster.jar";

    private static final String TRAINING_MODEL_FOLDER =
            "samples/src/main/java/dev/ironwright/samples/twophasecommit";

    private static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private static final String START_SCRIPT = IS_WINDOWS ? "ironwright.cmd" : "ironwright";

    private static final Pattern POM_VERSION_PATTERN = Pattern.compile("<version>([^<]+)");

    private static final int EXIT_USAGE = 151;

    private static final String USAGE =
            """
            Usage: ./ironwright package [--for PLATFORM,...]
            Builds installable packages for this computer in launcher/target/packages.
              --for PLATFORM,...  builds only the archive without a Java runtime, for each of
                                  these platforms: %s
            The platform mac is Apple silicon.
            """
                    .formatted(PackageTarget.allNames());

    private final Path checkoutRoot;
    private final Path packagingSourceFolder;
    private final Path buildOutputFolder;
    private final Path packagesFolder;
    private final Path stagingFolder;
    private final String version;

    private Packages(Path checkoutRoot) throws IOException {
        this.checkoutRoot = checkoutRoot;
        packagingSourceFolder = checkoutRoot.resolve("launcher/src/package");
        buildOutputFolder = checkoutRoot.resolve("launcher/target/ironwright");
        packagesFolder = checkoutRoot.resolve("launcher/target/packages");
        stagingFolder = packagesFolder.resolve("ironwright");
        version = readProjectVersion(checkoutRoot);
    }

    static String readProjectVersion(Path checkoutRoot) throws IOException {
        var file = checkoutRoot.resolve("pom.xml");
        var versionMatcher = POM_VERSION_PATTERN.matcher(Files.readString(file));
        if (!versionMatcher.find()) {
            throw new IOException("cannot find the project version in " + file);
        }
        return versionMatcher.group(1);
    }

    /// Returns the name of a platform's archives, without suffix.
    ///
    /// @param osName the value of `os.name`
    /// @param architecture the value of `os.arch`
    static String archiveName(String version, String osName, String architecture) {
        var shortOsName = osName.split(" ", 2)[0].toLowerCase(Locale.ROOT);
        return "ironwright-%s-%s-%s".formatted(version, shortOsName, architecture);
    }

    /// Builds the packages.
    ///
    /// @param args the folder of the checkout, followed by the command's arguments
    public static void main(String[] args) throws IOException, InterruptedException {
        var arguments = List.of(args).subList(1, args.length);
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(USAGE);
            return;
        }
        Set<PackageTarget> targets;
        try {
            targets = PackageTarget.parse(arguments);
        } catch (IllegalArgumentException e) {
            System.err.print(e.getMessage() + "\n" + USAGE);
            System.exit(EXIT_USAGE);
            return;
        }
        new Packages(Path.of(args[0]).toAbsolutePath().normalize()).buildFor(targets);
    }

    /// @param targets the other platforms, or none for all packages of this one
    private void buildFor(Set<PackageTarget> targets) throws IOException, InterruptedException {
        int buildStatus = new Build(checkoutRoot, System.err, true).run();
        if (buildStatus != 0) {
            System.exit(buildStatus);
        }
        deleteRecursively(stagingFolder);
        stageFiles();
        if (targets.isEmpty()) {
            buildForThisPlatform();
        }
        for (var target : targets) {
            stageJavaFx(target);
            zipWithoutRuntime(target.osName, target.architecture);
        }
        deleteRecursively(stagingFolder);
    }

    /// Replaces the staged jars of JavaFX with those of another platform.
    private void stageJavaFx(PackageTarget target) throws IOException, InterruptedException {
        deleteRecursively(stagingFolder.resolve("app/javafx"));
        var activity = "Fetching JavaFX for %s on %s".formatted(target.osName, target.architecture);
        var classifier = "-Dpackaged.javafx=" + target.javaFxClassifier;
        var maven = new Maven(checkoutRoot, System.err);
        if (!maven.run(activity, "-N", "dependency:copy@packaged-javafx", classifier)) {
            // Maven's errors are already printed.
            System.exit(1);
        }
    }

    private void zipWithoutRuntime(String osName, String architecture) throws IOException {
        var libraryFolder = stagingFolder.resolve("app/lib");
        // An earlier platform has removed the other libraries of Z3.
        deleteRecursively(libraryFolder);
        copyRecursively(buildOutputFolder.resolve("lib"), libraryFolder);
        Z3Libraries.keepOnly(Z3Libraries.platformFolder(osName, architecture), libraryFolder);
        zipStagingFolder(
                packagesFolder.resolve(
                        archiveName(version, osName, architecture) + "-no-runtime.zip"));
    }

    private void buildForThisPlatform() throws IOException, InterruptedException {
        var osName = System.getProperty("os.name");
        var architecture = System.getProperty("os.arch");
        zipWithoutRuntime(osName, architecture);
        var archiveBaseName = archiveName(version, osName, architecture);
        addJavaRuntime();
        if (IS_WINDOWS) {
            zipStagingFolder(packagesFolder.resolve(archiveBaseName + ".zip"));
        } else {
            var file = packagesFolder.resolve(archiveBaseName + ".tar.gz");
            runCommand(packagesFolder, "tar", "-czf", file.toString(), "ironwright");
            System.out.println(file);
        }
        if (Files.isExecutable(Path.of("/usr/bin/dpkg-deb"))) {
            buildDebianPackage();
        }
    }

    /// Copies all of the package's files, except the Java runtime, into the staging folder.
    private void stageFiles() throws IOException, InterruptedException {
        copyRecursively(
                packagingSourceFolder.resolve("ironwright"),
                stagingFolder.resolve("bin/ironwright"));
        copyRecursively(
                checkoutRoot.resolve("ironwright.cmd"),
                stagingFolder.resolve("bin/ironwright.cmd"));
        for (var entryName : List.of("ironwright.jar", "lib", "javafx", "maven", "build-id")) {
            copyRecursively(
                    buildOutputFolder.resolve(entryName),
                    stagingFolder.resolve("app").resolve(entryName));
        }

        copyRecursively(
                checkoutRoot.resolve(SPARK_JAR_PATH),
                stagingFolder.resolve("app/spark/ironwright-cluster.jar"));
        for (var optionFileName :
                List.of(
                        "start.sh",
                        "find-cache.sh",
                        "train-cache.sh",
                        "train-cache.ps1",
                        "find-jdk.sh",
                        "find-jdk.cmd",
                        "find-locale.sh",
                        "java.options",
                        "collector.options")) {
            copyRecursively(
                    checkoutRoot.resolve(".mvn").resolve(optionFileName),
                    stagingFolder.resolve("options").resolve(optionFileName));
        }
        // A start-up cache fits only one folder, so it is trained after the installation.
        copyRecursively(
                checkoutRoot.resolve(TRAINING_MODEL_FOLDER), stagingFolder.resolve("app/training"));
        // The documentation may link to the licence files, and thus include them already.
        var documentFiles = new LinkedHashSet<>(List.of(Path.of("LICENSE"), Path.of("NOTICE")));
        documentFiles.addAll(Documentation.documentationFiles(checkoutRoot));
        for (var file : documentFiles) {
            copyRecursively(checkoutRoot.resolve(file), stagingFolder.resolve(file));
        }
        saveCommandOutput("share/man/man1/ironwright.1", "manual");
        saveCommandOutput("share/bash-completion/completions/ironwright", "completion", "bash");
        saveCommandOutput("share/zsh/vendor-completions/_ironwright", "completion", "zsh");
        saveCommandOutput("share/fish/vendor_completions.d/ironwright.fish", "completion", "fish");
    }

    /// Runs the packaged program with the given arguments, and saves its output as a file of
    /// the package.
    private void saveCommandOutput(String relativePath, String... arguments)
            throws IOException, InterruptedException {
        var file = stagingFolder.resolve(relativePath);
        Files.createDirectories(file.getParent());
        var command =
                new ArrayList<>(List.of(stagingFolder.resolve("bin/" + START_SCRIPT).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("IRONWRIGHT_START_CACHE", "off");
        runToCompletion(builder.redirectOutput(file.toFile()), command);
    }

    /// Zips the staging folder. Uses the zip file system, because `java.util.zip` drops POSIX
    /// permissions.
    private void zipStagingFolder(Path archiveFile) throws IOException {
        Files.deleteIfExists(archiveFile);
        var zipOptions = Map.of("create", "true", "enablePosixFileAttributes", "true");
        try (var zipFileSystem =
                        FileSystems.newFileSystem(
                                URI.create("jar:" + archiveFile.toUri()), zipOptions);
                var files = Files.walk(stagingFolder)) {
            for (var file : files.toList()) {
                var zipEntryPath =
                        zipFileSystem.getPath(packagesFolder.relativize(file).toString());
                Files.copy(file, zipEntryPath, StandardCopyOption.COPY_ATTRIBUTES);
                if (!IS_WINDOWS) {
                    Files.setPosixFilePermissions(
                            zipEntryPath, Files.getPosixFilePermissions(file));
                } else if (Files.isDirectory(file) || file.endsWith("bin/ironwright")) {
                    Files.setPosixFilePermissions(
                            zipEntryPath, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
        }
        System.out.println(archiveFile);
    }

    private void addJavaRuntime() throws IOException, InterruptedException {
        runCommand(
                packagesFolder,
                Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "--add-modules",
                RUNTIME_JDK_MODULES,
                "--strip-debug",
                "--no-man-pages",
                "--no-header-files",
                "--compress=zip-6",
                "--output",
                stagingFolder.resolve("runtime").toString());
    }

    private void buildDebianPackage() throws IOException, InterruptedException {
        var debianRoot = packagesFolder.resolve("debian");
        deleteRecursively(debianRoot);
        var installFolder = debianRoot.resolve("usr/lib/ironwright");
        copyRecursively(stagingFolder, installFolder);
        Files.move(installFolder.resolve("share"), debianRoot.resolve("usr/share"));
        copyRecursively(
                packagingSourceFolder.resolve("ironwright.desktop"),
                debianRoot.resolve("usr/share/applications/ironwright.desktop"));
        var documentationFolder =
                Files.createDirectories(debianRoot.resolve("usr/share/doc/ironwright"));
        for (var entryName : List.of("course", "docs", "samples", "NOTICE")) {
            Files.createSymbolicLink(
                    documentationFolder.resolve(entryName),
                    Path.of("../../../lib/ironwright", entryName));
        }
        runCommand(debianRoot, "gzip", "-n9", "usr/share/man/man1/ironwright.1");
        var binFolder = Files.createDirectories(debianRoot.resolve("usr/bin"));
        Files.createSymbolicLink(
                binFolder.resolve("ironwright"), Path.of("../lib/ironwright/bin/ironwright"));
        var architecture = runAndCaptureOutput("dpkg", "--print-architecture");
        var controlFileText =
                Files.readString(packagingSourceFolder.resolve("control"))
                        .replace("@version@", version)
                        .replace("@architecture@", architecture)
                        .replace("@size@", "" + folderSizeInBytes(debianRoot) / 1024);
        var debianControlFolder = Files.createDirectories(debianRoot.resolve("DEBIAN"));
        Files.writeString(debianControlFolder.resolve("control"), controlFileText);
        var file = packagesFolder.resolve("ironwright_%s_%s.deb".formatted(version, architecture));
        runCommand(
                packagesFolder,
                "dpkg-deb",
                "-Zgzip",
                "--root-owner-group",
                "--build",
                debianRoot.toString(),
                file.toString());
        deleteRecursively(debianRoot);
        System.out.println(file);
    }

    private static long folderSizeInBytes(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            long totalBytes = 0;
            for (var file :
                    files.filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                            .toList()) {
                totalBytes += Files.size(file);
            }
            return totalBytes;
        }
    }

    private static void copyRecursively(Path source, Path destination) throws IOException {
        Files.createDirectories(destination.getParent());
        try (var files = Files.walk(source)) {
            for (var file : files.toList()) {
                Files.copy(
                        file,
                        destination.resolve(source.relativize(file).toString()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static String runAndCaptureOutput(String... command)
            throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).start();
        try (var out = process.inputReader()) {
            var text = String.join("\n", out.lines().toList());
            process.waitFor();
            return text;
        }
    }

    private static void runCommand(Path folder, String... command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        runToCompletion(builder.redirectError(ProcessBuilder.Redirect.INHERIT), List.of(command));
    }

    private static void runToCompletion(ProcessBuilder builder, List<String> command)
            throws IOException, InterruptedException {
        int exitCode = builder.start().waitFor();
        if (exitCode != 0) {
            throw new IOException(
                    "%s exited with status %s".formatted(String.join(" ", command), exitCode));
        }
    }
}
