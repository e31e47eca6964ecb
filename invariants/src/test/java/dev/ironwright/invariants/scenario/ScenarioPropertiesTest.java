package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.fixtures.Sweeps;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests the scenario parser with seeded random scenarios, damaged ones and extreme ones.
class ScenarioPropertiesTest {

    private static final int SEEDS = 1_000;
    private static final String HEAD = "Title\n\nmodel: lock\n";
    private static final List<String> TOKENS =
            List.of(
                    "[",
                    "]",
                    "{",
                    "}",
                    "(",
                    ")",
                    "\"",
                    "\\",
                    "\\u12",
                    ",",
                    ":",
                    "=",
                    "==",
                    "<-",
                    "->",
                    "=>",
                    " and ",
                    " at ",
                    "\n",
                    "\r",
                    " ",
                    "#",
                    ".",
                    "-",
                    "é",
                    "😀",
                    "99999999999",
                    "sends ",
                    "note:",
                    "set:",
                    "model:",
                    "network:",
                    "check: ",
                    "not enabled ");

    /// Generates scenarios in the form in which they are printed.
    private record Generator(Random random) {

        String oneOf(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        String commaSeparated(Supplier<String> element) {
            return Stream.generate(element)
                    .limit(random.nextInt(1, 4))
                    .collect(Collectors.joining(", "));
        }

        String value(int depth) {
            return switch (random.nextInt(depth == 0 ? 2 : 6)) {
                case 0 -> oneOf("0", "-17", "true", "none", "host1", "RED", "größe", "[]", "{}");
                case 1 ->
                        QuotedText.quote(
                                oneOf("", "a b") + TOKENS.get(random.nextInt(TOKENS.size())));
                case 2 -> "[" + commaSeparated(() -> value(depth - 1)) + "]";
                case 3 -> "{" + commaSeparated(() -> value(depth - 1)) + "}";
                case 4 -> "{" + commaSeparated(() -> value(0) + ": " + value(depth - 1)) + "}";
                default -> "Vote[" + fields(depth - 1) + "]";
            };
        }

        String fields(int depth) {
            return commaSeparated(() -> oneOf("a", "ballot") + "=" + value(depth));
        }

        String condition() {
            return oneOf("host0.log", "host1.log[2].value")
                    + oneOf(" == ", " != ", " <= ", " > ", " has ", " has no ")
                    + value(3);
        }

        String step() {
            return "host0: Grant"
                    + oneOf("", "(" + fields(2) + ")")
                    + oneOf("", " <- host1 Vote[" + fields(2) + "]")
                    + oneOf("", " => " + condition(), " => sends host1 Pass and sends 2 in all");
        }

        String line() {
            return oneOf(
                    step(),
                    "check: " + condition() + oneOf("", " and network has no host0 -> host1 Pass"),
                    "check: " + oneOf("enabled " + step(), "stuck", "final", "violates Agreement"),
                    "ask: host0.log" + oneOf("", " == " + value(3)),
                    "lose: host0 -> host1 Pass" + oneOf("", " at 2"),
                    "crash: host2",
                    "note: one" + oneOf("", "\n      two"),
                    "# comment");
        }

        String scenario() {
            return HEAD
                    + oneOf("", "set: hosts=3\n")
                    + oneOf("\n", "network: unordered-duplicating\n\n")
                    + Stream.generate(() -> line() + "\n")
                            .limit(random.nextInt(1, 6))
                            .collect(Collectors.joining());
        }
    }

    @Tag("integration")
    @Test
    void randomScenarioSurvivesParseAndFormat() {
        Sweeps.forEach(
                Sweeps.range(0, SEEDS),
                seed -> {
                    var text = new Generator(new Random(seed)).scenario();
                    var scenario = Scenario.parse("file", text);

                    assertEquals(text, scenario.toText());
                    assertEquals(scenario, Scenario.parse("file", text.replace("\n", " \r\n")));
                });
    }

    @Tag("integration")
    @Test
    void corruptedScenarioEitherParsesOrFailsWithValidLineNumber() {
        long rejected =
                Sweeps.count(
                        Sweeps.range(0, 5 * SEEDS),
                        seed -> {
                            var random = new Random(seed);
                            var damaged = new StringBuilder(new Generator(random).scenario());
                            for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
                                int at = random.nextInt(damaged.length());
                                damaged.replace(
                                        at,
                                        at + random.nextInt(4),
                                        TOKENS.get(random.nextInt(TOKENS.size())));
                            }
                            var text = damaged.toString();
                            try {
                                assertFalse(
                                        Scenario.parse("file", text).modelName().isBlank(), text);
                                return false;
                            } catch (ScenarioSyntaxException e) {
                                assertTrue(
                                        e.lineNumber() >= 1
                                                && e.lineNumber() <= text.lines().count(),
                                        text);
                                return true;
                            }
                        });
        assertTrue(rejected > SEEDS && rejected < 5 * SEEDS, "rejected " + rejected);
    }

    @ParameterizedTest
    @CsvSource({"[, ]", "{, }", "(a=, )", "Vote[a=, ]", "'{1: ', }"})
    void valuesNestedDeeperThanLimitAreRejected(String open, String close) {
        var deepest =
                HEAD + "\ncheck: host0.a == " + open.repeat(255) + 1 + close.repeat(255) + "\n";
        assertEquals(deepest, Scenario.parse("file", deepest).toText());
        for (int depth : List.of(256, 100_000)) {
            var text = HEAD + "check: host0.a == " + open.repeat(depth) + 1 + close.repeat(depth);
            var error =
                    assertThrows(ScenarioSyntaxException.class, () -> Scenario.parse("file", text));
            assertEquals(4, error.lineNumber());
            assertTrue(
                    error.problem().contains("nested deeper than the limit of 255"),
                    error.problem());
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @Timeout(30)
    @ValueSource(strings = {"a", "-a", ".a", "[0]", " and host0.a == 1", "\nnote: a\n", "\n"})
    void veryLongInputParsesWithoutStackOverflowOrTimeout(String repeated) {
        var start = repeated.equals("\n") ? "note: a" : "check: host0.a == a";
        var text = HEAD + start + repeated.repeat(100_000) + (repeated.equals("\n") ? " b" : "");
        assertTrue(Scenario.parse("file", text).toText().length() > 100_000);
    }

    @Test
    void descriptionIsParsedCompletelyWhenTitleIsIndented() {
        assertEquals("Story", Scenario.parse("file", "   Title\nStory\nmodel: lock").description());
    }

    @Test
    void anErrorQuotesOnlyTheStartOfALongLine() {
        var text = HEAD + "host0: Grant " + "?".repeat(100_000);
        var error = assertThrows(ScenarioSyntaxException.class, () -> Scenario.parse("file", text));
        assertTrue(error.getMessage().length() < 500);
    }
}
