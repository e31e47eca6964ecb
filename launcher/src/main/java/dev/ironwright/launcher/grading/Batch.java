package dev.ironwright.launcher.grading;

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
public record Batch(Grader grader, int parallelism) {

    /// Grades each submission.
    ///
    /// @param listener receives each grade, in the order of the submissions
    /// @return the grades in the same order; incomplete if the grader was stopped
    /// @throws LabException if the lab is invalid
    public List<Grade> grade(List<Submission> submissions, Consumer<Grade> listener)
            throws IOException {
        var grades = new ArrayList<Grade>();
        try (var threads = Executors.newFixedThreadPool(parallelism)) {
            var pendingGrades = new ArrayList<Future<Grade>>();
            submissions.forEach(
                    each -> pendingGrades.add(threads.submit(() -> grader.grade(each))));
            try {
                for (var each : pendingGrades) {
                    var grade = result(each);
                    if (grader.isStopped()) {
                        break;
                    }
                    listener.accept(grade);
                    grades.add(grade);
                }
            } finally {
                threads.shutdownNow();
                if (grades.size() < submissions.size()) {
                    grader.stop();
                }
            }
        }
        return grades;
    }

    private static Grade result(Future<Grade> future) throws IOException {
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
