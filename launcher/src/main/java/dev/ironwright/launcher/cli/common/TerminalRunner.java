package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.reports.text.LineWrapper;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs an operation in the terminal, with a progress line and cancellation by Ctrl-C.
public final class TerminalRunner {

    private static final ScopedValue<CompletableFuture<?>> OBSOLESCENCE = ScopedValue.newInstance();

    private TerminalRunner() {}

    /// Runs a command whose operations stop, and throw [CancellationException] instead of returning a
    /// partial result, once `obsolescence` completes.
    public static <T, X extends Throwable> T runUntil(
            CompletableFuture<?> obsolescence, ScopedValue.CallableOp<T, X> command) throws X {
        return ScopedValue.where(OBSOLESCENCE, obsolescence).call(command);
    }

    static void throwIfObsolete() {
        if (OBSOLESCENCE.isBound() && OBSOLESCENCE.get().isDone()) {
            throw new CancellationException();
        }
    }

    public static LivenessReport runCheck(ModelCheck modelCheck, Console console) {
        var searchControl = new Control();
        return run(
                console,
                searchControl,
                progressLine -> modelCheck.run(searchControl, new ProgressText(progressLine)));
    }

    /// Returns a listener that prints each suspected stall at once, on any thread.
    public static Consumer<Stall> suspicionPrinter(Instance instance, ProgressLine progressLine) {
        return stall -> {
            var text =
                    StallWriter.observation(instance, stall)
                            + " This is not a verdict, so the search continues."
                            + " Press Ctrl-C to stop it and see the trace.";
            progressLine.printPermanently(LineWrapper.wrap(text, "  "));
        };
    }

    public static <T> T run(
            Console console, Control searchControl, Function<ProgressLine, T> operation) {
        var progressLine = new ProgressLine(console, System::nanoTime);
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        var obsolescence = OBSOLESCENCE.orElse(new CompletableFuture<>());
        var _ = obsolescence.thenRun(searchControl::stop);
        try {
            var result = operation.apply(progressLine);
            throwIfObsolete();
            return result;
        } finally {
            progressLine.erase();
        }
    }
}
