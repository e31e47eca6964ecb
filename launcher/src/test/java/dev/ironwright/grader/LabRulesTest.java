package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.grader.LabsTest.Mistake;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the labs' rule checks against unsafe solutions, and against unusual correct ones.
class LabRulesTest {

    static final List<String> PROTOCOL_LABS =
            LabsTest.LABS.stream().filter(name -> !name.equals("claims")).toList();

    private static List<Mistake> readEdits(String fileName, int maxPerLab) throws IOException {
        var edits = new ArrayList<Mistake>();
        for (var lab : PROTOCOL_LABS) {
            LabsTest.entries(LabsTest.DATA.resolve(lab).resolve(fileName)).stream()
                    .limit(maxPerLab)
                    .forEach(lines -> edits.add(new Mistake(lab, lines)));
        }
        return edits;
    }

    static List<Mistake> unsafeSolutions() throws IOException {
        return readEdits("unsafe-rules.txt", Integer.MAX_VALUE);
    }

    static List<Mistake> firstUnsafeSolutions() throws IOException {
        return readEdits("unsafe-rules.txt", 1);
    }

    static List<Mistake> correctSolutions() throws IOException {
        return readEdits("correct-variants.txt", Integer.MAX_VALUE);
    }

    static List<Mistake> firstCorrectSolutions() throws IOException {
        return readEdits("correct-variants.txt", 1);
    }

    private static Optional<LevelOutcome> findRuleFailure(Answers answers, String solution) {
        var level = answers.lab().levels().getLast();
        var model = GradedModel.compile(answers.lab(), Map.of(answers.file(), solution));
        var ruleNames = ((StudentTask.ModelTask) level.task()).ruleNames();
        return new RuleGrader(answers.lab(), level, ruleNames, model.submittedModel())
                .findFailure();
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("firstUnsafeSolutions")
    void unsafeSolutionFailsARuleCheckWithAConcreteInput(Mistake edit) throws IOException {
        var answers = Answers.to(edit.lab(), LabsTest.MAX_STATES);
        var failure =
                findRuleFailure(answers, edit.applyTo(answers.solution()))
                        .orElseThrow(() -> new AssertionError(edit + ": passes"));
        var feedback = edit + "\n" + String.join("\n", failure.feedbackLines());
        assertEquals("violated", failure.verdict(), feedback);
        assertTrue(failure.message().contains(edit.marked("?").getFirst()), feedback);
        assertTrue(
                failure.detail().stream().anyMatch(line -> line.matches("  (state|returns) .*")),
                feedback);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("unsafeSolutions")
    void everyUnsafeLabSolutionViolatesASingleStepGradingRule(Mistake edit) throws IOException {
        unsafeSolutionFailsARuleCheckWithAConcreteInput(edit);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("firstCorrectSolutions")
    void unusualButCorrectLabSolutionSatisfiesTheSingleStepGradingRules(Mistake edit)
            throws IOException {
        var answers = Answers.to(edit.lab(), LabsTest.MAX_STATES);
        assertEquals(Optional.empty(), findRuleFailure(answers, edit.applyTo(answers.solution())));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("correctSolutions")
    void everyUnusualCorrectSolutionGetsFullMarks(Mistake edit) throws IOException {
        var answers = Answers.to(edit.lab(), LabsTest.MAX_STATES);
        var outcomes = answers.outcomes(edit.applyTo(answers.solution()));
        assertTrue(outcomes.stream().allMatch(LevelOutcome::hasPassed), edit + ": " + outcomes);
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("PROTOCOL_LABS")
    void alternativeLabSolutionSatisfiesTheSingleStepGradingRules(String labName)
            throws IOException {
        var answers = Answers.to(labName, LabsTest.MAX_STATES);
        var solution = Files.readString(LabsTest.DATA.resolve(labName).resolve(answers.file()));
        assertEquals(Optional.empty(), findRuleFailure(answers, solution));
    }
}
