package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the parts of a cluster search that need no Spark.
class SparkOptionsTest {

    /// Calls the entry point as Spark's cluster deploy mode does.
    static final class Driver {
        private Driver() {}

        public static void main(String[] args) {
            Main.main(args);
            System.out.println("returned");
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "cluster, --version, 0, true",
        "cluster, unknown, 151, false",
        "client, --version, 0, false"
    })
    void successfulDriverReturnsInsteadOfExitingInClusterDeployMode(
            String mode, String command, int exit, boolean returns) throws Exception {
        var options = List.of("-Dspark.submit.deployMode=" + mode);
        var run = CommandProcess.of(List.of(), options, Driver.class, List.of(command)).run();
        assertEquals(exit, run.exit());
        assertEquals(returns, run.out().contains("returned"));
    }

    @ParameterizedTest
    @CsvSource({
        "--checkpoint, mock:///search, only a cluster search can save its checkpoint at a URL",
        "--partitions, 8, --partitions requires --cluster",
    })
    void sparkOptionWithoutClusterIsRejected(String option, String value, String message) {
        var run = Run.of("check", "lock", option, value);
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains(message), run.err());
    }
}
