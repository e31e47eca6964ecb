package dev.ironwright.launcher.cli.check;

import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.protocols.internal.Installation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The Spark support of a package, which includes the application jar but not Spark itself.
record PackagedSpark(Installation installation) {

    /// Returns empty unless this process runs from a package.
    static Optional<PackagedSpark> find() {
        return Installation.current().filter(Installation::isPackage).map(PackagedSpark::new);
    }

    Path jar() {
        return installation.app().resolve("spark/ironwright-cluster.jar");
    }

    /// Returns the user's Spark installation, as named by `SPARK_HOME`.
    Path home(Map<String, String> environment) {
        var home = environment.getOrDefault("SPARK_HOME", "");
        if (home.isBlank() || !Files.isDirectory(Path.of(home, "jars"))) {
            throw Failure.refused(
                    "--cluster requires Apache Spark 4.3, but "
                            + (home.isBlank()
                                    ? "SPARK_HOME is not set"
                                    : "SPARK_HOME has no jars folder: " + home),
                    "Set SPARK_HOME to a Spark installation, or run %s with spark-submit."
                            .formatted(jar()));
        }
        return Path.of(home).toAbsolutePath();
    }
}
