package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
