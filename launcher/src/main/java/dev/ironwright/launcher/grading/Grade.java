package dev.ironwright.launcher.grading;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// The grade of a student's submission, with one outcome for each level of the lab.
public record Grade(Lab lab, String submission, List<Outcome> outcomes, Duration time) {

    public Grade {
        outcomes = List.copyOf(outcomes);
    }

    /// The points of a level, from 0.
    public int points(int level) {
        return outcomes.get(level).of(lab.levels().get(level).points());
    }

    /// The points in all.
    public int points() {
        return IntStream.range(0, outcomes.size()).map(this::points).sum();
    }
}
