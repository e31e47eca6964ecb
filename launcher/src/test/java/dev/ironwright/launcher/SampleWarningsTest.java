package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.ModelDescriptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A warning about a correct sample would teach users to ignore warnings.
@Tag("long")
class SampleWarningsTest {

    /// The solution of a puzzle is a counterexample, and the philosophers deadlock.
    private static final Set<String> FAILING_BY_DESIGN =
            Set.of("die-hard", "missionaries", "philosophers");

    /// Its elections can fail in any number of terms, so no bounded check decides its liveness.
    private static final String INCONCLUSIVE = "raft-pre-vote";

    static Stream<String> correctSamples() {
        return Library.builtIn().entries().stream()
                .map(Library.Entry::name)
                .filter(name -> !FAILING_BY_DESIGN.contains(name));
    }

    @ParameterizedTest
    @MethodSource("correctSamples")
    void defaultBoundsCauseNoWarning(String sample) throws Exception {
        assertNoWarning("check", sample);
        var instance = Loader.load(sample).model().within(Map.of(), Optional.empty());
        if (!ModelDescriptions.livenessNames(instance.model()).isEmpty()) {
            assertNoWarning("liveness", sample);
        }
    }

    /// Uses a JVM without assertions, because auditing the caches of these searches takes minutes.
    private static void assertNoWarning(String command, String sample) throws Exception {
        var scriptOptions = Path.of(System.getProperty("tests.root"), ".mvn", "java.options");
        var options = List.of("@" + scriptOptions, "-XX:TieredStopAtLevel=4", "-Xms1g");
        var run = CommandProcess.of(List.of(), options, Main.class, List.of(command, sample)).run();
        assertEquals(sample.equals(INCONCLUSIVE) ? 78 : 0, run.exit(), run.out());
        assertFalse(run.out().contains("Suspected stall"), run.out());
        assertFalse(run.out().contains("Warning"), run.out());
    }
}
