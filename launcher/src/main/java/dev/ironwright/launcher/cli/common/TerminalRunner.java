package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;

import java.util.function.Function;

/// Runs an operation in the terminal, with a progress line and cancellation by Ctrl-C.
public final class TerminalRunner {

    private TerminalRunner() {}

    public static LivenessReport of(ModelCheck check, Console console) {
        var control = new Control();
        return run(console, control, line -> check.run(control, new ProgressText(line)));
    }

    public static <T> T run(Console console, Control control, Function<ProgressLine, T> operation) {
        var line = new ProgressLine(console, System::nanoTime);
        Interruption.onFirst(control::stop);
        try {
            return operation.apply(line);
        } finally {
            line.done();
        }
    }
}
