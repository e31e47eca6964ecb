package dev.ironwright.grader;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/// The entry point of the child JVM that grades one submission. It reads a [GradingRequest],
/// prints one line of JSON per level, and exits if its parent does.
public final class GradingProcessMain {

    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

    /// The number of states above which the search restarts with a reduction. Below it, a restart
    /// costs more than it saves.
    static final long REDUCTION_STATE_THRESHOLD = 2_000_000;

    private GradingProcessMain() {}

    public static void main(String[] args) throws IOException {
        var resultStream = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        // Keep the submission's output out of the results.
        System.setOut(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        var parentInput =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var request = GradingRequest.fromJsonLine(parentInput.readLine());
        Thread.ofPlatform().daemon().name("parent").start(() -> haltWhenParentExits(parentInput));
        var searchPlan =
                Plan.DEFAULT
                        .withWorkers(request.workers())
                        .withStepTime(STEP_TIMEOUT.multipliedBy(request.levelTimeFactor()))
                        .withMany(REDUCTION_STATE_THRESHOLD)
                        .withStorage(Storage.DEFAULT.withMemory(request.memory()));
        var lab = CourseLab.read(Path.of(request.lab())).withTimeFactor(request.levelTimeFactor());
        new SubmissionGrader(lab, request.submission(), searchPlan)
                .gradeAllLevels(
                        outcome -> resultStream.println(GradingRequest.encodeOutcome(outcome)));
        resultStream.flush();
        // A hanging step would otherwise keep the process alive.
        Runtime.getRuntime().halt(0);
    }

    /// Blocks until the parent process exits, and then halts this JVM. The parent sends no
    /// further input, so reading `parentInput` returns only when the pipe closes.
    private static void haltWhenParentExits(BufferedReader parentInput) {
        try {
            var _ = parentInput.read();
        } catch (IOException _) {
            // A read error also means that the parent has exited.
        }
        Runtime.getRuntime().halt(1);
    }
}
