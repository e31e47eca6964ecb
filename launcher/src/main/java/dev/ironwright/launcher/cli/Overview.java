package dev.ironwright.launcher.cli;

import static dev.ironwright.invariants.report.text.LineWrapper.padded;

import dev.ironwright.invariants.options.Program;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.protocols.internal.Installation;

import java.util.ArrayList;
import java.util.List;

/// The top-level `--help` text, which lists the commands and exit codes.
final class Overview {

    private Overview() {}

    static List<String> lines(AnsiStyle style) {
        var lines = new ArrayList<String>();
        lines.add(
                "Ironwright is a model checker for distributed protocols written as Java records.");
        lines.add("");
        lines.add(style.strong("./ironwright") + " without arguments opens the window. Commands:");
        lines.add("");
        for (var name : Commands.names()) {
            var summary = Commands.specOf(name).usageMessage().description()[0];
            var head = "  " + style.strong(padded(name, 10)) + "  ";
            lines.addAll(LineWrapper.fold(head, "", List.of(summary)));
        }
        if (Program.isCheckout()) {
            lines.add(
                    checkoutCommandLine(
                            style,
                            "bench",
                            "Runs the benchmarks, including a comparison with SPIN."));
            lines.add(checkoutCommandLine(style, "package", "Builds installable packages."));
        }
        lines.add("");
        lines.add("Run ./ironwright COMMAND --help for a command's options. To get started:");
        lines.add("");
        lines.add("  ./ironwright list");
        lines.add("  ./ironwright check two-phase-commit");
        lines.add("");
        Installation.current()
                .map(Installation::home)
                .ifPresent(home -> {
                    lines.add("Manual: " + home.resolve("docs"));
                    lines.add("Course: " + home.resolve("course"));
                    lines.add("");
                });
        lines.add("Exit codes:");
        lines.add("");
        for (var code : ExitCode.values()) {
            lines.add("  %3d  %s".formatted(code.number(), code.meaning()));
        }
        return lines;
    }

    /// Formats the help line of a command that is available only in a source checkout.
    private static String checkoutCommandLine(AnsiStyle style, String name, String summary) {
        return "  " + style.strong(padded(name, 10)) + "  " + summary;
    }
}
