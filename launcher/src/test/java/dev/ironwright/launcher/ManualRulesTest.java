package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;

import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Checks the rules for the manual that `docs/internals/contributing.md` states.
class ManualRulesTest {
    private static final Path DOCS = Path.of("../docs");
    private static final int MAX_GUIDE_WORDS = 1200;
    private static final Pattern PAGE_LINK = Pattern.compile("]\\(([\\w-]+\\.md)\\)");
    private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)++");

    /// A command ends with its line or code span, or at a comment or an operator of the shell.
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?m)(?:\\./|bin/|`|^ *)ironwright +"
                            + "((?:'[^'\\v]*'|\"[^\"\\v]*\"|[^`#|&;>)\\v])++)(`?)");

    /// The commands of the start script, options without a command, and a placeholder.
    private static final Set<String> WITHOUT_PARSER =
            Set.of("bench", "package", "--version", "--help", "COMMAND");

    @Test
    void everyPrintedCommandParses() throws IOException {
        var pages = new ArrayList<>(List.of(Path.of("../README.md")));
        for (var folder : List.of("docs", "course", "samples/src", "samples/README.md")) {
            pages.addAll(filesIn(folder, ".md"));
        }
        var errors = new ArrayList<String>();
        for (var page : pages) {
            commandErrors(Files.readString(page)).forEach(error -> errors.add(page + ": " + error));
        }
        assertEquals(List.of(), errors);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./ironwright chek lock",
                "./ironwright check",
                "Run `ironwright check lock --worker 2`.",
                "./ironwright check lock --search sideways # Holds",
                "./ironwright check lock \\\n paxos"
            })
    void invalidCommandIsFound(String text) {
        assertEquals(1, commandErrors(text).size());
    }

    @Test
    void guidesAreShort() throws IOException {
        var index = Files.readString(DOCS.resolve("README.md"));
        var section = index.substring(index.indexOf("## Guides"), index.indexOf("## Reference"));
        var guides = PAGE_LINK.matcher(section).results().map(link -> link.group(1)).toList();
        assertFalse(guides.isEmpty());
        for (var guide : Values.append(guides, "getting-started.md")) {
            var prose = Files.readString(DOCS.resolve(guide)).replaceAll("(?s)```.*?```", "");
            long words = Pattern.compile("\\w\\S*").matcher(prose).results().count();
            assertTrue(words <= MAX_GUIDE_WORDS, guide + " has " + words + " words");
        }
    }

    @Test
    void usersPagesLinkToNoDecision() throws IOException {
        var linkingPages = new TreeSet<String>();
        for (var page : filesIn("docs", ".md")) {
            if (Files.readString(page).contains("](decisions/")) {
                linkingPages.add(page.getFileName().toString());
            }
        }
        assertEquals(Set.of("README.md", "architecture.md", "contributing.md"), linkingPages);
    }

    @Test
    void everyAnnotationHasAnExample() throws IOException {
        var examples = String.join("", ManualPages.codeBlocks("annotations", "java"));
        var declaration = Pattern.compile("(?m)^public @interface (\\w+)");
        var names = new ArrayList<String>();
        for (var file : filesIn("protocols/src/main/java", ".java")) {
            declaration
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(match -> names.add(match.group(1)));
        }
        assertTrue(names.contains("Proof"));
        names.removeIf(name -> Pattern.compile("@" + name + "\\b").matcher(examples).find());
        assertEquals(List.of(), names);
    }

    @Test
    void examplesOfAnnotationsAreExcerptsOfSamples() throws IOException {
        var unmatched = new ArrayList<>(ManualPages.codeBlocks("annotations", "java"));
        // The samples declare their compatible code in a resource.
        unmatched.removeIf(example -> example.startsWith("@CompatibleCode"));
        // No sample has removed a component.
        unmatched.removeIf(example -> example.startsWith("@RemovedComponents"));
        // A later epoch would keep a sample's servers from running today.
        unmatched.removeIf(example -> example.startsWith("@ClockEpoch"));
        for (var folder : List.of("samples/tutorial", "samples/proofs", "samples/src/main/java")) {
            for (var file : filesIn(folder, ".java")) {
                var source = Files.readString(file).replace("@Override", "");
                unmatched.removeIf(example -> ManualPages.containsExcerpt(source, example));
            }
        }
        assertEquals(List.of(), unmatched);
    }

    private static List<String> commandErrors(String page) {
        var errors = new ArrayList<String>();
        for (var command : COMMAND.matcher(page.replaceAll("\\\\\\R", " ")).results().toList()) {
            var words =
                    ARGUMENT.matcher(command.group(1))
                            .results()
                            .map(word -> word.group().replaceAll("['\"]", ""))
                            .toList();
            if (words.isEmpty() || WITHOUT_PARSER.contains(words.getFirst())) {
                continue;
            }
            boolean isOnlyNamed = words.size() == 1 && !command.group(2).isEmpty();
            var arguments = isOnlyNamed ? List.of("--help") : Values.tail(words);
            parseError(words.getFirst(), arguments)
                    .ifPresent(error -> errors.add(command.group() + ": " + error));
        }
        return errors;
    }

    private static Optional<String> parseError(String command, List<String> arguments) {
        if (!CommandDispatcher.commandNames().contains(command)) {
            return Optional.of("unknown command");
        }
        var parser = new CommandLine(CommandDispatcher.commandSpecOf(command));
        try {
            return parser.parseArgs(arguments.toArray(String[]::new)).matchedOptions().stream()
                    .filter(ManualRulesTest::hasInvalidChoice)
                    .map(option -> "invalid value for " + option.longestName())
                    .findFirst();
        } catch (CommandLine.ParameterException e) {
            return Optional.of(e.toString());
        }
    }

    private static boolean hasInvalidChoice(OptionSpec option) {
        var choices =
                option.paramLabel().equals("VERDICT")
                        ? Lists.newArrayList(option.completionCandidates())
                        : List.of(option.paramLabel().split("\\|", -1));
        return choices.size() > 1 && !choices.containsAll(option.stringValues());
    }

    private static List<Path> filesIn(String folder, String extension) throws IOException {
        try (var files = Files.walk(Path.of("..", folder))) {
            return files.filter(file -> file.toString().endsWith(extension)).toList();
        }
    }
}
