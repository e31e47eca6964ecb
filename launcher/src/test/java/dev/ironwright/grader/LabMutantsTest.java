package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.protocols.mutator.Mutator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Mutation-tests the labs. Each mutant of a reference solution must lose points, unless the lab's
/// `correct-mutants.txt` explains why it is still correct. In the lab on claims, the protocol is
/// mutated instead, and the reference claims must detect each mutant.
@Tag("long")
class LabMutantsTest {

    /// This mutant has infinitely many views, but reaches the state limit before the depth limit.
    private static final String ENDLESS_MUTANT =
            """
            GiveUp.step: drops the guard
            - if (next == bounds.views()) return skip("is in the last view");\
            """;

    @ParameterizedTest
    @FieldSource("dev.ironwright.grader.LabsTest#LABS")
    void gradingCatchesEveryMutantOfALabSolutionExceptThoseKnownToBeCorrect(String name)
            throws IOException {
        var lab = Answers.to(name, LabsTest.MAX_STATES);
        boolean claims = lab.lab().levels().getFirst().task() instanceof StudentTask.ClaimsTask;
        var reference =
                GradedModel.compile(lab.lab(), Map.of(lab.file(), lab.solution())).submittedModel();
        var mutants =
                Mutator.mutants(reference).stream()
                        .filter(mutant -> claims || mutant.place().file().equals(lab.file()))
                        .toList();
        assertFalse(mutants.isEmpty());
        var survivors = new ArrayList<String>();
        for (var mutant : mutants) {
            if (claims ? satisfiesClaims(lab, mutant) : getsFullMarks(lab, mutant)) {
                survivors.add(describe(mutant));
            }
        }
        System.out.printf("%s: %d mutants, %d correct%n", name, mutants.size(), survivors.size());
        assertEquals(String.join("\n\n", recordedSurvivors(name)), String.join("\n\n", survivors));
    }

    /// Grades a mutant of a lab assignment's solution, and returns true if it passes every
    /// model-checking level. Grading stops at the first failed level. A mutant that does not
    /// compile fails the test.
    private static boolean getsFullMarks(Answers lab, Mutant mutant) {
        var source =
                mutant.sources().stream().filter(it -> it.name().equals(lab.file())).findFirst();
        var model = GradedModel.compile(lab.lab(), Map.of(lab.file(), source.orElseThrow().text()));
        var failure =
                lab.lab().levels().stream()
                        .filter(level -> level.task() instanceof StudentTask.ModelTask)
                        .map(level -> model.checkLevel(level, lab.plan()).outcome())
                        .filter(outcome -> !outcome.hasPassed())
                        .findFirst();
        var feedback = failure.map(LevelOutcome::message).orElse("full marks");
        System.out.printf("  %s, %s: %s%n", mutant.place(), mutant.what(), feedback);
        // The depth limit detects endless executions, but any other limit could hide a correct
        // mutant.
        boolean stopped = failure.filter(it -> it.verdict().equals("holds-within")).isPresent();
        assertTrue(
                !stopped
                        || feedback.contains("--max-depth")
                        || describe(mutant).equals(ENDLESS_MUTANT),
                describe(mutant) + "\n" + feedback);
        return failure.isEmpty();
    }

    private static boolean satisfiesClaims(Answers lab, Mutant mutant) {
        var instance = Loader.compile(mutant.sources()).model().within(Map.of(), Optional.empty());
        var report =
                new ModelCheck(instance, lab.plan()).run(new Control(), Progress.Listener.SILENT);
        var verdict = report.report().verdict();
        return verdict instanceof Verdict.Holds || verdict instanceof Verdict.HoldsWithin;
    }

    /// Returns a text that identifies the mutant: its method, its mutation and its first
    /// changed line.
    private static String describe(Mutant mutant) {
        var line = mutant.diff().getFirst().substring(1).strip();
        return "%s: %s\n- %s".formatted(mutant.where(), mutant.what(), line);
    }

    private static List<String> recordedSurvivors(String name) throws IOException {
        var entries = LabsTest.entries(LabsTest.DATA.resolve(name).resolve("correct-mutants.txt"));
        for (var lines : entries) {
            assertTrue(lines.size() > 2, () -> "no reason is given for " + lines);
        }
        return entries.stream().map(lines -> String.join("\n", lines.subList(0, 2))).toList();
    }
}
