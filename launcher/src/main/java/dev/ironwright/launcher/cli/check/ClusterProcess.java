package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.protocols.internal.Installation;
import dev.ironwright.protocols.internal.JavaCommand;
import dev.ironwright.reports.options.ProgramName;
import dev.ironwright.reports.options.SearchOptions;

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

    private static final String SPARK_MODULE = "launcher/spark";

    /// The folder of a checkout into which [#SPARK_MODULE] installs Spark.
    private static final String SPARK_HOME = "explorer/cluster/target/spark";

    private static final String CLUSTER_JAR = "ironwright/ironwright-cluster.jar";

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
    public static boolean needsChildJvm(ParsedOptions parsedOptions) {
        return parsedOptions.hasOption(SearchOptions.CLUSTER_OPTION)
                && ClusterProvider.findProvider().isEmpty();
    }

    /// Rejects a remote cluster without a shared checkpoint folder, and `--every` with any
    /// cluster.
    static void validateCheckpointOptions(ParsedOptions parsedOptions) {
        var sparkMaster = parsedOptions.stringValue(SearchOptions.CLUSTER_OPTION);
        if (sparkMaster.isPresent() && parsedOptions.hasOption("--every")) {
            throw CommandFailure.usageError(
                    "--every cannot be combined with --cluster, which saves after every"
                            + " search level; omit --every");
        }
        if (sparkMaster.isPresent()
                && !sparkMaster.get().startsWith("local")
                && !parsedOptions.hasOption(SearchOptions.CHECKPOINT_OPTION)) {
            throw CommandFailure.usageError(
                    "a folder shared by all machines is required for --cluster "
                            + sparkMaster.get(),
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
            return runChildJvm(sparkHome(), command, parsedOptions, effectiveOptions);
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
            return packagedSpark.get().sparkHome(System.getenv());
        }
        var checkoutRoot = Installation.current().map(Installation::homeFolder);
        if (checkoutRoot.isEmpty()) {
            throw CommandFailure.usageError(
                    "--cluster requires Apache Spark, which is not on the class path",
                    "Use a package or a checkout: see docs/large-models.md.");
        }
        buildSparkModule(checkoutRoot.get());
        return checkoutRoot.get().resolve(SPARK_HOME);
    }

    /// Builds the Spark module with Maven if its jar is missing or older than the launcher's
    /// build.
    private void buildSparkModule(Path checkoutRoot) throws IOException, InterruptedException {
        var sparkHome = checkoutRoot.resolve(SPARK_HOME);
        var sparkJar = sparkHome.resolve(CLUSTER_JAR);
        var launcherStamp = checkoutRoot.resolve("launcher/target/ironwright/stamp");
        if (Files.exists(sparkJar)
                && Files.exists(launcherStamp)
                && Files.getLastModifiedTime(sparkJar)
                                .compareTo(Files.getLastModifiedTime(launcherStamp))
                        >= 0) {
            return;
        }
        console.printErr("Building Apache Spark support. The first build downloads 222 MB.");
        Files.createDirectories(sparkHome);
        var buildLog = sparkHome.resolve("build.log");
        var mavenBuilder =
                new ProcessBuilder(
                                checkoutRoot
                                        .resolve(File.separatorChar == '/' ? "mvnw" : "mvnw.cmd")
                                        .toString(),
                                "-B",
                                "-ntp",
                                "-Pstart,cluster",
                                "-pl",
                                SPARK_MODULE,
                                "-am",
                                "package")
                        .directory(checkoutRoot.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(buildLog.toFile());
        mavenBuilder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        if (mavenBuilder.start().waitFor() != 0) {
            throw CommandFailure.usageError(
                    "the build of Apache Spark support failed; see " + buildLog);
        }
        // Spark recognizes an installation by this file.
        Files.writeString(sparkHome.resolve("RELEASE"), "Spark for Ironwright\n");
    }

    /// Returns the JVM option that limits the heap. Under Spark, all search data is on the
    /// heap.
    private static String heapOption(ParsedOptions parsedOptions) {
        return parsedOptions
                .stringValue("--memory")
                .map(heapSize -> "-Xmx" + heapSize)
                .orElse("-XX:MaxRAMPercentage=75");
    }

    /// Returns the driver's class path, with Hadoop's configuration as `spark-submit` adds it.
    static List<String> classPath(Path sparkHome, Map<String, String> environment) {
        var clusterJar =
                PackagedSpark.find()
                        .map(PackagedSpark::clusterJar)
                        .orElseGet(() -> sparkHome.resolve(CLUSTER_JAR));
        // A Windows path cannot contain the wildcard.
        var sparkJarsWildcard =
                sparkHome.resolve("jars") + sparkHome.getFileSystem().getSeparator() + "*";
        return Stream.concat(
                        Stream.of(clusterJar.toString(), sparkJarsWildcard),
                        Stream.ofNullable(environment.get("HADOOP_CONF_DIR")))
                .toList();
    }

    private ExitCode runChildJvm(
            Path sparkHome,
            String command,
            ParsedOptions parsedOptions,
            ParsedOptions effectiveOptions)
            throws IOException, InterruptedException {
        var jvmOptions =
                new ArrayList<>(List.of("-XX:+UseParallelGC", heapOption(effectiveOptions)));
        OPENED_PACKAGES.forEach(packageName ->
                jvmOptions.add("--add-opens=java.base/" + packageName + "=ALL-UNNAMED"));
        jvmOptions.add("--sun-misc-unsafe-memory-access=allow");
        jvmOptions.add("-Dironwright.command=" + ProgramName.COMMAND);
        jvmOptions.add("-D" + InterruptHandler.FORWARDED_BY_PARENT_PROPERTY + "=true");
        jvmOptions.addAll(console.processEnvironment().terminalOptionsForChild());
        var classPath = classPath(sparkHome, System.getenv());
        var args =
                Stream.concat(Stream.of(command), parsedOptions.originalArguments().stream())
                        .toList();
        var commandLine =
                JavaCommand.of(jvmOptions, classPath, "dev.ironwright.launcher.Main", args);
        var processBuilder = new ProcessBuilder(commandLine).inheritIO();
        processBuilder.redirectInput(ProcessBuilder.Redirect.PIPE);
        processBuilder.environment().putIfAbsent("SPARK_HOME", sparkHome.toString());
        processBuilder.environment().putIfAbsent("SPARK_SCALA_VERSION", "2.13");
        if (effectiveOptions
                .stringValue(SearchOptions.CLUSTER_OPTION)
                .orElse("")
                .startsWith("local")) {
            processBuilder.environment().putIfAbsent("SPARK_LOCAL_IP", "127.0.0.1");
        }
        var childProcess = processBuilder.start();
        InterruptHandler.forwardInterrupts(childProcess.getOutputStream());
        int exitStatus = childProcess.waitFor();
        return Stream.of(ExitCode.values())
                .filter(exitCode -> exitCode.number() == exitStatus)
                .findFirst()
                .orElse(ExitCode.SYSTEM);
    }
}
