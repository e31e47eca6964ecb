package dev.ironwright.launcher.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.protocols.internal.Installation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class PackagedSparkTest {

    @TempDir Path folder;

    @Test
    void installedDistributionRunsItsOwnJarOnTheUsersSpark() throws IOException {
        var spark = Files.createDirectories(folder.resolve("spark/jars")).getParent();
        assertEquals(spark, find(Map.of("SPARK_HOME", spark.toString())));
        assertEquals(folder.resolve("app/spark/ironwright-cluster.jar"), packaged().clusterJar());
    }

    @Test
    void missingSparkInstallationIsExplained() {
        var missingHomeError = assertThrows(CommandFailure.class, () -> find(Map.of()));
        assertTrue(
                missingHomeError.getMessage().endsWith("SPARK_HOME is not set"),
                missingHomeError::getMessage);
        var invalidHomeError =
                assertThrows(CommandFailure.class, () -> find(Map.of("SPARK_HOME", "" + folder)));
        assertTrue(
                invalidHomeError.getMessage().endsWith("no jars folder: " + folder),
                invalidHomeError::getMessage);
    }

    private PackagedSpark packaged() {
        return new PackagedSpark(new Installation(folder.resolve("app")));
    }

    private Path find(Map<String, String> environment) {
        return packaged().sparkHome(environment);
    }
}
