package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Grades correct and incorrect solutions to a lab in the current process.
record Answers(String name, CourseLab lab, String file, String solution, Plan plan) {

    private static final Path SOLUTIONS = Path.of("src/test/resources/course");

    /// @param maxStates a state limit that exceeds the size of every level
    static Answers to(String name, long maxStates) throws IOException {
        var lab = CourseLab.read(Path.of("../course", name));
        var file = lab.requiredFileNames().getFirst();
        var solution = Files.readString(SOLUTIONS.resolve(name).resolve(file));
        return new Answers(
                name,
                lab,
                file,
                solution,
                Plan.DEFAULT
                        .withMaxStates(maxStates)
                        .withMany(GradingProcessMain.REDUCTION_STATE_THRESHOLD));
    }

    /// Returns the reference solution with one text replaced by another.
    String with(String original, String replacement) {
        assertTrue(solution.contains(original), original);
        return solution.replace(original, replacement);
    }

    List<LevelOutcome> outcomes(String answer) {
        var outcomes = new ArrayList<LevelOutcome>();
        var files = new HashMap<>(Submission.read(SOLUTIONS.resolve(name), lab).textsByFileName());
        files.put(file, answer);
        new SubmissionGrader(lab, new Submission("mine", files, Map.of()), plan)
                .gradeAllLevels(outcomes::add);
        return outcomes;
    }

    /// Returns each level's verdict, such as `holds` or `violated`.
    List<String> verdicts(String answer) {
        return outcomes(answer).stream().map(LevelOutcome::verdict).toList();
    }
}
