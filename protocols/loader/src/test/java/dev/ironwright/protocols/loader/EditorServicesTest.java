package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Tests the editor services: code completion and renaming.
@Tag("integration")
class EditorServicesTest {

    private static final SourceFile LOG =
            new SourceFile(
                    "Log.java",
                    """
                    package toys;
                    import java.util.List;
                    record Log(List<Integer> entries) {
                        Log {
                            entries = List.copyOf(entries);
                        }
                        int length() { return entries.size(); }
                        static Log of(Toy.Host host) { return new Log(List.of(host.n())); }
                    }
                    """);

    private static final SourceFile TOY =
            ModelText.with(
                    "import java.util.*;",
                    """
                        record Grow(Log log) implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) {
                                var more = log.entries().stream().map(n -> n + self.n).toList();
                                return log.length() > 2 ? skip("long") : to(new Host(more.size()));
                            }
                        }
                    """);

    private static final SourceFile DOCUMENTED =
            new SourceFile(
                    "Ballot.java",
                    """
                    package toys;

                    /// A ballot.
                    ///
                    /// @param round the attempt, counted
                    ///   from `1`
                    record Ballot(int round) {
                        /**
                         * Returns whether {@code this} is &lt; another <b>ballot</b>.
                         * <p>Not shown.
                         * @param other the {@link Ballot rival}
                         */
                        boolean below(Ballot other) { return round < other.round; }

                        /// Compares with the rounds of a [Toy], like [#below(Ballot)].
                        ///
                        /// Not shown.
                        boolean below(int... rounds) { return round < rounds[0]; }
                    }
                    """);

    /// Returns the names proposed for a line in which `|` marks the caret.
    private static List<String> proposedNames(String line) {
        return proposals(line).stream().map(Completion::name).toList();
    }

    private static List<Completion> proposals(String line) {
        var text = TOY.text().replace("var more", line + "\n            var more");
        int caret = text.indexOf('|');
        var file = new SourceFile(TOY.name(), text.replace("|", ""));
        return Completion.at(List.of(file, LOG, DOCUMENTED), file, caret);
    }

    private static Set<String> proposalDetails(String line) {
        return proposals(line).stream()
                .map(it -> it.detail() + " / " + it.doc())
                .collect(Collectors.toSet());
    }

    private static List<String> proposedImports(String line) {
        return proposals(line).stream()
                .map(Completion::requiredImport)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    @Test
    void completionProposesAccessibleTypesThatAreNotImported() {
        assertEquals("java.math.BigInteger", proposedImports("var n = BigInteg|").getFirst());
        assertEquals(
                "java.util.function.Function",
                proposedImports("Function|<Host, Host> f;").getFirst());
        assertTrue(
                proposedImports("ImmutableSet|.of();")
                        .contains("com.google.common.collect.ImmutableSet"));
        assertEquals(List.of(), proposedImports("RegularImmutableS|"), "the class is not public");
        assertEquals(List.of(), proposedImports("new HashMa|"), "java.util.* is imported");
        assertTrue(!proposedImports("Optional|").contains("com.google.common.base.Optional"));
    }

    @Test
    void completionProposesWithAndTheComponentsOfItsRecord() {
        var point = "record Point(int x, int y) implements Copyable<Point> {} new Point(1, 2)";
        var with = proposals(point + ".wi|").getFirst();
        assertEquals("with", with.name());
        assertTrue(with.doc().startsWith("Returns a copy of this record"), with::doc);
        for (var rest : List.of("", ", 3);")) {
            assertEquals(
                    List.of(
                            new Completion("x", "() int", Completion.Call.NONE),
                            new Completion("y", "() int", Completion.Call.NONE)),
                    proposals(point + ".with(Point::|" + rest).stream().limit(2).toList());
        }
    }

    @Test
    void completionProposesNestedTypesOfOtherModelFiles() {
        var file = new SourceFile("Rules.java", "package toys; class Rules { Hos h; }");
        assertEquals(
                "toys.Toy.Host",
                Completion.at(List.of(file, TOY, LOG), file, file.text().indexOf(" h;"))
                        .getFirst()
                        .requiredImport());
    }

    @Test
    void editedFileIsCompiledWithItsProjectInsteadOfItsSavedText(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("Helper.java"), "class Helper { static int one = 1; }");
        var path = Files.writeString(folder.resolve("Main.java"), "class Main { broken }");
        var repairedFile = new SourceFile(path.toString(), "class Main { int n = Helper.one; }");
        assertEquals(List.of(), EditedSources.compile(List.of(repairedFile), List.of()).errors());
        var brokenFile = new SourceFile(path.toString(), "class Main {\n int n = Helper.two; }");
        assertEquals(
                List.of(2),
                EditedSources.compile(List.of(brokenFile), List.of()).errors().stream()
                        .map(Diagnostic::line)
                        .toList());
    }

    @Test
    void completionShowsModelDocCommentForEachOverload() {
        assertEquals(
                Set.of(
                        "(Ballot other) boolean / Returns whether this is < another ballot.\n"
                                + "other: the rival",
                        "(int... rounds) boolean / Compares with the rounds of a Toy, like"
                                + " below(Ballot)."),
                proposalDetails("new Ballot(1).bel|"));
        assertEquals(
                Set.of("() int / the attempt, counted from 1"),
                proposalDetails("new Ballot(1).rou|"));
        assertEquals(Set.of("class / A toy."), proposalDetails("Toy|"));
    }

