package dev.ironwright.launcher.cli.check;

import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.protocols.internal.Installation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The files that a search on Spark needs.
///
/// @param home the folder with Spark's `jars`
/// @param jar the application jar
record SparkInstallation(Path home, Path jar) {

    /// A package includes the application jar, and finds Spark through `SPARK_HOME`.
    static SparkInstallation ofPackage(Installation installation, Map<String, String> environment) {
        var jar = installation.app().resolve("spark").resolve("ironwright-cluster.jar");
        var home = environment.getOrDefault("SPARK_HOME", "");
        if (home.isBlank() || !Files.isDirectory(Path.of(home, "jars"))) {
            throw Failure.refused(
                    "--cluster requires Apache Spark 4.3, but "
                            + (home.isBlank()
                                    ? "SPARK_HOME is not set"
                                    : "SPARK_HOME has no jars folder: " + home),
                    "Set SPARK_HOME to a Spark installation, or run %s with spark-submit."
                            .formatted(jar));
        }
        return new SparkInstallation(Path.of(home).toAbsolutePath(), jar);
    }
}
