package dev.ironwright.launcher.cli.check;

import com.google.common.base.Stopwatch;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.protocols.loader.ModelFileChanges;

import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Implements `--watch`: repeats a check or a proof in this JVM whenever a file of the model is saved.
public record ModelWatcher(Activity activity, ParsedOptions options, Console console) {
    public static final String OPTION = "--watch";

    private static final long MIN_POLL_MILLIS = 40;
    private static final long MAX_POLL_MILLIS = 500;

    /// What is repeated.
    public enum Activity {
        CHECK("check", "Checking"),
        PROOF("proof", "Proving");

        private final String noun;
        private final String participle;

        Activity(String noun, String participle) {
            this.noun = noun;
            this.participle = participle;
        }
    }

    /// Runs until the user interrupts it, or standard output is closed.
    ///
    /// @param command reads the options each time, which expands wildcards again
    public ExitCode repeat(ModelChoice model, CallableOp<ExitCode, IOException> command) {
        rejectUnsupportedOptions();
        var changes =
                ModelFileChanges.of(model.modelName(), model.classPath())
                        .orElseThrow(() ->
                                CommandFailure.usageError(
                                        "--watch needs a model in files, but %s is built in"
                                                .formatted(model.modelName()),
                                        "Specify a .java file or a folder of sources."));
        while (true) {
            var saved = new CompletableFuture<Boolean>();
            Thread.ofPlatform()
                    .daemon()
                    .name("watching")
                    .start(() -> pollUntilSaved(changes, saved));
            try {
                if (!runOnce(command, saved) || !awaitSave(saved)) {
                    return ExitCode.INTERRUPTED;
                }
            } finally {
                saved.complete(false);
            }
            var notice = "A file of the model has changed. " + activity.participle + " again.";
            console.printErr(List.of("", notice, ""));
        }
    }

    private void rejectUnsupportedOptions() {
        // Saving lemmas would change a file that the user is editing.
        for (var option : List.of("--checkpoint", "--cluster", "--save-lemmas")) {
            if (options.hasOption(option)) {
                throw CommandFailure.usageError(
                        "--watch cannot be combined with " + option,
                        "Omit one of the two options.");
            }
        }
        if (options.outputFormat().isCiReport()) {
            throw CommandFailure.usageError(
                    "--watch does not support the JUnit and SARIF formats",
                    "Use --format text or --format json.");
        }
    }

    private void pollUntilSaved(ModelFileChanges changes, CompletableFuture<Boolean> saved) {
        try {
            var pollTime = Stopwatch.createStarted();
            while (!saved.isDone() && !changes.poll()) {
                // A large project is polled less often, to leave the processor to the search.
                Thread.sleep(
                        Math.clamp(
                                4 * pollTime.elapsed().toMillis(),
                                MIN_POLL_MILLIS,
                                MAX_POLL_MILLIS));
                pollTime.reset().start();
                changes.setClassPath(ClassPathOption.listEntries(options));
            }
            saved.complete(true);
        } catch (InterruptedException | RuntimeException | Error e) {
            saved.completeExceptionally(e);
        }
    }

    /// Prints the result or the error of one run. Returns false if no other should follow.
    private boolean runOnce(
            CallableOp<ExitCode, IOException> command, CompletableFuture<Boolean> saved) {
        InterruptHandler.removeStopAction();
        try {
            if (TerminalRunner.runUntil(saved, command) == ExitCode.INTERRUPTED) {
                return false;
            }
        } catch (CancellationException _) {
            console.printErr("The " + activity.noun + " was cancelled.");
        } catch (IOException
                | RuntimeException
                | LinkageError
                | StackOverflowError
                | AssertionError e) {
            new FailureReport(CommandFailure.of(e))
                    .printInFormat(
                            options.outputFormat(),
                            options.positionalArgument(0),
                            options.originalArguments(),
                            console);
        }
        return !console.out().checkError();
    }

    /// Returns false if the user interrupts first.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    private boolean awaitSave(CompletableFuture<Boolean> saved) {
        var interrupted = new CompletableFuture<Boolean>();
        InterruptHandler.onFirstInterrupt(() -> interrupted.complete(true));
        // Unloads the model's classes and returns the search's memory while the user is editing.
        System.gc();
        if (!saved.isDone() && !interrupted.isDone()) {
            if (isModelCodeRunning()) {
                console.printErr(
                        "Warning: model code that did not return is still running. Restart the"
                                + " command to stop it.");
            }
            console.printErr(List.of("", "Watching for changes. Press Ctrl-C to stop."));
        }
        try {
            CompletableFuture.anyOf(saved, interrupted).get();
            return !interrupted.isDone();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot watch the model's files", e);
        }
    }

    private static boolean isModelCodeRunning() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> "model".equals(frame.getClassLoaderName()));
    }
}
