package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.PatternTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;

import dev.ironwright.protocols.Values;
import dev.ironwright.testing.Seeds;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Asks the prover for wrong results of every construct, operator and library method.
///
/// A new kind of tree fails here until it has a line in `snippets.txt`, and so does newly supported
/// code. `LibraryConsistencyTest` requires the line of each library method.
class SnippetsTest {

    private static final String REJECTED = "rejected-";

    /// The snippets that have exposed false proofs.
    private static final Pattern REGRESSION =
            Pattern.compile("(folded|narrowed|wrapped|opaque-null).*");

    /// The variables of `library-operations.txt` that only a running host has.
    private static final Pattern NEEDS_HOSTS =
            Pattern.compile(
                    "\\b(hosts|pings|at|step|time|Node|Ping|Act|Spec|Claims|Prompt|Setup|Faults|Bounds)\\b");

    private static final Map<String, String> LIBRARY_VARIABLES =
            Map.of(
                    "a", "int a = n;",
                    "b", "int b = xs.size();",
                    "set", "Set<Integer> set = Set.copyOf(xs);",
                    "map", "Map<Integer, Integer> map = mapOf(Set.copyOf(xs), x -> x + 1);",
                    "option",
                            "Optional<Integer> option = Optional.of(n).filter(x ->"
                                    + " !xs.isEmpty());");

    private static final String LIBRARY_MEMBERS =
            "enum Colour { RED, GREEN } static String text(int i) { return List.of(\"\", \"-1\","
                    + " \"01\", \"2147483648\", \"-\").get(i); }";

    /// These are types, declarations, or trees that only invalid code has.
    private static final Set<Kind> NO_CODE =
            EnumSet.of(
                    Kind.ANNOTATED_TYPE,
                    Kind.ANNOTATION,
                    Kind.TYPE_ANNOTATION,
                    Kind.ERRONEOUS,
                    Kind.CLASS,
                    Kind.ENUM,
                    Kind.INTERFACE,
                    Kind.RECORD,
                    Kind.ANNOTATION_TYPE);

    private static Stream<String> linesOf(String resource) throws IOException {
        return Resources.readLines(Resources.getResource(SnippetsTest.class, resource), UTF_8)
                .stream()
                .filter(it -> !it.isEmpty() && !it.startsWith("#") && !it.startsWith("["));
    }

    private static List<Snippet> constructs() throws IOException {
        return linesOf("snippets.txt")
                .map(it -> (it + " ## ").split(" ## ", -1))
                .map(row -> new Snippet(row[0], "long", row[1], row[2]))
                .toList();
    }

    private static Snippet ofLibraryLine(String line) {
        var code = line.replace("contract: ", "");
        var declarations = new StringBuilder();
        new TreeMap<>(LIBRARY_VARIABLES)
                .forEach((name, declaration) -> {
                    if (Pattern.compile("(?<![.:\\w])" + name + "\\b(?!\\()")
                            .matcher(code)
                            .find()) {
                        declarations.append(declaration);
                    }
                });
        return new Snippet(
                line,
                "Object",
                declarations + (code.endsWith(";") ? code : "return " + code + ";"),
                LIBRARY_MEMBERS);
    }

    static Stream<Snippet> regressions() throws IOException {
        return constructs().stream().filter(it -> REGRESSION.matcher(it.name()).matches());
    }

    static Stream<Snippet> rejections() throws IOException {
        return constructs().stream().filter(it -> it.name().startsWith(REJECTED));
    }

    static Stream<Snippet> otherConstructs() throws IOException {
        return shareOf(
                Values.filter(
                        constructs(),
                        it ->
                                !it.name().startsWith(REJECTED)
                                        && !REGRESSION.matcher(it.name()).matches()));
    }

    static Stream<Snippet> libraryMethods() throws IOException {
        var lines =
                linesOf("validation/library-operations.txt")
                        .filter(NEEDS_HOSTS.asPredicate().negate());
        return shareOf(lines.map(SnippetsTest::ofLibraryLine).toList());
    }

    private static Stream<Snippet> shareOf(List<Snippet> all) {
        return Seeds.share(0, all.size()).mapToObj(all::get);
    }

    @Test
    void everyKindOfCodeHasASnippet() throws IOException {
        var missing = EnumSet.complementOf(EnumSet.copyOf(NO_CODE));
        missing.removeIf(kind -> !isCode(kind));
        var methods =
                constructs().stream()
                        .map(it -> "long f() { " + it.body() + " }")
                        .collect(Collectors.joining("\n"));
        var file =
                SimpleJavaFileObject.forSource(
                        URI.create("string:///M.java"), "class M { " + methods + " }");
        var task =
                (JavacTask)
                        ToolProvider.getSystemJavaCompiler()
                                .getTask(null, null, null, null, null, List.of(file));
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null) {
                    missing.remove(tree.getKind());
                }
                return super.scan(tree, null);
            }
        }.scan(task.parse(), null);
        assertEquals(Set.of(), missing, "Add lines to snippets.txt");
    }

    private static boolean isCode(Kind kind) {
        return kind.asInterface() != null
                && Stream.of(ExpressionTree.class, StatementTree.class, PatternTree.class)
                        .anyMatch(it -> it.isAssignableFrom(kind.asInterface()));
    }

    private static List<Snippet.Result> attempt(Snippet snippet)
            throws ReflectiveOperationException {
        var results = snippet.run();
        var attempts = List.of(snippet.asClaims(results), snippet.asContracts(results));
        attempts.forEach(
                it -> assertEquals(List.of(), it.falseProofs(), "the results are " + results));
        return attempts;
    }

    @Tag("integration")
    @Test
    void realResultIsProvedAsAClaimAndAsAContract() throws Exception {
        var snippet = new Snippet("sum", "long", "return n + xs.size();", "");
        attempt(snippet).forEach(it -> assertTrue(it.provesTruth()));
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource("regressions")
    void noWrongResultIsProvedAgain(Snippet snippet) throws ReflectiveOperationException {
        var _ = attempt(snippet);
    }

    /// A contract is translated whenever a claim is, and its rejection needs no solver.
    @Tag("integration")
    @ParameterizedTest
    @MethodSource("rejections")
    void codeWithoutASnippetIsNotTranslated(Snippet snippet) {
        var result = snippet.asContracts(Collections.nCopies(3, Optional.of("0L")));
        assertFalse(result.isTranslated(), "Remove the prefix of its name");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource({"otherConstructs", "libraryMethods"})
    void noWrongResultIsProved(Snippet snippet) throws ReflectiveOperationException {
        var _ = attempt(snippet);
    }
}
