package dev.ironwright.launcher.console;

import static dev.ironwright.launcher.console.ProcessEnvironment.Stream.ERR;
import static dev.ironwright.launcher.console.ProcessEnvironment.Stream.OUT;

import dev.ironwright.invariants.options.Program;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.ControlCharacters;
import dev.ironwright.invariants.report.text.DocumentText;

import java.io.PrintStream;
import java.util.List;

/// A command's output streams. Results go to `out`; progress, warnings and logs go to `err`.
public record Console(PrintStream out, PrintStream err, ProcessEnvironment around) {

    /// The colours for standard output.
    public AnsiStyle ink() {
        return around.ink(OUT);
    }

    /// The colours for standard error.
    public AnsiStyle errInk() {
        return around.ink(ERR);
    }

    /// Returns a console that prints results to `err`, leaving standard output free for data.
    public Console aside() {
        return new Console(err, err, around);
    }

    /// Prints a line of the result.
    public void say(String line) {
        out.println(ControlCharacters.text(Program.named(line), ink()));
    }

    /// Prints lines of the result.
    public void say(List<String> lines) {
        lines.forEach(this::say);
    }

    /// Prints a report to standard output.
    public void say(Document document) {
        say(new DocumentText(ink()).lines(document));
    }

    /// Prints a line that is no part of the result.
    public void note(String line) {
        err.println(ControlCharacters.text(Program.named(line), errInk()));
    }

    /// Prints lines that are no part of the result.
    public void note(List<String> lines) {
        lines.forEach(this::note);
    }
}
