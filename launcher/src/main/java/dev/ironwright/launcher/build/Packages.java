package dev.ironwright.launcher.build;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Creates installable packages for the current platform from a finished build. The start
/// script runs this file as source. It requires the JDK, `tar` and, for a `.deb`, `dpkg-deb`.
///
/// - `ironwright-VERSION-SYSTEM-no-runtime.zip` requires an installed JDK 25. It is specific to
///   the platform because JavaFX is.
/// - `ironwright-VERSION-SYSTEM.tar.gz` (`.zip` on Windows) bundles a Java runtime.
/// - `ironwright_VERSION_ARCHITECTURE.deb` is built only on Debian and Ubuntu.
public final class Packages {

    /// The JDK modules that models, generated servers, the window and Spark need.
    private static final String MODULES =
            "java.se,jdk.compiler,jdk.httpserver,jdk.incubator.vector,jdk.jfr,jdk.management,"
                    + "jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs";

    private static final String SPARK_JAR =
            "explorer/cluster/target/spark/ironwright/ironwright-cluster.jar";

    private static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private static final String START_SCRIPT = WINDOWS ? "ironwright.cmd" : "ironwright";

    private static final Pattern VERSION_ELEMENT = Pattern.compile("<version>([^<]+)");

    private final Path root;
    private final Path sources;
    private final Path buildOutput;
    private final Path packages;
    private final Path folder;
    private final String version;

    private Packages(Path root) throws IOException {
        this.root = root;
        sources = root.resolve("launcher/src/package");
        buildOutput = root.resolve("launcher/target/ironwright");
        packages = root.resolve("launcher/target/packages");
        folder = packages.resolve("ironwright");
        version = version(root);
    }

    static String version(Path root) throws IOException {
        var file = root.resolve("pom.xml");
        var number = VERSION_ELEMENT.matcher(Files.readString(file));
        if (!number.find()) {
            throw new IOException("cannot find the project version in " + file);
        }
        return number.group(1);
    }

    /// Returns the name of a platform's archives, without suffix.
    ///
    /// @param system the value of `os.name`
    /// @param architecture the value of `os.arch`
    static String archiveName(String version, String system, String architecture) {
        var name = system.split(" ", 2)[0].toLowerCase(Locale.ROOT);
        return "ironwright-%s-%s-%s".formatted(version, name, architecture);
    }

    /// Builds all packages.
    ///
    /// @param args the folder of the checkout
    public static void main(String[] args) throws IOException, InterruptedException {
        var root = Path.of(args[0]).toAbsolutePath().normalize();
        if (!new Build(root, System.err).maven("-Pstart,cluster", "launcher/spark")) {
            System.exit(1);
        }
        new Packages(root).buildAll();
    }

    private void buildAll() throws IOException, InterruptedException {
        delete(packages);
        stageFiles();
        var archive =
                archiveName(version, System.getProperty("os.name"), System.getProperty("os.arch"));
        zip(packages.resolve(archive + "-no-runtime.zip"));
        addJavaRuntime();
        if (WINDOWS) {
            zip(packages.resolve(archive + ".zip"));
        } else {
            var file = packages.resolve(archive + ".tar.gz");
            run(packages, "tar", "-czf", file.toString(), "ironwright");
            System.out.println(file);
        }
        if (Files.isExecutable(Path.of("/usr/bin/dpkg-deb"))) {
            buildDebianPackage();
        }
        delete(folder);
    }

    /// Copies all of the package's files, except the Java runtime, into the staging folder.
    private void stageFiles() throws IOException, InterruptedException {
        copy(sources.resolve("ironwright"), folder.resolve("bin/ironwright"));
        copy(root.resolve("ironwright.cmd"), folder.resolve("bin/ironwright.cmd"));
        for (var entryName : List.of("ironwright.jar", "lib", "javafx", "maven")) {
            copy(buildOutput.resolve(entryName), folder.resolve("app").resolve(entryName));
        }
        copy(root.resolve(SPARK_JAR), folder.resolve("app/spark/ironwright-cluster.jar"));
        for (var option :
                List.of(
                        "start.sh",
                        "find-jdk.sh",
                        "find-locale.sh",
                        "java.options",
                        "collector.options")) {
            copy(root.resolve(".mvn").resolve(option), folder.resolve("options").resolve(option));
        }
        // The documentation may link to the licence files, and thus include them already.
        var texts = new LinkedHashSet<>(List.of(Path.of("LICENSE"), Path.of("NOTICE")));
        texts.addAll(Documentation.files(root));
        for (var file : texts) {
            copy(root.resolve(file), folder.resolve(file));
        }
        saveOutput("share/man/man1/ironwright.1", "manual");
        saveOutput("share/bash-completion/completions/ironwright", "completion", "bash");
        saveOutput("share/zsh/vendor-completions/_ironwright", "completion", "zsh");
        saveOutput("share/fish/vendor_completions.d/ironwright.fish", "completion", "fish");
    }

