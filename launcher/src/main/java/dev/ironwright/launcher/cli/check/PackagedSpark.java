package dev.ironwright.launcher.cli.check;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.protocols.internal.Installation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The Spark support of a package, which includes the application jar but not Spark itself.
record PackagedSpark(Installation installation) {

    /// Returns empty unless this process runs from a package.
    static Optional<PackagedSpark> find() {
        return Installation.current()
                .filter(Installation::isInstalledPackage)
                .map(PackagedSpark::new);
    }

    Path clusterJar() {
        return installation.appFolder().resolve("spark/ironwright-cluster.jar");
    }

    /// Returns the user's Spark installation, as named by `SPARK_HOME`.
    Path sparkHome(Map<String, String> environment) {
        var sparkHome = environment.getOrDefault("SPARK_HOME", "");
        if (sparkHome.isBlank() || !Files.isDirectory(Path.of(sparkHome, "jars"))) {
            throw CommandFailure.usageError(
                    "--cluster requires Apache Spark 4.3, but "
                            + (sparkHome.isBlank()
                                    ? "SPARK_HOME is not set"
                                    : "SPARK_HOME has no jars folder: " + sparkHome),
                    "Set SPARK_HOME to a Spark installation, or run %s with spark-submit."
                            .formatted(clusterJar()));
        }
        return Path.of(sparkHome).toAbsolutePath();
    }
}
