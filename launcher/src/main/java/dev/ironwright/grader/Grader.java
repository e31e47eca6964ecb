package dev.ironwright.grader;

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
import java.util.function.Consumer;

/// Grades each submission in a separate JVM, which is killed if it exceeds the time limit.
public final class Grader {

    /// The exit code caused by `-XX:+ExitOnOutOfMemoryError`.
    private static final int OUT_OF_MEMORY_EXIT_CODE = 3;

    /// The factor by which the second attempt multiplies all time limits.
    private static final int RETRY_TIME_FACTOR = 4;

    private final CourseLab lab;
    private final ResourceLimits firstLimits;
    private final Sandbox sandbox;
    private final Set<Process> runningProcesses = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopped;

    /// The total time, memory in bytes, and search threads allowed for grading one submission.
    ///
    /// @param levelTimeFactor multiplies the time limits that the lab sets for its levels
    public record ResourceLimits(
            Duration maxTime, long memoryBytes, int workerCount, int levelTimeFactor) {

        /// Multiplies the time limits of the submission and of its levels.
        public ResourceLimits withTimeFactor(int factor) {
            return new ResourceLimits(
                    maxTime.multipliedBy(factor),
                    memoryBytes,
                    workerCount,
                    levelTimeFactor * factor);
        }
    }

    public Grader(CourseLab lab, ResourceLimits limits, Sandbox sandbox) {
        this.lab = lab;
        firstLimits = limits;
        this.sandbox = sandbox;
    }

    /// Kills the running graders and starts no more. Thread-safe.
    public void stop() {
        isStopped = true;
        runningProcesses.forEach(Grader::kill);
    }

    public boolean isStopped() {
        return isStopped;
    }

    /// Grades a submission, with a second attempt if a level runs out of time. Thread-safe.
    ///
    /// @throws LabException if the lab is invalid
    public Grade grade(Submission submission) throws IOException {
        return grade(submission, _ -> {});
    }

    /// Grades a submission, and passes the outcomes so far to a listener after each level.
    public Grade grade(Submission submission, Consumer<List<LevelOutcome>> progressListener)
            throws IOException {
        long startNanos = System.nanoTime();
        var outcomes = attempt(submission, firstLimits, progressListener);
        if (!isStopped && outcomes.stream().anyMatch(LevelOutcome::timedOut)) {
            var longerLimits = firstLimits.withTimeFactor(RETRY_TIME_FACTOR);
            var retried = attempt(submission, longerLimits, progressListener);
            for (int i = 0; i < outcomes.size(); i++) {
                if (retried.get(i).isGraded() || !outcomes.get(i).isGraded()) {
                    outcomes.set(i, retried.get(i));
                }
            }
        }
        var gradingTime = Duration.ofNanos(System.nanoTime() - startNanos);
        return new Grade(lab, submission, outcomes, gradingTime);
    }

    /// Returns an outcome for each level.
    private List<LevelOutcome> attempt(
            Submission submission,
            ResourceLimits limits,
            Consumer<List<LevelOutcome>> progressListener)
            throws IOException {
        var outcomes = new ArrayList<LevelOutcome>();
        if (isStopped) {
            outcomes.add(
                    LevelOutcome.of(
                            LevelOutcome.VERDICT_ABORTED,
                            "Grading was cancelled before it started."));
        } else if (submission.textsByFileName().isEmpty()) {
            outcomes.add(
                    LevelOutcome.incompleteSubmission(submission.problemsByFileName().values()));
        } else {
            outcomes.addAll(gradeInChildProcess(submission, limits, progressListener));
        }
        for (var outcome : outcomes) {
            if (outcome.verdict().equals(LevelOutcome.VERDICT_INVALID_LAB)) {
                throw new LabException(outcome.message());
            }
        }
        while (outcomes.size() < lab.levels().size()) {
            var lastOutcome = outcomes.getLast();
            outcomes.add(
                    LevelOutcome.of(lastOutcome.verdict(), lastOutcome.message())
                            .withCompletion(lastOutcome.completion()));
        }
        return outcomes;
    }

    private List<LevelOutcome> gradeInChildProcess(
            Submission submission,
            ResourceLimits limits,
            Consumer<List<LevelOutcome>> progressListener)
            throws IOException {
        var workFolder = Files.createTempDirectory("ironwright-grade");
        try {
            var builder =
                    new ProcessBuilder(
                                    sandbox.wrapCommand(
                                            workFolder, childJvmCommand(workFolder, limits)))
                            .directory(workFolder.toFile());
            var process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            runningProcesses.add(process);
            try {
                if (isStopped) {
                    kill(process);
                }
                return collectOutcomes(process, submission, limits, progressListener);
            } finally {
                kill(process);
                runningProcesses.remove(process);
            }
        } finally {
            deleteRecursively(workFolder);
        }
    }