    /// Runs the packaged program with the given arguments, and saves its output as a file of
    /// the package.
    private void saveOutput(String name, String... arguments)
            throws IOException, InterruptedException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        var command = new ArrayList<>(List.of(folder.resolve("bin/" + START_SCRIPT).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        runToCompletion(builder.redirectOutput(file.toFile()), command);
    }

    /// Zips the staging folder. Uses the zip file system, because `java.util.zip` drops POSIX
    /// permissions.
    private void zip(Path archive) throws IOException {
        var options = Map.of("create", "true", "enablePosixFileAttributes", "true");
        try (var zip = FileSystems.newFileSystem(URI.create("jar:" + archive.toUri()), options);
                var files = Files.walk(folder)) {
            for (var file : files.toList()) {
                var copy = zip.getPath(packages.relativize(file).toString());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                if (!WINDOWS) {
                    Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
                }
            }
        }
        System.out.println(archive);
    }

    private void addJavaRuntime() throws IOException, InterruptedException {
        run(
                packages,
                Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "--add-modules",
                MODULES,
                "--strip-debug",
                "--no-man-pages",
                "--no-header-files",
                "--compress=zip-6",
                "--output",
                folder.resolve("runtime").toString());
    }

    private void buildDebianPackage() throws IOException, InterruptedException {
        var tree = packages.resolve("debian");
        var home = tree.resolve("usr/lib/ironwright");
        copy(folder, home);
        Files.move(home.resolve("share"), tree.resolve("usr/share"));
        copy(
                sources.resolve("ironwright.desktop"),
                tree.resolve("usr/share/applications/ironwright.desktop"));
        var documentation = Files.createDirectories(tree.resolve("usr/share/doc/ironwright"));
        for (var entryName : List.of("course", "docs", "samples", "NOTICE")) {
            Files.createSymbolicLink(
                    documentation.resolve(entryName),
                    Path.of("../../../lib/ironwright", entryName));
        }
        run(tree, "gzip", "-n9", "usr/share/man/man1/ironwright.1");
        var bin = Files.createDirectories(tree.resolve("usr/bin"));
        Files.createSymbolicLink(
                bin.resolve("ironwright"), Path.of("../lib/ironwright/bin/ironwright"));
        var architecture = output("dpkg", "--print-architecture");
        var control =
                Files.readString(sources.resolve("control"))
                        .replace("@version@", version)
                        .replace("@architecture@", architecture)
                        .replace("@size@", "" + size(tree) / 1024);
        var scripts = Files.createDirectories(tree.resolve("DEBIAN"));
        Files.writeString(scripts.resolve("control"), control);
        for (var script : List.of("postinst", "prerm")) {
            copy(sources.resolve(script), scripts.resolve(script));
        }
        var file = packages.resolve("ironwright_%s_%s.deb".formatted(version, architecture));
        run(
                packages,
                "dpkg-deb",
                "-Zgzip",
                "--root-owner-group",
                "--build",
                tree.toString(),
                file.toString());
        delete(tree);
        System.out.println(file);
    }

    private static long size(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            long size = 0;
            for (var file :
                    files.filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                            .toList()) {
                size += Files.size(file);
            }
            return size;
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(
                        file,
                        to.resolve(from.relativize(file).toString()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var files = Files.walk(folder)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static String output(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).start();
        try (var out = process.inputReader()) {
            var text = String.join("\n", out.lines().toList());
            process.waitFor();
            return text;
        }
    }

    private static void run(Path folder, String... command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        runToCompletion(builder.redirectError(ProcessBuilder.Redirect.INHERIT), List.of(command));
    }

    private static void runToCompletion(ProcessBuilder builder, List<String> command)
            throws IOException, InterruptedException {
        int exit = builder.start().waitFor();
        if (exit != 0) {
            throw new IOException(
                    "%s exited with status %d".formatted(String.join(" ", command), exit));
        }
    }
}