    @Test
    void completionShowsParameterNamesAndDocsOfModellingApi() {
        var hosts = proposals("at.hosts|");
        assertEquals(
                Set.of("() List<HostId>", "(Class<?> role) List<HostId>"),
                hosts.stream().map(Completion::detail).collect(Collectors.toSet()));
        assertTrue(hosts.stream().allMatch(it -> it.doc().startsWith("Returns ")), hosts::toString);
        var skip = proposals("return ski|").getFirst();
        assertEquals("(String reason) Outcome<Toy.Host>", skip.detail());
        assertTrue(skip.doc().contains("\nreason: "), skip::doc);
        assertEquals(
                "(Toy.Host nextState) Outcome.Move<Toy.Host>",
                proposals("return this.to|").stream()
                        .filter(it -> it.name().equals("to"))
                        .findFirst()
                        .orElseThrow()
                        .detail());
    }

    @Test
    void completionProposesStaticallyImportedOperationsOfValues() {
        var text = "import static dev.ironwright.protocols.Values.*; class A { Object a = filt; }";
        var file = new SourceFile("A.java", text);
        var overloads = Completion.at(List.of(file), file, text.indexOf("; }"));
        assertEquals(
                List.of("filter", "filter"), overloads.stream().map(Completion::name).toList());
        assertTrue(
                overloads.stream().allMatch(it -> it.doc().contains("satisfy a condition")),
                overloads::toString);
    }

    @Test
    void completionOmitsSyntheticParameterNamesOfLibraries() {
        assertEquals(
                Set.of("(String string, int count) String / "),
                proposalDetails("com.google.common.base.Strings.repea|"));
        assertEquals(
                Set.of("(int, Integer) PVector<Integer> / "),
                proposalDetails("((org.pcollections.PVector<Integer>) null).wit|"));
    }

    @Test
    void completionShowsJdkDocsIfSourcesAreInstalled() {
        assumeTrue(Files.exists(Path.of(System.getProperty("java.home"), "lib", "src.zip")));
        var completions = proposals("log.entries().subL|");
        assertEquals(1, completions.size());
        assertEquals("(int fromIndex, int toIndex) List<Integer>", completions.getFirst().detail());
        assertTrue(
                completions.getFirst().doc().startsWith("Returns a view"), completions::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "self.|; n",
                "if (log.le|; length",
                "int x = log.entries().si|; size",
                "return sk|; skip",
                "sel|; self",
                "Log.|; of",
                "var k = new Ho|(3); Host",
                "log.entries().forEach(entry -> ent|); entry",
                "at.|; self"
            })
    void completionProposesNameMatchingPrefix(String line, String name) {
        assertTrue(proposedNames(line).contains(name), () -> proposedNames(line).toString());
    }

    @Test
    void completionAfterDotProposesOnlyMembersOfReceiver() {
        assertFalse(proposedNames("self.|").contains("skip"));
        assertFalse(proposedNames("Log.|").contains("length"));
        assertEquals(List.of("length"), proposedNames("log.le|"));
    }

    private static List<SourceFile> renamed(SourceFile file, String markedText, String name) {
        int at = file.text().indexOf(markedText.replace("|", "")) + markedText.indexOf('|');
        return Renaming.rename(List.of(TOY, LOG), file, at, name);
    }

    @Test
    void renamingRecordComponentUpdatesFieldAccessorAndParameter() {
        var renamedSources = renamed(LOG, "|entries)", "items");
        assertFalse(renamedSources.get(1).text().contains("entries"), renamedSources.get(1).text());
        assertTrue(renamedSources.get(1).text().contains("items = List.copyOf(items);"));
        assertTrue(renamedSources.get(0).text().contains("log.items().stream()"));
    }

    @Test
    void renamingRecordUpdatesItsConstructors() {
        var renamedSources = renamed(TOY, "Grow(|Log log)", "Journal");
        assertTrue(renamedSources.get(0).text().contains("record Grow(Journal log)"));
        assertTrue(renamedSources.get(1).text().contains("record Journal("));
        assertTrue(renamedSources.get(1).text().contains("    Journal {"));
        assertTrue(
                renamedSources
                        .get(1)
                        .text()
                        .contains("static Journal of(Toy.Host host) { return new Journal("));
    }

    @Test
    void renamingMethodOrVariableUpdatesItsDeclaration() {
        assertTrue(renamed(TOY, "log.|length()", "size").get(1).text().contains("int size()"));
        var renamedSources = renamed(TOY, "to(new Host(|more", "rest").getFirst().text();
        assertTrue(
                renamedSources.contains("var rest = ")
                        && renamedSources.contains("new Host(rest.size())"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "return |skip(; leap; Select a name that this model declares",
                "Outcome<Host> |step(Host self, Local at) {; leap; Select a name that this model"
                        + " declares",
                "log.|length(); 2nd; not a valid Java identifier",
                "log.|length(); entries; would not compile",
                "var |more; self; would not compile"
            })
    void invalidRenamingIsRejectedWithReason(String markedText, String name, String reason) {
        var thrown = assertThrows(LoadException.class, () -> renamed(TOY, markedText, name));
        assertTrue(thrown.getMessage().contains(reason), thrown.getMessage());
    }
}
