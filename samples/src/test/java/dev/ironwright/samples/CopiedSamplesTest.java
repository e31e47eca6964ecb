package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.FastValueHasher;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A user's copy of a sample is analyzed more strictly, but must get the same optimizations.
@Tag("extended")
class CopiedSamplesTest {

    private static final int STEPS = 100;

    static Stream<String> samples() {
        return Library.builtIn().entries().stream().map(Library.Entry::name);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void statesOfACopyCanBeEvaluatedDirectlyLikeThoseOfTheSample(String name) {
        var sample = Loader.load(name);
        var files =
                Values.map(
                        sample.sources().files(),
                        it ->
                                new SourceFile(
                                        it.name(),
                                        it.text()
                                                .replace(
                                                        sample.model().type().getPackageName(),
                                                        "copy")));
        var copy = Loader.compile(files).model();

        assertEquals("copy." + sample.model().type().getSimpleName(), copy.type().getName());
        assertEquals(analyze(sample.model()), analyze(copy));
    }

    /// Nothing refers to the sample's state machine, and the copy has no `META-INF/services`.
    @ParameterizedTest
    @ValueSource(strings = {"dev.ironwright.samples.ironrsl", "copy"})
    void copyOfIronRslFindsItsOwnStateMachine(String packageName, @TempDir Path folder)
            throws IOException {
        var original = "dev.ironwright.samples.ironrsl";
        var sources = Path.of("src/main/java", original.split("\\."));
        try (var files = Files.list(sources)) {
            for (var file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                var text = Files.readString(file).replace(original, packageName);
                Files.writeString(folder.resolve(file.getFileName()), text);
            }
        }
        var copy = Loader.load(folder.resolve("IronRsl.java").toString()).model();

        var instance = copy.within(Map.of("application", "custom"), Optional.empty());

        var state = new SuccessorGenerator(instance).initialStates().getFirst();
        assertTrue(state.toString().contains("Accounts["), state::toString);
    }

    /// Returns what the analyses decide about the states of a random walk.
    private static Set<String> analyze(Model model) {
        var equivalence = StateEquivalence.of(model);
        var hasher = new FastValueHasher(equivalence);
        var generator = new SuccessorGenerator(model.within(Map.of(), Optional.empty()));
        var random = new SplittableRandom(1);
        var initialState = generator.initialStates().getFirst();
        var state = initialState;
        var decisions = new TreeSet<String>();
        for (int i = 0; i < STEPS; i++) {
            Stream.<Object>concat(state.hosts().stream().map(At::state), state.shared().stream())
                    .flatMap(value -> hasher.rejectionOf(value).stream())
                    .forEach(rejection -> decisions.add(rejection.explain(equivalence).cause()));
            var source = state;
            var successors =
                    generator.successors(state).stream()
                            .map(Trace.Transition::after)
                            .filter(it -> !it.equals(source))
                            .toList();
            state =
                    successors.isEmpty()
                            ? initialState
                            : successors.get(random.nextInt(successors.size()));
        }

        return decisions;
    }
}
