package dev.ironwright.launcher.grading;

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
record Answers(String name, Lab lab, String file, String solution, Plan plan) {

    private static final Path SOLUTIONS = Path.of("src/test/resources/course");

    /// @param maxStates a state limit that exceeds the size of every level
    static Answers to(String name, long maxStates) throws IOException {
        var lab = Lab.read(Path.of("../course", name));
        var file = lab.files().getFirst();
        var solution = Files.readString(SOLUTIONS.resolve(name).resolve(file));
        return new Answers(
                name,
                lab,
                file,
                solution,
                Plan.DEFAULT.withMaxStates(maxStates).withMany(GradedProcess.MANY));
    }

    /// Returns the reference solution with one text replaced by another.
    String with(String original, String replacement) {
        assertTrue(solution.contains(original), original);
        return solution.replace(original, replacement);
    }

    List<Outcome> outcomes(String answer) {
        var outcomes = new ArrayList<Outcome>();
        var files = new HashMap<>(Submission.read(SOLUTIONS.resolve(name), lab).files());
        files.put(file, answer);
        new SubmissionCheck(lab, new Submission("mine", files, Map.of()), plan).run(outcomes::add);
        return outcomes;
    }

    /// Returns each level's verdict, such as `holds` or `violated`.
    List<String> verdicts(String answer) {
        return outcomes(answer).stream().map(Outcome::verdict).toList();
    }
}
