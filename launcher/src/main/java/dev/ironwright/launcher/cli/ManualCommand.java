package dev.ironwright.launcher.cli;

import dev.ironwright.invariants.report.Version;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The `manual` command, which prints the help of all commands as a man page.
final class ManualCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                "Prints the man page in troff format.",
                List.of(),
                List.of("manual > ~/.local/share/man/man1/ironwright.1"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var page = new ArrayList<String>();
        page.add(".TH IRONWRIGHT 1 \"\" \"Ironwright " + Version.NUMBER + "\"");
        page.add(".SH NAME");
        page.add("ironwright \\- model checker for distributed protocols written as Java records");
        page.add(".SH SYNOPSIS");
        page.add(".B ironwright");
        page.add("[\\fICOMMAND\\fR [\\fIOPTION\\fR]...]");
        page.add(".SH DESCRIPTION");
        page.add("Without a command, Ironwright opens the workbench window.");
        page.add(".SH COMMANDS");
        for (var name : Commands.names()) {
            describe(name, Commands.specOf(name), page);
        }
        page.add(".SH EXIT STATUS");
        for (var code : ExitCode.values()) {
            page.add(".TP");
            page.add(".B " + code.number());
            page.add(escapeTroff(code.meaning()));
        }
        console.print(page);
        return ExitCode.OK;
    }

    private static void describe(String name, CommandSpec spec, List<String> page) {
        page.add(".SS " + name);
        page.add(escapeTroff(String.join(" ", spec.usageMessage().description())));
        for (var parameter : spec.positionalParameters()) {
            page.add(".TP");
            page.add(".I " + escapeTroff(parameter.paramLabel()));
            page.add(escapeTroff(String.join(" ", parameter.description())));
        }
        for (var option : spec.options()) {
            if (!option.hidden()) {
                page.add(".TP");
                page.add(".B " + escapeTroff(names(option)));
                page.add(escapeTroff(String.join(" ", option.description())));
            }
        }
        var examples = Arrays.stream(spec.usageMessage().footer()).filter(it -> it.startsWith(" "));
        page.addAll(List.of(".PP", ".nf"));
        examples.map(ManualCommand::escapeTroff).forEach(page::add);
        page.add(".fi");
    }

    private static String names(OptionSpec option) {
        var names = String.join(", ", option.names());
        return option.arity().max() == 0 ? names : names + " " + option.paramLabel();
    }

    /// Escapes a line for troff.
    private static String escapeTroff(String line) {
        var escaped = line.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
