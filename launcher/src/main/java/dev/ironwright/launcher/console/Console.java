package dev.ironwright.launcher.console;

import static dev.ironwright.launcher.console.ProcessEnvironment.StandardStream.ERR;
import static dev.ironwright.launcher.console.ProcessEnvironment.StandardStream.OUT;

import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.options.ProgramName;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.ControlCharacters;
import dev.ironwright.reports.text.DocumentTextRenderer;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;

/// A command's streams. Results go to `out`; progress, warnings and logs go to `err`.
public record Console(
        InputStream in, PrintStream out, PrintStream err, ProcessEnvironment processEnvironment) {

    /// Creates a console whose input is empty.
    public Console(PrintStream out, PrintStream err, ProcessEnvironment processEnvironment) {
        this(InputStream.nullInputStream(), out, err, processEnvironment);
    }

    /// Returns the colours for standard output.
    public AnsiStyle outStyle() {
        return processEnvironment.style(OUT);
    }

    /// Returns the colours for standard error.
    public AnsiStyle errStyle() {
        return processEnvironment.style(ERR);
    }

    /// Returns a console that prints results to `err`, leaving standard output free for data.
    public Console redirectedToErr() {
        return new Console(in, err, err, processEnvironment);
    }

    /// Prints a line of the result.
    public void print(String line) {
        out.println(
                ControlCharacters.escapeInText(
                        ProgramName.substituteCommandName(line), outStyle()));
    }

    /// Prints lines of the result.
    public void print(List<String> lines) {
        lines.forEach(this::print);
    }

    /// Prints a report to standard output.
    public void print(ReportDocument document) {
        print(new DocumentTextRenderer(outStyle()).renderLines(document));
    }

    /// Prints a diagnostic line to standard error.
    public void printErr(String line) {
        err.println(
                ControlCharacters.escapeInText(
                        ProgramName.substituteCommandName(line), errStyle()));
    }

    /// Prints diagnostic lines to standard error.
    public void printErr(List<String> lines) {
        lines.forEach(this::printErr);
    }
}
