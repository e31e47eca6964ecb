package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Checks that each annotation of the modelling language has a row in `docs/language.md`, and an
/// example in its Javadoc.
class AnnotationDocsTest {
    private static final Pattern DECLARATION = Pattern.compile("(?m)^public @interface (\\w+)");
    private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `@(\\w+)` \\|");

    @Test
    void tableListsExactlyTheAnnotations() throws IOException {
        var rows = TABLE_ROW.matcher(ManualPages.section("language", "Annotations")).results();

        assertEquals(
                List.copyOf(examplesByAnnotation().keySet()),
                rows.map(row -> row.group(1)).sorted().toList());
    }

    @Test
    void everyAnnotationHasAnExample() throws IOException {
        examplesByAnnotation().forEach((name, examples) -> assertFalse(examples.isEmpty(), name));
    }

    @Test
    void oneExampleOfEachAnnotationIsAnExcerptOfASample() throws IOException {
        var unmatched = examplesByAnnotation();
        // The samples declare their compatible code in a resource.
        unmatched.remove("CompatibleCode");
        // No sample has removed a component.
        unmatched.remove("RemovedComponents");
        // A later epoch would keep a sample's servers from running today.
        unmatched.remove("ClockEpoch");
        for (var folder : List.of("samples/tutorial", "samples/proofs", "samples/src/main/java")) {
            for (var file : sourcesIn(folder)) {
                var source = Files.readString(file).replace("@Override", "");
                unmatched.values().removeIf(examples -> containsAny(source, examples));
            }
        }
        assertEquals(Map.of(), unmatched);
    }

    private static boolean containsAny(String source, List<String> excerpts) {
        return excerpts.stream().anyMatch(excerpt -> ManualPages.containsExcerpt(source, excerpt));
    }

    /// Returns the listings in each annotation's Javadoc that use it, in the order of the names.
    private static Map<String, List<String>> examplesByAnnotation() throws IOException {
        var examples = new TreeMap<String, List<String>>();
        for (var file : sourcesIn("protocols/src/main/java")) {
            var source = Files.readString(file).replace("\r", "");
            var declaration = DECLARATION.matcher(source);
            if (declaration.find()) {
                var name = declaration.group(1);
                var javadoc = source.substring(0, declaration.start()).replaceAll("(?m)^/// ?", "");
                examples.put(
                        name,
                        ManualPages.codeBlocksIn(javadoc, "java").stream()
                                .filter(Pattern.compile("@" + name + "\\b").asPredicate())
                                .toList());
            }
        }
        return examples;
    }

    private static List<Path> sourcesIn(String folder) throws IOException {
        try (var files = Files.walk(Path.of("..", folder))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
