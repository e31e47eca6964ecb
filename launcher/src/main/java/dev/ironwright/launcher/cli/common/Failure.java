package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DamageException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.itf.ItfException;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.scenario.ScenarioException;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.mutator.MutationException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// An error that ends a command, with its exit code and a message for the user.
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ExitCode exit;
    private final transient Detail detail;

    /// The information that an error report shows in addition to the message.
    public sealed interface Detail {}

    /// An error without a source location.
    ///
    /// @param kind the value of `error.kind` in JSON output
    /// @param advice a suggested remedy
    public record General(String kind, Optional<String> advice) implements Detail {}

    /// The compiler errors in a model.
    public record Uncompiled(List<Diagnostic> diagnostics) implements Detail {}

    /// The errors in a model that compiles but is invalid, with its sources if they are known.
    public record Mistaken(List<Mistake> mistakes, Optional<Sources> sources) implements Detail {}

    private Failure(ExitCode exit, String message, Detail detail) {
        super(message);
        this.exit = exit;
        this.detail = detail;
    }

    private Failure(ExitCode exit, String kind, String message) {
        this(exit, message, new General(kind, Optional.empty()));
    }

    public ExitCode exit() {
        return exit;
    }

    public Detail detail() {
        return detail;
    }

    public static Failure refused(String message) {
        return refused(message, Optional.empty());
    }

    public static Failure refused(String message, String advice) {
        return refused(message, Optional.of(advice));
    }

    private static Failure refused(String message, Optional<String> advice) {
        return new Failure(ExitCode.OPTIONS, message, new General("refused", advice));
    }

    public static Failure interrupted() {
        return new Failure(
                ExitCode.INTERRUPTED, "interrupted", "interrupted before there was a result");
    }

    static Failure timedOut() {
        return new Failure(
                ExitCode.LIMIT,
                "time",
                "the time limit expired before the model was loaded; increase --max-time");
    }

    public static Failure mistaken(MistakeException exception, Sources sources) {
        return mistaken(exception, Optional.of(sources));
    }

    private static Failure mistaken(MistakeException exception, Optional<Sources> sources) {
        var errors = Loader.mistakes(exception);
        return new Failure(
                ExitCode.ofLoadError(errors.getFirst().kind()),
                "the model cannot be checked: " + Words.count(errors.size(), "error"),
                new Mistaken(errors, sources));
    }

    /// Classifies an exception as a usage error, a model error or a system error.
    public static Failure of(Throwable exception) {
        var message = message(exception);
        return switch (exception) {
            case Failure failure -> failure;
            case OptionException option -> refused(message, option.advice());
            case LoadException load when !load.diagnostics().isEmpty() ->
                    new Failure(
                            ExitCode.MODEL,
                            "the model does not compile: "
                                    + Words.count(load.diagnostics().size(), "error"),
                            new Uncompiled(load.diagnostics()));
            case MistakeException mistake -> mistaken(mistake, Optional.empty());
            case GenerationException _ when exception.getCause() instanceof IOException ->
                    system(message, exception);
            case LoadException _,
                    MutationException _,
                    ScenarioException _,
                    InductionException _,
                    ItfException _,
                    GenerationException _,
                    CheckpointException _,
                    UndecodableException _ ->
                    refused(message);
            case DamageException _, DiskException _ -> system(message, exception);
            case IOException _, UncheckedIOException _ ->
                    system("I/O error: " + message, exception);
            case OutOfMemoryError error -> outOfMemory(error, false);
            default ->
                    system(
                            "internal error in Ironwright (%s: %s)."
                                            .formatted(
                                                    exception.getClass().getSimpleName(), message)
                                    + " Please rerun the command with --debug and report the"
                                    + " output.",
                            exception);
        };
    }

    /// Reports an exhausted heap, with a remedy that the failed command supports.
    ///
    /// @param hasOption whether the command that failed accepts `--memory`
    public static Failure outOfMemory(OutOfMemoryError error, boolean hasOption) {
        long heap = Runtime.getRuntime().maxMemory() >> 20;
        var remedy =
                hasOption
                        ? "Increase --memory, or use smaller bounds."
                        : "Set IRONWRIGHT_JAVA_OPTS=-Xmx%dm, or use a smaller input."
                                .formatted(4 * heap);
        return system("out of memory (heap: %d MiB). %s".formatted(heap, remedy), error);
    }

    public static Failure system(String message, Throwable cause) {
        var failure = new Failure(ExitCode.SYSTEM, "system", message);
        failure.initCause(cause);
        return failure;
    }

    /// Returns an exception's message, adding the reason where the JDK gives only a file name.
    public static String message(Throwable exception) {
        var message = Optional.ofNullable(exception.getMessage()).orElse("no details available");
        return switch (exception) {
            case UncheckedIOException io
                    when io.getCause() != null && message.equals(io.getCause().toString()) ->
                    message(Objects.requireNonNull(io.getCause()));
            case FileSystemException file when file.getReason() != null -> message;
            case NoSuchFileException _ -> message + ": no such file or folder";
            case AccessDeniedException _ -> message + ": permission denied";
            case FileAlreadyExistsException _ -> message + ": the file already exists";
            case NotDirectoryException _ -> message + ": not a folder";
            default -> message;
        };
    }
}
