package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.internal.source.ClassPath;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Tests opaque code that belongs to, or calls, a library without source.
public class ExternalCodeTest {
    private static final String LIBRARY = Lists.class.getCanonicalName();

    @TempDir private Path folder;

    /// The library. The models see only its class files.
    public static final class Lists {
        public static final Consumer<List<Integer>> CLEAR = List::clear;

        private Lists() {}

        /// Clears the lists that it receives.
        public interface Clearing extends Consumer<List<Integer>> {
            @Override
            default void accept(List<Integer> list) {
                list.clear();
            }
        }

        /// Clears its own list.
        public interface Owner {
            List<Integer> list();

            @Opaque
            default void reset() {
                list().clear();
            }
        }

        @Opaque
        public static void clear(List<Integer> list) {
            list.clear();
        }

        public static void clearAll(List<List<Integer>> lists) {
            lists.forEach(List::clear);
        }

        public static Consumer<List<Integer>> clearer() {
            return CLEAR;
        }

        @Opaque
        public static int bits(int number) {
            return Integer.bitCount(number);
        }
    }

    @Test
    void libraryThatCanReachAnArgumentIsUnsupported() throws IOException {
        var members =
                """
                record Mine(List<Integer> list) implements LIB.Owner {}
                record Inheritor() implements LIB.Clearing {}
                @Opaque static void direct(List<Integer> list) { LIB.clear(list); }
                @Opaque static void nested(List<Integer> list) { LIB.clearAll(new ArrayList<>(List.of(list))); }
                @Opaque static void field(List<Integer> list) { Stream.of(list).forEach(LIB.CLEAR); }
                @Opaque static void result(List<Integer> list) { LIB.clearer().accept(list); }
                @Opaque static void receiver(List<Integer> list) { new Mine(list).reset(); }
                @Opaque static void inherited(List<Integer> list) { Stream.of(list).forEach(new Inheritor()); }
                """;
        var calls =
                List.of(
                        "LIB.clear(list)",
                        "new Mine(List.of()).reset()",
                        "direct(list)",
                        "nested(list)",
                        "field(list)",
                        "result(list)",
                        "receiver(list)",
                        "inherited(list)");
        var lemmas = new StringBuilder(members);
        for (int i = 0; i < calls.size(); i++) {
            lemmas.append(
                    """
                    record Keeps%d(Bounds bounds) implements Invariant {
                        public boolean holds() {
                            var list = new ArrayList<>(List.of(1));
                            if (bounds.nodes == 1000) %s;
                            return !list.isEmpty();
                        }
                    }
                    """
                            .formatted(i, calls.get(i)));
        }
        var reasons =
                proveWithLibrary(withMembers(TestModels.TOKEN_RING, lemmas.toString()))
                        .omittedClaims();
        for (int i = 0; i < calls.size(); i++) {
            var reason = reasons.getOrDefault("Keeps" + i, "proved");
            assertTrue(reason.contains("may have a side effect"), calls.get(i) + ": " + reason);
        }
    }

    private ProofReport proveWithLibrary(String source) throws IOException {
        var file =
                Files.writeString(
                        folder.resolve("Ring.java"),
                        "import java.util.stream.*;" + source.replace("LIB", LIBRARY));
        var model =
                Loader.load(
                        file.toString(),
                        List.of(ClassPath.codeLocationOf(Lists.class).orElseThrow()));
        return Prover.prove(
                model,
                ProofRequest.DEFAULT.withProperties(List.of("OneHolder")),
                new Control(),
                _ -> {});
    }

    @Test
    void libraryThatReceivesNumbersAndCopiesIsAListedAssumption() throws IOException {
        var source =
                withMembers(
                        edited(
                                TestModels.TOKEN_RING,
                                "if (!self.holds)",
                                "useCopy(List.of(1)); if (!self.holds || LIB.bits(at.index()) >"
                                        + " 5)"),
                        "@Opaque static void useCopy(List<Integer> list) { LIB.clear(new"
                                + " ArrayList<>(list)); }");
        var report = proveWithLibrary(source);
        assertProved(report);
        assertTrue(
                report.assumptions().stream()
                        .anyMatch(it -> it.endsWith("no side effects: Lists.")),
                report::toString);
    }
}
