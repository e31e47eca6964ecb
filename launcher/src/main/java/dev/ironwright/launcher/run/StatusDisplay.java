package dev.ironwright.launcher.run;

import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;

import java.util.List;

/// Displays status lines, overwriting the previous ones if the output is a terminal.
final class StatusDisplay {

    private static final String SAVE_CURSOR = "\0337";
    private static final String RESTORE_CURSOR = "\0338";
    private static final String CLEAR_TO_LINE_END = "\033[K";
    private static final String DISABLE_LINE_WRAP = "\033[?7l";
    private static final String ENABLE_LINE_WRAP = "\033[?7h";

    private final Console console;
    private final boolean updatesInPlace;
    private int shownLineCount;

    StatusDisplay(Console console) {
        this.console = console;
        this.updatesInPlace =
                console.processEnvironment().hasTerminal(ProcessEnvironment.StandardStream.OUT)
                        && !console.processEnvironment().isDumbTerminal();
    }

    /// Replaces the previously shown lines.
    synchronized void showStatusLines(List<String> lines) {
        if (!updatesInPlace || shownLineCount != lines.size()) {
            console.print(lines);
            console.out().flush();
            shownLineCount = lines.size();
            return;
        }
        // Restore the cursor afterwards, so that the user's typing below is preserved.
        var terminalOutput =
                new StringBuilder(SAVE_CURSOR + "\033[" + shownLineCount + "F" + DISABLE_LINE_WRAP);
        lines.forEach(line -> terminalOutput.append(line).append(CLEAR_TO_LINE_END).append('\n'));
        console.out().print(terminalOutput + ENABLE_LINE_WRAP + RESTORE_CURSOR);
        console.out().flush();
    }

    /// Prints a permanent line. The next status lines appear below it.
    synchronized void printPermanentLine(String line) {
        console.print(line);
        shownLineCount = 0;
    }

    /// Notes that other text, such as a typed command, has moved the cursor.
    synchronized void onCursorMoved() {
        shownLineCount = 0;
    }
}
