package dev.ironwright.protocols.mutator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// Tests the mutants generated for a model that spans `Poll.java` and `Teller.java`.
class MutatorTest {

    private static List<Mutant> mutants;
    private static Loaded poll;

    @BeforeAll
    static void mutate() throws IOException {
        poll = Loader.compile(List.of(source("Poll.java"), source("Teller.java")));
        mutants = Mutator.mutants(poll);
    }

    private static SourceFile source(String name) throws IOException {
        try (var source = MutatorTest.class.getResourceAsStream("/models/" + name)) {
            return new SourceFile(name, new String(source.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void qualifyingTheStateTypeNameDoesNotChangeTheMutants() throws IOException {
        var text = source("Poll.java").text().replace("(Voter self", "(Poll.Voter self");
        assertTrue(text.contains("Poll.Voter self"));
        var qualified =
                Loader.compile(List.of(new SourceFile("Poll.java", text), source("Teller.java")));
        assertEquals(
                mutants.stream().map(Mutant::what).toList(),
                Mutator.mutants(qualified).stream().map(Mutant::what).toList());
    }

    @Test
    void eachCallOfWithIsOmittedAndItsValueIsMutated() {
        var text =
                """
                import dev.ironwright.protocols.*;
                public class Lamp implements Protocol<Lamp.Bounds> {
                    record Bounds() {}
                    record Host(int level, boolean on, int uses) implements Copyable<Host> {
                        Host used() { return with(Host::uses, 1); }
                    }
                    record Press() implements HostAction<Host> {
                        public Outcome<Host> step(Host self, Local at) {
                            return to(self.with(Host::level, 1) // Dim.
                                    .with(Host::on, self.level > 0)
                                    .used());
                        }
                    }
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Host.class, 1, at -> Outcome.to(new Host(0, false, 0)));
                    }
                }
                """;
        var lampMutants =
                Mutator.mutants(Loader.compile(List.of(new SourceFile("Lamp.java", text))));
        var updateMutants =
                lampMutants.stream().filter(mutant -> mutant.kind() == Kind.UPDATE).toList();

        assertEquals(
                List.of(
                        text.replace("with(Host::uses, 1)", "this"),
                        text.replace(".with(Host::level, 1)", ""),
                        text.replaceFirst(" *\\.with\\(Host::on.*\n", "")),
                updateMutants.stream().map(mutant -> text(mutant.sources(), "Lamp.java")).toList());
        assertEquals("does not update `on`", updateMutants.getLast().what());
        assertTrue(
                lampMutants.stream()
                        .anyMatch(mutant ->
                                text(mutant.sources(), "Lamp.java")
                                        .contains("Host::on, self.level >= 0")));
    }

    private static boolean hasMutant(String kind, String where, String what, String newLine) {
        return mutants.stream()
                .filter(mutant -> mutant.kind().label().equals(kind))
                .filter(mutant -> mutant.where().equals(where) && mutant.what().equals(what))
                .anyMatch(mutant ->
                        newLine == null
                                ? mutant.diff().stream().noneMatch(line -> line.startsWith("+"))
                                : mutant.diff().stream()
                                        .anyMatch(line ->
                                                line.startsWith("+") && line.endsWith(newLine)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    guard  ~ Ask.step         ~ drops the guard              ~
                    guard  ~ Ask.step         ~ drops a part of the condition ~ if (self.round() >= 1) return skip("has asked");
                    guard  ~ Ask.step         ~ drops a part of the condition ~ if (!self.heard().isEmpty()) return skip("has asked");
                    quorum ~ Ask.step         ~ compares with > instead of >=  ~ if (self.round() > 1 || !self.heard().isEmpty()) return skip("has asked");
                    update ~ Ask.step         ~ omits the call to `asking`          ~ return to(self).broadcast(at.hosts(Voter.class), new Open(1));
                    send   ~ Ask.step         ~ does not send the message             ~ return to(self.asking());
                    send   ~ Ask.step         ~ sends the message twice               ~ .broadcast(at.hosts(Voter.class), new Open(1)).broadcast(at.hosts(Voter.class), new Open(1));
                    guard  ~ Cast.step        ~ drops the guard              ~ return to(new Voter(round, true)).send(in.source(), new Vote(round));
                    quorum ~ Cast.step        ~ compares with <= instead of <  ~ return self.round <= round
                    update ~ Cast.step        ~ does not update `round`      ~ ? to(new Voter(self.round(), true)).send(in.source(), new Vote(round))
                    update ~ Cast.step        ~ does not update `voted`      ~ ? to(new Voter(round, self.voted())).send(in.source(), new Vote(round))
                    send   ~ Cast.step        ~ does not send the message             ~ ? to(new Voter(round, true))
                    guard  ~ Hear.step        ~ drops the guard              ~
                    quorum ~ Hear.step        ~ compares with < instead of !=  ~ if (in.message().round() < self.round()) {
                    quorum ~ Hear.step        ~ compares with > instead of !=  ~ if (in.message().round() > self.round()) {
                    quorum ~ Hear.step        ~ compares with > instead of >=  ~ if (self.heard().size() > bounds.majority()) return skip("has heard enough");
                    quorum ~ Bounds.majority  ~ counts one less than a majority ~ return voters / 2;
                    update ~ Teller.asking    ~ does not update `round`      ~ return new Teller(this.round(), Set.of());
                    guard  ~ Teller.hearing   ~ drops the guard              ~
                    update ~ Teller.hearing   ~ does not update `heard`      ~ return new Teller(round, this.heard());
                    """)
    void codeReachableFromActionsYieldsExpectedMutants(
            String kind, String where, String what, String newLine) {
        assertTrue(hasMutant(kind, where, what, newLine), where);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Poll.setup",
                "Bounds.unused",
                "Total.after",
                "NeverTwice.holds",
                "Enough.holds"
            })
    void claimsGhostCodeAndUnreachableCodeAreNotMutated(String where) {
        assertFalse(mutants.stream().anyMatch(mutant -> mutant.where().equals(where)), where);
    }

    @Test
    void noMutantIsGeneratedForAFieldThatAnUpdateLeavesUnchanged() {
        assertFalse(
                mutants.stream()
                        .filter(mutant -> mutant.where().equals("Teller.hearing"))
                        .anyMatch(mutant -> mutant.what().contains("round")));
    }

    @Test
    void callToAHelperThatUpdatesOneFieldYieldsNoRedundantOmitCallMutant() {
        assertFalse(mutants.stream().anyMatch(m -> m.what().equals("omits the call to `hearing`")));
    }

    @Test
    void mutantsAreNumberedDeterministicallyInSourceOrder() {
        var ids = mutants.stream().map(Mutant::id).toList();
        assertEquals(IntStream.rangeClosed(1, mutants.size()).boxed().toList(), ids);
        var lines =
                mutants.stream()
                        .filter(mutant -> mutant.place().file().equals("Poll.java"))
                        .map(mutant -> mutant.place().line())
                        .toList();
        assertEquals(lines.stream().sorted().toList(), lines);
        assertEquals(mutants, Mutator.mutants(poll));
    }

    @Test
    void eachMutantChangesExactlyOneFile() {
        var original = poll.sources().files();
        for (var mutant : mutants) {
            int changed = 0;
            for (int i = 0; i < original.size(); i++) {
                changed += mutant.sources().get(i).equals(original.get(i)) ? 0 : 1;
            }
            assertEquals(1, changed, mutant::toString);
        }
    }

    @Test
    void diffLinesOccurInOriginalAndMutatedSource() {
        for (var mutant : mutants) {
            var originalText = text(poll.sources().files(), mutant.place().file());
            var changed = text(mutant.sources(), mutant.place().file());
            for (var line : mutant.diff()) {
                var source = line.startsWith("-") ? originalText : changed;
                assertTrue(source.contains(line.substring(Math.min(2, line.length()))), line);
            }
            assertNotEquals(originalText, changed);
        }
    }

    @Test
    void applyingAMutantsDiffAsAVariantFileReproducesItsSource(@TempDir Path folder)
            throws IOException {
        for (var file : poll.sources().files()) {
            Files.writeString(folder.resolve(file.name()), file.text());
        }
        for (var mutant : mutants) {
            var hunk = String.join("\n", mutant.hunk(poll.sources().files()));
            Files.writeString(folder.resolve("it.variant"), "A bug.\n\n" + hunk + "\n");
            var changed = Loader.sources(folder + ":it").files();
            for (var file : mutant.sources()) {
                var same =
                        changed.stream()
                                .filter(each -> each.name().endsWith(file.name()))
                                .findFirst()
                                .orElseThrow();
                assertEquals(
                        withoutIndentation(file.text()),
                        withoutIndentation(same.text()),
                        mutant::toString);
            }
        }
    }

    private static String withoutIndentation(String text) {
        return text.lines().map(String::strip).collect(joining("\n"));
    }

    private static String text(List<SourceFile> files, String name) {
        return files.stream().filter(f -> f.name().equals(name)).findFirst().orElseThrow().text();
    }

    @ParameterizedTest
    @EnumSource
    void firstMutantOfEachKindCompiles(Kind kind) {
        var first = mutants.stream().filter(mutant -> mutant.kind() == kind).findFirst();
        assertEquals("poll", Loader.compile(first.orElseThrow().sources()).model().name());
    }
}
