package dev.ironwright.launcher.grading;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonParseException;

import dev.ironwright.protocols.internal.JavaCommand;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/// Grades each submission in a separate JVM, which is killed if it exceeds the time limit.
public final class Grader {

    /// The exit code caused by `-XX:+ExitOnOutOfMemoryError`.
    private static final int OUT_OF_MEMORY_EXIT = 3;

    private final Lab lab;
    private final Limits limits;
    private final Sandbox sandbox;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /// The total time, memory in bytes, and search threads allowed for grading one submission.
    public record Limits(Duration time, long memory, int workers) {}

    public Grader(Lab lab, Limits limits, Sandbox sandbox) {
        this.lab = lab;
        this.limits = limits;
        this.sandbox = sandbox;
    }

    /// Kills the running graders and starts no more. Thread-safe.
    public void stop() {
        stopped = true;
        running.forEach(Grader::kill);
    }

    public boolean isStopped() {
        return stopped;
    }

    /// Grades a submission. Thread-safe.
    ///
    /// @throws LabException if the lab is invalid
    public Grade grade(Submission submission) throws IOException {
        long start = System.nanoTime();
        var outcomes = new ArrayList<Outcome>();
        if (stopped) {
            outcomes.add(Outcome.of(Outcome.ENDED, "Grading was cancelled before it started."));
        } else if (submission.files().isEmpty()) {
            outcomes.add(Outcome.incomplete(submission.problems().values()));
        } else {
            outcomes.addAll(gradeInChildProcess(submission));
        }
        for (var outcome : outcomes) {
            if (outcome.verdict().equals(Outcome.LAB)) {
                throw new LabException(outcome.message());
            }
        }
        while (outcomes.size() < lab.levels().size()) {
            var lastOutcome = outcomes.getLast();
            outcomes.add(Outcome.of(lastOutcome.verdict(), lastOutcome.message()));
        }
        var time = Duration.ofNanos(System.nanoTime() - start);
        return new Grade(lab, submission, outcomes, time);
    }

    private List<Outcome> gradeInChildProcess(Submission submission) throws IOException {
        var folder = Files.createTempDirectory("ironwright-grade");
        try {
            var builder =
                    new ProcessBuilder(sandbox.wrap(folder, command(folder)))
                            .directory(folder.toFile());
            var process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            running.add(process);
            try {
                if (stopped) {
                    kill(process);
                }
                return outcomes(process, submission);
            } finally {
                kill(process);
                running.remove(process);
            }
        } finally {
            delete(folder);
        }
    }

    private List<Outcome> outcomes(Process process, Submission submission) throws IOException {
        var results = new FutureTask<>(() -> read(process));
        Thread.ofVirtual().start(results);
        sendRequest(process, submission);
        var timedOut = !endsInTime(process);
        kill(process);
        try {
            var outcomes = new ArrayList<>(Uninterruptibles.getUninterruptibly(results));
            if (outcomes.size() < lab.levels().size()) {
                outcomes.add(
                        Outcome.of(
                                Outcome.ENDED, timedOut ? timeoutMessage() : exitMessage(process)));
            }
            return outcomes;
        } catch (ExecutionException e) {
            throw new IOException("cannot read the results of the grading process", e.getCause());
        }
    }

    private String timeoutMessage() {
        return "The submission exceeded the time limit of %d s (--max-time)."
                .formatted(limits.time().toSeconds());
    }

    private static String exitMessage(Process process) {
        int exit = process.exitValue();
        return exit == OUT_OF_MEMORY_EXIT
                ? "The submission exceeded the memory limit (--memory)."
                : "The grading process exited with status %d before reporting a result."
                        .formatted(exit);
    }

    /// Sends the request to the grading process. Its standard input stays open, so that it can
    /// detect the exit of this process.
    private void sendRequest(Process process, Submission submission) {
        var request =
                new GradingRequest(
                        lab.folder().toString(),
                        submission.nameIn(lab),
                        submission.files(),
                        submission.problems(),
                        limits.workers(),
                        limits.memory());
        try {
            var input = process.outputWriter(StandardCharsets.UTF_8);
            input.write(request.line());
            input.newLine();
            input.flush();
        } catch (IOException _) {
            // The process has already exited, which the caller reports from its exit code.
        }
    }

    private boolean endsInTime(Process process) {
        try {
            Uninterruptibles.getUninterruptibly(process.onExit(), limits.time());
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for the grading process", e);
        }
    }

    private static List<Outcome> read(Process process) {
        var outcomes = new ArrayList<Outcome>();
        try (var results = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = results.readLine(); line != null; line = results.readLine()) {
                outcomes.add(GradingRequest.outcome(line));
            }
        } catch (IOException | JsonParseException _) {
            // The process was killed while writing. Keep the outcomes read so far.
        }
        return outcomes;
    }

    private List<String> command(Path folder) {
        // The ahead-of-time cache halves the start-up time.
        var options = new ArrayList<>(aotCacheOptions());
        options.add("-Xmx" + limits.memory());
        options.add("-XX:+UseSerialGC");
        // The optimizing JIT compiler pays off only after many seconds.
        options.add("-XX:TieredStopAtLevel=1");
        options.add("-XX:+ExitOnOutOfMemoryError");
        // A killed JVM would leave its performance data file behind.
        options.add("-XX:-UsePerfData");
        // JVM warnings must not mix with the results on standard output.
        options.add("-Xlog:disable");
        options.add("-Djava.io.tmpdir=" + folder);
        var classPath = List.of(System.getProperty("java.class.path"));
        return JavaCommand.of(options, classPath, GradedProcess.class.getName(), List.of());
    }

    /// Returns this JVM's ahead-of-time cache options, if any, to pass to a child JVM.
    private static List<String> aotCacheOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option ->
                        option.startsWith("-XX:AOTCache=") || option.startsWith("-XX:AOTMode="))
                .toList();
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private static void delete(Path folder) throws IOException {
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
