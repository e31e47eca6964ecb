package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.CorruptStateDataException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.mutator.MutationException;
import dev.ironwright.prover.ProofRequestException;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.itf.ItfException;
import dev.ironwright.reports.options.OptionException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// An error that ends a command, with its exit code and a message for the user.
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ExitCode exitCode;
    private final transient Detail detail;

    /// The information that an error report shows in addition to the message.
    public sealed interface Detail {}

    /// An error without a source location.
    ///
    /// @param errorKind the value of `error.kind` in JSON output
    /// @param advice a suggested remedy
    public record GeneralError(String errorKind, Optional<String> advice) implements Detail {}

    /// The compiler errors in a model.
    public record CompileErrors(List<Diagnostic> diagnostics) implements Detail {}

    /// The errors in a model that compiles but is invalid, with its sources if they are known.
    public record ModelErrors(List<Mistake> errors, Optional<Sources> sources) implements Detail {}

    private CommandFailure(ExitCode exitCode, String message, Detail detail) {
        super(message);
        this.exitCode = exitCode;
        this.detail = detail;
    }

    private CommandFailure(ExitCode exitCode, String errorKind, String message) {
        this(exitCode, message, new GeneralError(errorKind, Optional.empty()));
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public Detail detail() {
        return detail;
    }

    public static CommandFailure usageError(String message) {
        return usageError(message, Optional.empty());
    }

    public static CommandFailure usageError(String message, String advice) {
        return usageError(message, Optional.of(advice));
    }

    private static CommandFailure usageError(String message, Optional<String> advice) {
        return new CommandFailure(ExitCode.OPTIONS, message, new GeneralError("refused", advice));
    }

    public static CommandFailure interrupted() {
        return new CommandFailure(
                ExitCode.INTERRUPTED, "interrupted", "interrupted before there was a result");
    }

    static CommandFailure timedOut() {
        return new CommandFailure(
                ExitCode.LIMIT,
                "time",
                "the time limit expired before the model was loaded; increase --max-time");
    }

    public static CommandFailure invalidModel(MistakeException exception, Sources sources) {
        return invalidModel(exception, Optional.of(sources));
    }

    private static CommandFailure invalidModel(
            MistakeException exception, Optional<Sources> sources) {
        var errors = Loader.mistakes(exception);
        return new CommandFailure(
                ExitCode.ofLoadError(errors.getFirst().kind()),
                "the model cannot be checked: " + TextFormat.formatCount(errors.size(), "error"),
                new ModelErrors(errors, sources));
    }

    /// Classifies an exception as a usage error, a model error or a system error.
    public static CommandFailure of(Throwable exception) {
        var message = messageOf(exception);
        return switch (exception) {
            case CommandFailure failure -> failure;
            case OptionException optionError -> usageError(message, optionError.remedy());
            case InvalidPathException pathError ->
                    usageError(
                            "invalid path: %s (%s)"
                                    .formatted(pathError.getInput(), pathError.getReason()),
                            "Use only characters that this system allows in file names.");
            case LoadException loadError when !loadError.diagnostics().isEmpty() ->
                    new CommandFailure(
                            ExitCode.MODEL,
                            "the model does not compile: "
                                    + TextFormat.formatCount(
                                            loadError.diagnostics().size(), "error"),
                            new CompileErrors(loadError.diagnostics()));
            case MistakeException modelError -> invalidModel(modelError, Optional.empty());
            case GenerationException _ when exception.getCause() instanceof IOException ->
                    systemError(message, exception);
            case LoadException _,
                    MutationException _,
                    ScenarioSyntaxException _,
                    InductionException _,
                    ProofRequestException _,
                    ItfException _,
                    GenerationException _,
                    CheckpointException _,
                    UndecodableException _ ->
                    usageError(message);
            case CorruptStateDataException _, DiskException _ -> systemError(message, exception);
            case IOException _, UncheckedIOException _ ->
                    systemError("I/O error: " + message, exception);
            case OutOfMemoryError error -> outOfMemory(error, false);
            default ->
                    systemError(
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
    /// @param hasMemoryOption whether the command that failed accepts `--memory`
    public static CommandFailure outOfMemory(OutOfMemoryError error, boolean hasMemoryOption) {
        long maxHeapMib = Runtime.getRuntime().maxMemory() >> 20;
        var remedy =
                hasMemoryOption
                        ? "Increase --memory, or use smaller bounds."
                        : "Set IRONWRIGHT_JAVA_OPTS=-Xmx%sm, or use a smaller input."
                                .formatted(4 * maxHeapMib);
        return systemError("out of memory (heap: %s MiB). %s".formatted(maxHeapMib, remedy), error);
    }

    public static CommandFailure systemError(String message, Throwable cause) {
        var failure = new CommandFailure(ExitCode.SYSTEM, "system", message);
        failure.initCause(cause);
        return failure;
    }

    /// Returns an exception's message, adding the reason where the JDK gives only a file name.
    public static String messageOf(Throwable exception) {
        var message = Optional.ofNullable(exception.getMessage()).orElse("no details available");
        return switch (exception) {
            case UncheckedIOException ioError
                    when ioError.getCause() != null
                            && message.equals(ioError.getCause().toString()) ->
                    messageOf(Objects.requireNonNull(ioError.getCause()));
            case FileSystemException fileError when fileError.getReason() != null -> message;
            case NoSuchFileException _ -> message + ": no such file or folder";
            case AccessDeniedException _ -> message + ": permission denied";
            case FileAlreadyExistsException _ -> message + ": the file already exists";
            case NotDirectoryException _ -> message + ": not a folder";
            default -> message;
        };
    }
}
