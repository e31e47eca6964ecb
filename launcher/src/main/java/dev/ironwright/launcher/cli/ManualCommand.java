package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.reports.Version;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The `manual` command, which prints the help of all commands as a man page.
final class ManualCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Prints the man page in troff format.",
                List.of(),
                List.of("manual > ~/.local/share/man/man1/ironwright.1"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var manPageLines = new ArrayList<String>();
        manPageLines.add(".TH IRONWRIGHT 1 \"\" \"Ironwright " + Version.NUMBER + "\"");
        manPageLines.add(".SH NAME");
        manPageLines.add(
                "ironwright \\- model checker for distributed protocols written as Java records");
        manPageLines.add(".SH SYNOPSIS");
        manPageLines.add(".B ironwright");
        manPageLines.add("[\\fICOMMAND\\fR [\\fIOPTION\\fR]...]");
        manPageLines.add(".SH DESCRIPTION");
        manPageLines.add("Without a command, Ironwright opens the workbench window.");
        manPageLines.add(".SH COMMANDS");
        for (var commandName : CommandDispatcher.commandNames()) {
            appendCommandSection(
                    commandName, CommandDispatcher.commandSpecOf(commandName), manPageLines);
        }
        manPageLines.add(".SH EXIT STATUS");
        for (var exitCode : ExitCode.values()) {
            manPageLines.add(".TP");
            manPageLines.add(".B " + exitCode.number());
            manPageLines.add(escapeTroff(exitCode.meaning()));
        }
        console.print(manPageLines);
        return ExitCode.OK;
    }

    private static void appendCommandSection(
            String commandName, CommandSpec commandSpec, List<String> manPageLines) {
        manPageLines.add(".SS " + commandName);
        manPageLines.add(escapeTroff(String.join(" ", commandSpec.usageMessage().description())));
        for (var parameter : commandSpec.positionalParameters()) {
            manPageLines.add(".TP");
            manPageLines.add(".I " + escapeTroff(parameter.paramLabel()));
            manPageLines.add(escapeTroff(String.join(" ", parameter.description())));
        }
        for (var option : commandSpec.options()) {
            if (!option.hidden()) {
                manPageLines.add(".TP");
                manPageLines.add(".B " + escapeTroff(optionSynopsis(option)));
                manPageLines.add(escapeTroff(String.join(" ", option.description())));
            }
        }
        commandSpec
                .usageMessage()
                .exitCodeList()
                .forEach((code, meaning) ->
                        manPageLines.addAll(
                                List.of(".TP", "Exit status " + code, escapeTroff(meaning))));
        var exampleLines =
                Arrays.stream(commandSpec.usageMessage().footer()).filter(it -> it.startsWith(" "));
        manPageLines.addAll(List.of(".PP", ".nf"));
        exampleLines.map(ManualCommand::escapeTroff).forEach(manPageLines::add);
        manPageLines.add(".fi");
    }

    private static String optionSynopsis(OptionSpec option) {
        var optionNames = String.join(", ", option.names());
        return option.arity().max() == 0 ? optionNames : optionNames + " " + option.paramLabel();
    }

    /// Escapes a line for troff.
    private static String escapeTroff(String line) {
        var escapedLine = line.replace("\\", "\\e").replace("-", "\\-");
        return escapedLine.startsWith(".") || escapedLine.startsWith("'")
                ? "\\&" + escapedLine
                : escapedLine;
    }
}
