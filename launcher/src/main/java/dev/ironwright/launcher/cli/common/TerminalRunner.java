package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;

import java.util.function.Function;

/// Runs an operation in the terminal, with a progress line and cancellation by Ctrl-C.
public final class TerminalRunner {

    private TerminalRunner() {}

    public static LivenessReport runCheck(ModelCheck modelCheck, Console console) {
        var searchControl = new Control();
        return run(
                console,
                searchControl,
                progressLine -> modelCheck.run(searchControl, new ProgressText(progressLine)));
    }

    public static <T> T run(
            Console console, Control searchControl, Function<ProgressLine, T> operation) {
        var progressLine = new ProgressLine(console, System::nanoTime);
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        try {
            return operation.apply(progressLine);
        } finally {
            progressLine.erase();
        }
    }
}
