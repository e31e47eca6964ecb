package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import java.util.regex.Pattern;

/// Checks the rules for the manual that `docs/internals/contributing.md` states.
class ManualRulesTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Pattern DESIGN_NOTE_LINK =
            Pattern.compile("]\\((internals/(?!architecture|contributing)[^)]*)\\)");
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
    void usersPagesLinkToNoDesignNote() throws IOException {
        var links = new ArrayList<String>();
        for (var page : filesIn("docs", ".md")) {
            if (page.getParent().equals(DOCS) && !page.endsWith("README.md")) {
                DESIGN_NOTE_LINK
                        .matcher(Files.readString(page))
                        .results()
                        .forEach(link -> links.add(page + ": " + link.group(1)));
            }
        }
        assertEquals(List.of(), links);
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
