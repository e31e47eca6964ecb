package dev.ironwright.launcher.run;

import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;

import java.util.List;

/// Displays status lines, overwriting the previous ones if the output is a terminal.
final class Screen {

    private static final String SAVE = "\0337";
    private static final String RESTORE = "\0338";
    private static final String CLEAR_REST = "\033[K";
    private static final String WITHOUT_WRAPPING = "\033[?7l";
    private static final String WITH_WRAPPING = "\033[?7h";

    private final Console console;
    private final boolean inPlace;
    private int shownLines;

    Screen(Console console) {
        this.console = console;
        this.inPlace =
                console.processEnvironment().hasTerminal(ProcessEnvironment.Stream.OUT)
                        && !console.processEnvironment().isDumb();
    }

    /// Replaces the previously shown lines.
    synchronized void show(List<String> lines) {
        if (!inPlace || shownLines != lines.size()) {
            console.print(lines);
            console.out().flush();
            shownLines = lines.size();
            return;
        }
        // Restore the cursor afterwards, so that the user's typing below is preserved.
        var text = new StringBuilder(SAVE + "\033[" + shownLines + "F" + WITHOUT_WRAPPING);
        lines.forEach(line -> text.append(line).append(CLEAR_REST).append('\n'));
        console.out().print(text + WITH_WRAPPING + RESTORE);
        console.out().flush();
    }

    /// Prints a permanent line. The next status lines appear below it.
    synchronized void print(String line) {
        console.print(line);
        shownLines = 0;
    }

    /// Notes that other text, such as a typed command, has moved the cursor.
    synchronized void cursorMoved() {
        shownLines = 0;
    }
}
