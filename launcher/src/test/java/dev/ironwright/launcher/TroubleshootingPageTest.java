package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reproduces the messages of `docs/troubleshooting.md`, by undoing each correction in a model
/// of `docs/language.md`. `LanguageGuideTest` checks the correct models.
class TroubleshootingPageTest {
    @TempDir private Path folder;

    static Stream<Arguments> entries() throws IOException {
        var messages = ManualPages.codeBlocks("troubleshooting", "console");
        var corrections = ManualPages.codeBlocks("troubleshooting", "diff");
        assertEquals(messages.size(), corrections.size());
        return IntStream.range(0, messages.size())
                .mapToObj(i -> Arguments.of(messages.get(i), corrections.get(i)));
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("entries")
    void wrongCodeGivesTheMessage(String session, String correction) throws IOException {
        var commandAndMessage = session.split("\n", 2);
        var arguments = commandAndMessage[0].replace("$ ./ironwright ", "").split(" ", -1);
        var fileName = arguments[1];
        var model = unindentedModel(fileName.replace(".java", ""));
        var rightCode = linesMarked("+ ", correction);
        assertTrue(model.contains(rightCode), rightCode);
        var faultyModel = model.replace(rightCode, linesMarked("- ", correction));
        arguments[1] = Files.writeString(folder.resolve(fileName), faultyModel).toString();

        ManualPages.assertPrints(commandAndMessage[1], Run.of(arguments));
    }

    private static String unindentedModel(String name) throws IOException {
        return ManualPages.codeBlocks("language", "java").stream()
                .filter(block -> block.contains("public class " + name + " "))
                .findFirst()
                .orElseThrow()
                .replaceAll("(?m)^ +", "");
    }

    private static String linesMarked(String mark, String diff) {
        return diff.lines()
                .filter(line -> line.startsWith(mark))
                .map(line -> line.substring(mark.length()))
                .collect(Collectors.joining("\n"));
    }
}
