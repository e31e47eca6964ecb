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
    private int shown;

    Screen(Console console) {
        this.console = console;
        this.inPlace =
                console.around().watches(ProcessEnvironment.Stream.OUT)
                        && !console.around().isDumb();
    }

    /// Shows these lines instead of those before.
    synchronized void show(List<String> lines) {
        if (!inPlace || shown != lines.size()) {
            console.say(lines);
            console.out().flush();
            shown = lines.size();
            return;
        }
        // What is being typed stands below, and stays.
        var text = new StringBuilder(SAVE + "\033[" + shown + "F" + WITHOUT_WRAPPING);
        lines.forEach(line -> text.append(line).append(CLEAR_REST).append('\n'));
        console.out().print(text + WITH_WRAPPING + RESTORE);
        console.out().flush();
    }

    /// Says something that stays; what is shown next begins below it.
    synchronized void say(String line) {
        console.say(line);
        shown = 0;
    }

    /// Something else was written, such as a command.
    synchronized void moved() {
        shown = 0;
    }
}
