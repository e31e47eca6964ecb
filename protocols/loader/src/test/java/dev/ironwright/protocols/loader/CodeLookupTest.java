package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// Tests the editor's look-ups: symbols, missing methods and missing imports.
class CodeLookupTest {

    private static final SourceFile SHOP =
            new SourceFile(
                    "Shop.java",
                    """
                    class Shop {
                        /// @param items the stock
                        record Shelf(int items) {}
                        enum Door { OPEN }
                        interface Source<T> {
                            /// Lists the offers.
                            java.util.List<T> offers(T sample);
                            default void close() {}
                        }
                    }
                    """);

    @FunctionalInterface
    private interface Lookup<T> {
        T at(List<SourceFile> files, SourceFile file, int offset);
    }

    /// Applies a look-up to a file in which `|` marks the offset.
    private static <T> T lookUp(Lookup<T> lookup, String markedText) {
        var text = "import dev.ironwright.protocols.*;\n" + markedText;
        var file = new SourceFile("User.java", text.replace("|", ""));
        return lookup.at(List.of(file, SHOP), file, text.indexOf('|'));
    }

    private static void assertSymbol(
            String member, String signature, String doc, String declaration) {
        var symbol =
                lookUp(SymbolInfo::at, "class User implements Shop.Source<String> { " + member)
                        .orElseThrow();
        assertEquals(signature, symbol.signature());
        assertEquals(doc, symbol.doc());
        var position = symbol.declaration().orElseThrow();
        assertTrue(position.file().text().startsWith(declaration, position.offset()), member);
    }

    @Test
    void namesLeadToTheirDeclarationsInIncompleteCode() {
        assertSymbol(
                "int n = new Shop.Shelf(1).it|ems();", "int items()", "the stock", "items) {}");
        assertSymbol(
                "Object o = new Shop.|Shelf(1);",
                "record Shop.Shelf(int items)",
                "items: the stock",
                "Shelf(int");
        assertSymbol("Object o = Shop.Door.OPEN|;", "Shop.Door OPEN", "", "OPEN }");
        assertSymbol("int f() { var n = 1; return |n;", "int n", "", "n = 1");
        assertSymbol("Shop.Source<Long> s = x -> java.util.List.of(|x);", "Long x", "", "x ->");
        assertSymbol("record Pair(long le|ft) {}", "long left", "", "left)");
        assertSymbol(
                "public java.util.List<String> off|ers(String s) {}",
                "List<String> offers(String s)",
                "Lists the offers.",
                "offers(String");
    }

    @Test
    void libraryNamesHaveOnlyDocumentationAndOtherTextHasNothing() {
        var symbol = lookUp(SymbolInfo::at, "record R() implements Invari|ant {}").orElseThrow();
        assertFalse(symbol.doc().isEmpty());
        assertEquals(Optional.empty(), symbol.declaration());
        for (var text : List.of("class A { /* Sh|op */ }", "class A { Unkn|own u; }", "|")) {
            assertEquals(Optional.empty(), lookUp(SymbolInfo::at, text), text);
        }
    }

    @Test
    void stubsHaveTypeArgumentsAndImports() {
        var stubs =
                lookUp(MethodStub::missingIn, "record R() implements Shop.Source<Shop.Door> |{}");
        assertEquals(
                List.of("public List<Shop.Door> offers(Shop.Door sample)"),
                stubs.stream().map(MethodStub::header).toList());
        assertEquals(List.of("java.util.List"), stubs.getFirst().requiredImports());
        assertEquals(
                1,
                lookUp(MethodStub::missingIn, "class A { record R() implements Invariant |{ int n;")
                        .size());
        assertEquals(
                List.of(),
                lookUp(MethodStub::missingIn, "record R(boolean holds) implements Invariant |{}"));
        assertEquals(
                List.of(),
                lookUp(MethodStub::missingIn, "record R() implements Invariant { void f() |{} }"));
    }

    @Test
    void nearestUnknownNameIsImported() {
        var line = "class A { Object o = %splus(Set%s.of(), 1); }";
        assertEquals("java.util.Set", importFor(line.formatted("", "|")));
        assertEquals(
                "static dev.ironwright.protocols.Values.*", importFor(line.formatted("|", "")));
        assertEquals(
                Optional.empty(),
                lookUp(MissingImport::near, "class A { int plus() { return |plus(1); } }"));
    }

    @Test
    void memberTypeOfTheUnnamedPackageIsQualified() {
        assertEquals(
                "Shop.Shelf",
                lookUp(Completion::at, "record R(At<Sh|> host) {}").stream()
                        .filter(it -> it.simpleName().equals("Shelf"))
                        .findFirst()
                        .orElseThrow()
                        .name());
        var fix = lookUp(MissingImport::near, "record R(Shelf shelf) {}|").orElseThrow();
        assertEquals(
                List.of("Shop.Shelf"), fix.candidates().stream().map(Completion::name).toList());
    }

    @Test
    void forgottenAccessorsGetHints() {
        var text =
                "record R(At<Shop.Shelf> a, Packet<?> p) { int f() { return a.state().items +"
                        + " a.items() + p.n(); } }|";
        var errors =
                lookUp((files, _, _) -> EditedSources.compile(files, List.of()), text).errors();
        var hints = List.of("call `items()`", "call `state()`", "call `message()`");
        for (int i = 0; i < hints.size(); i++) {
            assertTrue(errors.get(i).message().contains(hints.get(i)), errors::toString);
        }
    }

    private static String importFor(String text) {
        return lookUp(MissingImport::near, text)
                .orElseThrow()
                .candidates()
                .getFirst()
                .requiredImport();
    }
}
