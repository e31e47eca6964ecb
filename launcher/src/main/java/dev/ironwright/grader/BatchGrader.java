package dev.ironwright.grader;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Grades student submissions in parallel, `parallelism` at a time.
public record BatchGrader(Grader grader, int parallelism) {

    /// Grades each submission.
    ///
    /// @param gradeListener receives each grade, in the order of the submissions
    /// @return the grades in the same order; incomplete if the grader was stopped
    /// @throws LabException if the lab is invalid
    public List<Grade> gradeAll(List<Submission> submissions, Consumer<Grade> gradeListener)
            throws IOException {
        var grades = new ArrayList<Grade>();
        try (var executor = Executors.newFixedThreadPool(parallelism)) {
            var pendingGrades = new ArrayList<Future<Grade>>();
            submissions.forEach(gradingJob ->
                    pendingGrades.add(executor.submit(() -> grader.grade(gradingJob))));
            try {
                for (var gradingJob : pendingGrades) {
                    var grade = awaitGrade(gradingJob);
                    if (grader.isStopped()) {
                        break;
                    }
                    gradeListener.accept(grade);
                    grades.add(grade);
                }
            } finally {
                executor.shutdownNow();
                if (grades.size() < submissions.size()) {
                    grader.stop();
                }
            }
        }
        return grades;
    }

    private static Grade awaitGrade(Future<Grade> future) throws IOException {
        try {
            return Uninterruptibles.getUninterruptibly(future);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNull(e.getCause());
            Throwables.throwIfInstanceOf(cause, IOException.class);
            Throwables.throwIfUnchecked(cause);
            throw new IllegalStateException(cause);
        }
    }
}
