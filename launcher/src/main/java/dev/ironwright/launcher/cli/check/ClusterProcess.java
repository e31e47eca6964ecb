package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.protocols.internal.Installation;
import dev.ironwright.protocols.internal.JavaCommand;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs a `--cluster` command in a child JVM that has Apache Spark on its class path. The
/// default build excludes Spark: a checkout downloads it on first use, and a package uses
/// `SPARK_HOME`.
public final class ClusterProcess {

    private static final String MODULE = "launcher/spark";

    /// The folder of a checkout into which [#MODULE] installs Spark.
    private static final String SPARK_HOME = "explorer/cluster/target/spark";

    private static final String JAR = "ironwright/ironwright-cluster.jar";

    /// The JDK packages that Spark accesses reflectively. Spark opens them for its own
    /// executors.
    private static final List<String> OPENED_PACKAGES =
            List.of(
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.reflect",
                    "java.io",
                    "java.net",
                    "java.nio",
                    "java.util",
                    "java.util.concurrent",
                    "java.util.concurrent.atomic",
                    "sun.nio.ch",
                    "sun.nio.cs",
                    "sun.util.calendar");

    private final Console console;

    public ClusterProcess(Console console) {
        this.console = console;
    }

    /// Returns whether `--cluster` was given and this JVM lacks Spark.
    public static boolean isNeeded(ParsedOptions parsedOptions) {
        return parsedOptions.has(SearchOptions.CLUSTER) && ClusterProvider.find().isEmpty();
    }

    /// Rejects a remote cluster without a shared checkpoint folder, and `--every` with any
    /// cluster.
    static void validateCheckpointOptions(ParsedOptions parsedOptions) {
        var master = parsedOptions.text(SearchOptions.CLUSTER);
        if (master.isPresent() && parsedOptions.has("--every")) {
            throw Failure.refused(
                    "--every cannot be combined with --cluster, which saves after every"
                            + " search level; omit --every");
        }
        if (master.isPresent()
                && !master.get().startsWith("local")
                && !parsedOptions.has(SearchOptions.CHECKPOINT)) {
            throw Failure.refused(
                    "a folder shared by all machines is required for --cluster " + master.get(),
                    "Specify one with --checkpoint DIR.");
        }
    }

    /// Runs the command in the child JVM, and returns its exit code.
    public ExitCode run(String command, ParsedOptions parsedOptions) {
        return run(command, parsedOptions, parsedOptions);
    }

    /// Runs a command that resumes a search in the child JVM.
    ///
    /// @param effectiveOptions the given options and those that a checkpoint has saved
    public ExitCode run(
            String command, ParsedOptions parsedOptions, ParsedOptions effectiveOptions) {
        try {
            return start(sparkHome(), command, parsedOptions, effectiveOptions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        }
    }

    /// Returns the Spark installation folder, which contains `jars`. In a source checkout,
    /// first builds the Spark module if necessary.
    private Path sparkHome() throws IOException, InterruptedException {
        var packagedSpark = PackagedSpark.find();
        if (packagedSpark.isPresent()) {
            return packagedSpark.get().home(System.getenv());
        }
        var checkout = Installation.current().map(Installation::home);
        if (checkout.isEmpty()) {
            throw Failure.refused(
                    "--cluster requires Apache Spark, which is not on the class path",
                    "Use a package or a checkout: see docs/spark.md.");
        }
        build(checkout.get());
        return checkout.get().resolve(SPARK_HOME);
    }

    /// Builds the Spark module with Maven if its jar is missing or older than the launcher's
    /// build.
    private void build(Path root) throws IOException, InterruptedException {
        var target = root.resolve(SPARK_HOME);
        var sparkJar = target.resolve(JAR);
        var launcherStamp = root.resolve("launcher/target/ironwright/stamp");
        if (Files.exists(sparkJar)
                && Files.exists(launcherStamp)
                && Files.getLastModifiedTime(sparkJar)
                                .compareTo(Files.getLastModifiedTime(launcherStamp))
                        >= 0) {
            return;
        }
        console.printErr("Building Apache Spark support. The first build downloads 222 MB.");
        Files.createDirectories(target);
        var log = target.resolve("build.log");
        var maven =
                new ProcessBuilder(
                                root.resolve(File.separatorChar == '/' ? "mvnw" : "mvnw.cmd")
                                        .toString(),
                                "-B",
                                "-ntp",
                                "-Pstart,cluster",
                                "-pl",
                                MODULE,
                                "-am",
                                "package")
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        if (maven.start().waitFor() != 0) {
            throw Failure.refused("the build of Apache Spark support failed; see " + log);
        }
        // Spark recognizes an installation by this file.
        Files.writeString(target.resolve("RELEASE"), "Spark for Ironwright\n");
    }

    /// Returns the JVM option that limits the heap. Under Spark, all search data is on the
    /// heap.
    private static String heapOption(ParsedOptions parsedOptions) {
        return parsedOptions
                .text("--memory")
                .map(size -> "-Xmx" + size)
                .orElse("-XX:MaxRAMPercentage=75");
    }

    /// Returns the driver's class path, with Hadoop's configuration as `spark-submit` adds it.
    static List<String> classPath(Path spark, Map<String, String> environment) {
        var jar = PackagedSpark.find().map(PackagedSpark::jar).orElseGet(() -> spark.resolve(JAR));
        // A Windows path cannot contain the wildcard.
        var jars = spark.resolve("jars") + spark.getFileSystem().getSeparator() + "*";
        return Stream.concat(
                        Stream.of(jar.toString(), jars),
                        Stream.ofNullable(environment.get("HADOOP_CONF_DIR")))
                .toList();
    }

    private ExitCode start(
            Path spark, String command, ParsedOptions parsedOptions, ParsedOptions effectiveOptions)
            throws IOException, InterruptedException {
        var options = new ArrayList<>(List.of("-XX:+UseParallelGC", heapOption(effectiveOptions)));
        OPENED_PACKAGES.forEach(
                each -> options.add("--add-opens=java.base/" + each + "=ALL-UNNAMED"));
        options.add("--sun-misc-unsafe-memory-access=allow");
        options.add("-Dironwright.command=" + System.getProperty("ironwright.command", ""));
        options.add("-D" + Interruption.FROM_PARENT + "=true");
        var classPath = classPath(spark, System.getenv());
        var args = Stream.concat(Stream.of(command), parsedOptions.words().stream()).toList();
        var commandLine = JavaCommand.of(options, classPath, "dev.ironwright.launcher.Main", args);
        var process = new ProcessBuilder(commandLine).inheritIO();
        process.environment().putIfAbsent("SPARK_HOME", spark.toString());
        process.environment().putIfAbsent("SPARK_SCALA_VERSION", "2.13");
        if (effectiveOptions.text(SearchOptions.CLUSTER).orElse("").startsWith("local")) {
            process.environment().putIfAbsent("SPARK_LOCAL_IP", "127.0.0.1");
        }
        var child = process.start();
        Interruption.passOn(child::destroy);
        int exitStatus = child.waitFor();
        return Stream.of(ExitCode.values())
                .filter(code -> code.number() == exitStatus)
                .findFirst()
                .orElse(ExitCode.SYSTEM);
    }
}