    private List<LevelOutcome> collectOutcomes(
            Process process,
            Submission submission,
            ResourceLimits limits,
            Consumer<List<LevelOutcome>> progressListener)
            throws IOException {
        var outcomeReader = new FutureTask<>(() -> readOutcomes(process, progressListener));
        Thread.ofVirtual().start(outcomeReader);
        sendRequest(process, submission, limits);
        var timedOut = !endsInTime(process, limits);
        kill(process);
        try {
            var outcomes = new ArrayList<>(Uninterruptibles.getUninterruptibly(outcomeReader));
            if (outcomes.size() < lab.levels().size()) {
                outcomes.add(
                        LevelOutcome.of(
                                        LevelOutcome.VERDICT_ABORTED,
                                        timedOut ? timeoutMessage(limits) : exitMessage(process))
                                .withCompletion(
                                        timedOut
                                                ? LevelOutcome.Completion.OUT_OF_TIME
                                                : LevelOutcome.Completion.OUT_OF_RESOURCES));
            }
            return outcomes;
        } catch (ExecutionException e) {
            throw new IOException("cannot read the results of the grading process", e.getCause());
        }
    }

    private static String timeoutMessage(ResourceLimits limits) {
        return "The submission exceeded the time limit of %s s (--max-time)."
                .formatted(limits.maxTime().toSeconds());
    }

    private static String exitMessage(Process process) {
        int exitCode = process.exitValue();
        return exitCode == OUT_OF_MEMORY_EXIT_CODE
                ? "The submission exceeded the memory limit (--memory)."
                : "The grading process exited with status %s before reporting a result."
                        .formatted(exitCode);
    }

    /// Sends the submission to the child process that grades it. The child's standard input is
    /// left open, so that the child can detect when this process exits.
    private void sendRequest(Process process, Submission submission, ResourceLimits limits) {
        var request =
                new GradingRequest(
                        lab.folder().toString(),
                        submission.modelOwnerNameIn(lab),
                        submission.textsByFileName(),
                        submission.problemsByFileName(),
                        limits.workerCount(),
                        limits.memoryBytes(),
                        limits.levelTimeFactor());
        try {
            var processInput = process.outputWriter(StandardCharsets.UTF_8);
            processInput.write(request.toJsonLine());
            processInput.newLine();
            processInput.flush();
        } catch (IOException _) {
            // The process has already exited, which the caller reports from its exit code.
        }
    }

    private static boolean endsInTime(Process process, ResourceLimits limits) {
        try {
            Uninterruptibles.getUninterruptibly(process.onExit(), limits.maxTime());
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for the grading process", e);
        }
    }

    private static List<LevelOutcome> readOutcomes(
            Process process, Consumer<List<LevelOutcome>> progressListener) {
        var outcomes = new ArrayList<LevelOutcome>();
        try (var processOutput = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = processOutput.readLine();
                    line != null;
                    line = processOutput.readLine()) {
                outcomes.add(GradingRequest.decodeOutcome(line));
                progressListener.accept(List.copyOf(outcomes));
            }
        } catch (IOException | JsonParseException _) {
            // The process was killed while writing. Keep the outcomes read so far.
        }
        return outcomes;
    }

    private List<String> childJvmCommand(Path workFolder, ResourceLimits limits) {
        // The ahead-of-time cache halves the start-up time.
        var jvmOptions = new ArrayList<>(aotCacheOptions());
        jvmOptions.add("-Xmx" + limits.memoryBytes());
        jvmOptions.add("-XX:+UseSerialGC");
        // The optimizing JIT compiler pays off only after many seconds.
        jvmOptions.add("-XX:TieredStopAtLevel=1");
        jvmOptions.add("-XX:+ExitOnOutOfMemoryError");
        // A killed JVM would leave its performance data file behind.
        jvmOptions.add("-XX:-UsePerfData");
        // JVM warnings must not mix with the results on standard output.
        jvmOptions.add("-Xlog:disable");
        jvmOptions.add("-Djava.io.tmpdir=" + workFolder);
        var classPath = List.of(System.getProperty("java.class.path"));
        return JavaCommand.of(jvmOptions, classPath, GradingProcessMain.class.getName(), List.of());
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

    private static void deleteRecursively(Path workFolder) throws IOException {
        MoreFiles.deleteRecursively(workFolder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
