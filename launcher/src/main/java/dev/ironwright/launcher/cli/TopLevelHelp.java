package dev.ironwright.launcher.cli;

import static dev.ironwright.reports.text.LineWrapper.padRight;

import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.protocols.internal.Installation;
import dev.ironwright.reports.options.ProgramName;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LineWrapper;

import java.util.ArrayList;
import java.util.List;

/// The top-level `--help` text, which lists the commands by task, and the exit codes.
final class TopLevelHelp {

    private record CommandGroup(String heading, List<String> commandNames) {}

    private static final List<CommandGroup> COMMAND_GROUPS =
            List.of(
                    group("Check, prove and export a model", "check", "prove", "generate"),
                    group("Open or create a model", "window", "list", "new"),
                    group("Special cases of a check", "simulate", "liveness", "mutate"),
                    group("Manage large searches", "estimate", "resume"),
                    group("Inspect executions", "trace", "scenario", "states", "reduce"),
                    group("Bounded induction, for Java that prove rejects", "induct", "infer"),
                    group("Run and test servers", "run", "cluster", "conform"),
                    group("Teach", "course", "grade"),
                    group("Set up the shell", "completion", "manual"));

    private TopLevelHelp() {}

    private static CommandGroup group(String heading, String... commandNames) {
        return new CommandGroup(heading, List.of(commandNames));
    }

    static List<String> helpLines(AnsiStyle style) {
        var lines = new ArrayList<String>();
        lines.add(
                "Ironwright is a model checker for distributed protocols written as Java records.");
        lines.add("");
        lines.add(style.bold("./ironwright") + " without arguments opens the window.");
        for (var group : COMMAND_GROUPS) {
            lines.add("");
            lines.add(group.heading() + ":");
            group.commandNames().forEach(name -> lines.addAll(commandHelpLines(style, name)));
        }
        if (ProgramName.runsFromCheckout()) {
            lines.add("");
            lines.add("Develop Ironwright:");
            lines.add(
                    checkoutCommandHelpLine(
                            style,
                            "bench",
                            "Runs the benchmarks, including a comparison with SPIN."));
            lines.add(checkoutCommandHelpLine(style, "package", "Builds installable packages."));
        }
        lines.add("");
        lines.add("Run ./ironwright COMMAND --help for a command's options. To get started:");
        lines.add("");
        lines.add("  ./ironwright list");
        lines.add("  ./ironwright check two-phase-commit");
        lines.add("  ./ironwright prove two-phase-commit");
        lines.add("  ./ironwright generate two-phase-commit --out two-phase-commit");
        lines.add("");
        Installation.current()
                .map(Installation::homeFolder)
                .ifPresent(installFolder -> {
                    lines.add("Manual: " + installFolder.resolve("docs"));
                    lines.add("Course: " + installFolder.resolve("course"));
                    lines.add("");
                });
        lines.add("Exit codes:");
        lines.add("");
        for (var exitCode : ExitCode.values()) {
            lines.add("  %3s  %s".formatted(exitCode.number(), exitCode.meaning()));
        }
        return lines;
    }

    private static List<String> commandHelpLines(AnsiStyle style, String commandName) {
        var summary = CommandDispatcher.commandSpecOf(commandName).usageMessage().description()[0];
        var linePrefix = "  " + style.bold(padRight(commandName, 10)) + "  ";
        return LineWrapper.wrap(linePrefix, "", List.of(summary));
    }

    /// Formats the help line of a command that is available only in a source checkout.
    private static String checkoutCommandHelpLine(
            AnsiStyle style, String commandName, String summary) {
        return "  " + style.bold(padRight(commandName, 10)) + "  " + summary;
    }
}
