package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;

import dev.ironwright.launcher.Main;
import dev.ironwright.launcher.cli.common.ExitCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the documentation's links, class names and exit codes against the repository.
class DocsTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern FENCED =
            Pattern.compile("^```.*?^```", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern TEST = Pattern.compile("`([A-Z]\\w*Test)[`.]");
    private static final Pattern HEADING = Pattern.compile("^#+ +(.*)$", Pattern.MULTILINE);
    private static final Pattern CLASS_NAME = Pattern.compile("`@?([A-Z][a-z]\\w*)[`.<(]");
    private static final Pattern DECLARATION =
            Pattern.compile("\\b(?:class|interface|record|enum) ([A-Z]\\w*)");
    private static final List<String> MODULES =
            List.of("explorer", "invariants", "launcher", "protocols", "samples", "workbench-ui");
    private static final List<String> LIBRARY_PACKAGES =
            List.of(
                    "java.lang",
                    "java.lang.invoke",
                    "java.nio.file",
                    "java.util",
                    "com.google.common.collect");

    /// A verdict, an example's action, and a class of Hadoop, which is not on the class path.
    private static final Set<String> UNRESOLVABLE_NAMES = Set.of("Agrees", "OnVote", "FileSystem");

    @Test
    void everyRelativeLinkLeadsToAFileAndHeading() throws IOException {
        var broken = new ArrayList<String>();
        for (var page : pages()) {
            brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + ": " + link));
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void indexLinksEveryPageOfTheManual() throws IOException {
        var index = Files.readString(ROOT.resolve("docs/README.md"));
        try (var files = Files.list(ROOT.resolve("docs"))) {
            var unlisted =
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".md") && !name.equals("README.md"))
                            .filter(name -> !index.contains("](" + name + ")"))
                            .toList();
            assertEquals(List.of(), unlisted);
        }
    }

    @Tag("integration")
    @Test
    void referencePageDocumentsEveryVariableOfATraceFileWithFaults(@TempDir Path folder)
            throws IOException {
        var traceFile = folder.resolve("trace.itf.json");
        var discardedOutput = new PrintStream(OutputStream.nullOutputStream());
        var arguments =
                new String[] {"check", "leader-vote:forgets-the-vote", "--trace", "" + traceFile};
        assertEquals(12, Main.run(arguments, discardedOutput, discardedOutput));
        var trace = JsonParser.parseString(Files.readString(traceFile)).getAsJsonObject();
        var variables = trace.getAsJsonArray("vars");
        assertTrue(variables.contains(new JsonPrimitive("environment")));
        var reference = Files.readString(ROOT.resolve("docs/reference.md"));
        for (var variable : variables) {
            var tableRow = "(?m)^\\| [^|\\n]*`%s`[^|\\n]* \\|".formatted(variable.getAsString());
            assertTrue(Pattern.compile(tableRow).matcher(reference).find(), variable::toString);
        }
    }

    @Test
    void documentedCiWorkflowUploadsSarifEvenIfTheCheckFails() throws IOException {
        var page = Files.readString(ROOT.resolve("docs/testing.md"));
        assertTrue(Pattern.compile("upload-sarif@\\w+\\s+if: always").matcher(page).find());
    }

    @Test
    void distributionIncludesEveryFileThatItsDocsLinkTo(@TempDir Path home) throws IOException {
        var files = Documentation.documentationFiles(ROOT);
        for (var file : files) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(ROOT.resolve(file), home.resolve(file));
        }
        for (var file : files) {
            if (file.toString().endsWith(".md")) {
                assertEquals(List.of(), brokenLinks(home.resolve(file)), file::toString);
            }
        }
        assertEquals(files, Documentation.documentationFiles(home));
    }

    @Test
    void distributionIncludesEveryModelThatAGuideCopiesOrChecks() throws IOException {
        var files = Documentation.documentationFiles(ROOT);
        var samplePath = Pattern.compile("(?<= )samples/[\\w/]+\\.java");
        var named = new HashSet<Path>();
        for (var file : files) {
            if (file.toString().endsWith(".md") && !file.startsWith("docs/internals")) {
                samplePath
                        .matcher(Files.readString(ROOT.resolve(file)))
                        .results()
                        .forEach(it -> named.add(Path.of(it.group())));
            }
        }
        assertTrue(named.contains(Path.of("samples/recipes/RedisLock.java")), named::toString);
        files.forEach(named::remove);
        assertEquals(Set.of(), named);
    }

    private static List<String> brokenLinks(Path page) {
        return LINK.matcher(CODE.matcher(withoutBlocks(page)).replaceAll(""))
                .results()
                .map(match -> match.group(1))
                .filter(link -> !link.startsWith("http") && !linkResolves(page, link))
                .toList();
    }

    @Test
    void everyTestNamedInTheDocsExists() throws IOException {
        var tests = new HashSet<String>();
        for (var module : MODULES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.endsWith("Test.java"))
                        .forEach(name -> tests.add(name.replace(".java", "")));
            }
        }
        var missing = new ArrayList<String>();
        for (var page : pages()) {
            TEST.matcher(withoutBlocks(page))
                    .results()
                    .map(match -> match.group(1))
                    .filter(name -> !tests.contains(name))
                    .forEach(name -> missing.add(ROOT.relativize(page) + ": " + name));
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void everyClassNamedInTheMaintainersPagesExists() throws IOException {
        var known = declaredClassNames();
        known.addAll(UNRESOLVABLE_NAMES);
        var missing = new ArrayList<String>();
        for (var page : pages().stream().filter(DocsTest::isForMaintainers).toList()) {
            for (var span : CODE.matcher(withoutBlocks(page)).results().toList()) {
                var match = CLASS_NAME.matcher(span.group());
                if (match.lookingAt()
                        && !known.contains(match.group(1))
                        && !isLibraryClass(match.group(1))) {
                    missing.add(ROOT.relativize(page) + ": " + match.group(1));
                }
            }
        }
        assertEquals(List.of(), missing);
    }

    private static boolean isForMaintainers(Path page) {
        return page.startsWith(ROOT.resolve("docs/internals"));
    }

    private static boolean isLibraryClass(String name) {
        return LIBRARY_PACKAGES.stream()
                .map(packageName -> "/" + packageName.replace('.', '/') + "/" + name + ".class")
                .anyMatch(resource -> DocsTest.class.getResource(resource) != null);
    }

    /// Returns the simple names of all top-level classes, and of the classes nested in main
    /// code. The models inside tests are excluded, because their names would hide outdated ones.
    private static Set<String> declaredClassNames() throws IOException {
        var names = new HashSet<String>();
        for (var module : MODULES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
                for (var file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                    var path = ROOT.relativize(file).toString().replace('\\', '/');
                    if (path.contains("/target/")) {
                        continue;
                    }
                    if (path.contains("/src/test/")) {
                        names.add(file.getFileName().toString().replace(".java", ""));
                    } else {
                        var declarations = DECLARATION.matcher(Files.readString(file));
                        declarations.results().forEach(match -> names.add(match.group(1)));
                    }
                }
            }
        }
        return names;
    }

    @Test
    void referencePageListsTheExitCodesOfTheProgram() throws IOException {
        var text = Files.readString(ROOT.resolve("docs/reference.md"));
        var section = text.substring(text.indexOf("## Exit codes"), text.indexOf("## JSON"));
        assertEquals(
                Arrays.stream(ExitCode.values())
                        .map(code -> "| %d | %s |".formatted(code.number(), code.meaning()))
                        .toList(),
                section.lines().filter(line -> line.matches("\\| \\d+ \\| .*")).toList());
    }

    private static List<Path> pages() throws IOException {
        var pages = new ArrayList<Path>();
        pages.add(ROOT.resolve("README.md"));
        pages.add(ROOT.resolve("samples/README.md"));
        for (var folder : List.of("docs", "course", "samples/src/main/java")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        return pages;
    }

    private static boolean linkResolves(Path page, String link) {
        var pathAndAnchor = link.split("#", 2);
        var file =
                pathAndAnchor[0].isEmpty()
                        ? page
                        : page.resolveSibling(Path.of(pathAndAnchor[0])).normalize();
        return Files.exists(file)
                && (pathAndAnchor.length == 1 || headings(file).contains(pathAndAnchor[1]));
    }

    /// Returns the link anchors of a page's headings: lower case, with hyphens for spaces and
    /// no punctuation.
    private static Set<String> headings(Path page) {
        var names = new HashSet<String>();
        HEADING.matcher(withoutBlocks(page))
                .results()
                .map(match -> match.group(1).toLowerCase(Locale.ROOT).strip())
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .forEach(names::add);
        return names;
    }

    private static String withoutBlocks(Path page) {
        try {
            return FENCED.matcher(Files.readString(page)).replaceAll("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
