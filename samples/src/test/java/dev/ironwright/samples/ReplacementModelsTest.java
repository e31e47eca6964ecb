package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Checks the models in `samples/replacement`, which add disk loss to the replicated services.
@Tag("integration")
class ReplacementModelsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft/RaftReplacement.java:empty-disk",
                "raft/RaftReplacement.java:write-and-read"
            })
    void diskReplacementModelHasExpectedVerdict(String modelName) {
        var loaded = Loader.load("replacement/" + modelName, List.of(Path.of("target/classes")));
        var variant = loaded.variant().orElseThrow();
        var instance = loaded.model().within(variant.settings(), Optional.empty());
        assertEquals(
                variant.expect().orElseThrow(),
                SeededBugsTest.formatVerdict(SeededBugsTest.check(instance, Plan.DEFAULT)));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft/RaftReplacement.java:one-election",
                "raft/RaftReplacement.java:two-terms",
                "rsl/RslReplacement.java:two-ballots",
                "rsl/RslReplacement.java:empty-disk",
                "rsl/RslReplacement.java:no-fence"
            })
    void largeDiskReplacementModelHasExpectedVerdict(String modelName) {
        diskReplacementModelHasExpectedVerdict(modelName);
    }
}
