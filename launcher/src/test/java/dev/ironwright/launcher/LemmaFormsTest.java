package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Tests the search for lemmas that need witnesses, the keys of the bounds, or opaque methods.
class LemmaFormsTest {
    @TempDir private Path folder;

    /// Writes a model, in which one text is replaced.
    private String write(String model, String code, String replacement) throws IOException {
        var url = Resources.getResource(LemmaFormsTest.class, "lemmas/" + model + ".java.txt");
        var source = Resources.toString(url, StandardCharsets.UTF_8);
        assertTrue(source.contains(code), code);
        return Files.writeString(folder.resolve(model + ".java"), source.replace(code, replacement))
                .toString();
    }

    /// Returns the source of the found lemmas, after they have sufficed without a search.
    private static String savedLemmas(String file) throws IOException {
        var search = Run.of("prove", file, "--save-lemmas");
        assertEquals(0, search.exit(), search::out);
        var proof = Run.of("prove", file, "--no-lemma-search", "--format", "json");
        assertEquals("proved", proof.json().get("verdict").getAsString(), proof::out);
        var source = Files.readString(Path.of(file));
        return source.substring(source.indexOf("interface InferredLemmas"));
    }

    @Tag("extended")
    @Test
    void lemmaRangesOverKeysAndOffersSeveralWitnesses() throws IOException {
        var lemmas = savedLemmas(write("Parcels", "", ""));

        assertTrue(lemmas.contains("@In(\"parcels\") int parcel"), lemmas);
        assertEquals(3, lemmas.lines().filter(it -> it.contains(".anyMatch(")).count(), lemmas);
    }

    @Tag("long")
    @Test
    void witnessSatisfiesAHelperMethod() throws IOException {
        var lemmas = savedLemmas(write("Firewall", "", ""));

        assertTrue(lemmas.contains(".anyMatch(") && lemmas.contains("bounds.isInside("), lemmas);
    }

    @Tag("long")
    @Test
    void lemmaTestsAListInTheBounds() throws IOException {
        var lemmas = savedLemmas(write("Guests", "", ""));

        assertTrue(lemmas.contains("!bounds.banned().contains("), lemmas);
    }

    @Tag("long")
    @Test
    void lemmasCallOpaqueMethodsOfAnyClass() throws IOException {
        var lemmas = savedLemmas(write("Notary", "", ""));

        assertTrue(lemmas.contains(".isSigned()") && lemmas.contains("Seals.sealOf("), lemmas);
    }

    /// The claim holds for every document, but only the opaque code shows that.
    @Tag("long")
    @Test
    void reportNamesTheOpaqueResultsThatTheSolverAssumes() throws IOException {
        var file = write("Notary", "last.get().seal ==", "31 * last.get().document.number() ==");

        var run = Run.of("prove", file);

        assertNotEquals(0, run.exit());
        var assumption =
                Pattern.compile(
                        "solver assumes that (Seals.sealOf|Document.number).* returns \\d+");
        assertTrue(assumption.matcher(run.out()).find(), run::out);
    }

    /// Each bug lies beyond every sample and scope, so the search proposes a false lemma.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Parcels; new Refusal(parcel); new Refusal(Math.min(parcel, 1000))",
                "Firewall; return bounds.isInside(at.self()); return bounds.isInside(at.self()) ||"
                        + " at.index() == 50",
                "Notary; if (!document.isSigned()); if (number != 1000 && !document.isSigned())"
            })
    void seededBugIsNotProved(String model, String code, String bug) throws IOException {
        var run = Run.of("prove", write(model, code, bug), "--format", "json");

        assertNotEquals("proved", run.json().get("verdict").getAsString(), run::out);
        assertTrue(run.json().getAsJsonArray("proved").isEmpty(), run::out);
        assertTrue(run.json().has("inference"), run::out);
    }
}
