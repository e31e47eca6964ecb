package dev.ironwright.launcher.cli;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.launcher.cli.analysis.EstimateCommand;
import dev.ironwright.launcher.cli.analysis.InductCommand;
import dev.ironwright.launcher.cli.analysis.InferCommand;
import dev.ironwright.launcher.cli.analysis.MutateCommand;
import dev.ironwright.launcher.cli.analysis.ProveCommand;
import dev.ironwright.launcher.cli.analysis.SimulateCommand;
import dev.ironwright.launcher.cli.analysis.StatesCommand;
import dev.ironwright.launcher.cli.check.CheckCommand;
import dev.ironwright.launcher.cli.check.FailureReport;
import dev.ironwright.launcher.cli.check.LivenessCommand;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.course.CourseCommand;
import dev.ironwright.launcher.cli.course.GradeCommand;
import dev.ironwright.launcher.cli.server.ClusterCommand;
import dev.ironwright.launcher.cli.server.ConformCommand;
import dev.ironwright.launcher.cli.server.GenerateCommand;
import dev.ironwright.launcher.cli.server.RunCommand;
import dev.ironwright.launcher.cli.trace.ReduceCommand;
import dev.ironwright.launcher.cli.trace.ScenarioCommand;
import dev.ironwright.launcher.cli.trace.TraceCommand;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessOutput;
import dev.ironwright.reports.Version;
import dev.ironwright.reports.text.AnsiStyle;

import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Parses a command line, dispatches it to the named command, and reports any failure.
public final class CommandDispatcher {

    private static final Map<String, Supplier<Command>> COMMAND_FACTORIES =
            ImmutableMap.<String, Supplier<Command>>builder()
                    .put("window", WindowCommand::new)
                    .put("list", ListCommand::new)
                    .put("new", NewCommand::new)
                    .put("check", CheckCommand::new)
                    .put("resume", ResumeCommand::new)
                    .put("liveness", LivenessCommand::new)
                    .put("simulate", SimulateCommand::new)
                    .put("estimate", EstimateCommand::new)
                    .put("mutate", MutateCommand::new)
                    .put("induct", InductCommand::new)
                    .put("infer", InferCommand::new)
                    .put("prove", ProveCommand::new)
                    .put("trace", TraceCommand::new)
                    .put("states", StatesCommand::new)
                    .put("reduce", ReduceCommand::new)
                    .put("scenario", ScenarioCommand::new)
                    .put("grade", GradeCommand::new)
                    .put("course", CourseCommand::new)
                    .put("generate", GenerateCommand::new)
                    .put("run", RunCommand::new)
                    .put("cluster", ClusterCommand::new)
                    .put("conform", ConformCommand::new)
                    .put("completion", CompletionCommand::new)
                    .put("manual", ManualCommand::new)
                    .buildOrThrow();

    private static final List<String> HELP_ARGUMENTS = List.of("--help", "-h", "help");
    private static final List<String> VERSION_ARGUMENTS = List.of("--version", "-V", "version");

    private final Console console;

    public CommandDispatcher(Console console) {
        this.console = console;
    }

    /// Runs a command line and returns its exit code.
    public int run(List<String> arguments) {
        var exitCode = runReportingFailures(arguments);
        console.err().flush();
        if (console.out().checkError()) {
            console.printErr(
                    "The output is incomplete, because writing to standard output failed.");
            return ExitCode.SYSTEM.number();
        }
        return exitCode.number();
    }

    /// Reports an interrupt that arrived before the command had a result.
    ///
    /// @return whether the process may exit; false while machine-readable output is being
    /// written
    public boolean reportInterrupt(List<String> arguments, ProcessOutput out) {
        if (new RawArguments(arguments).outputFormat() == OutputFormat.TEXT
                || out.reserveIfUnwritten()) {
            reportFailure(CommandFailure.interrupted(), arguments);
            console.out().flush();
            return true;
        }
        return false;
    }

    private ExitCode runReportingFailures(List<String> arguments) {
        try {
            return dispatch(arguments);
        } catch (IOException | RuntimeException | Error e) {
            return reportFailure(e, arguments);
        }
    }

    private ExitCode reportFailure(Throwable exception, List<String> arguments) {
        var failure =
                exception instanceof OutOfMemoryError error
                        ? CommandFailure.outOfMemory(error, hasMemoryOption(arguments))
                        : CommandFailure.of(exception);
        var rawArguments = new RawArguments(arguments);
        new FailureReport(failure)
                .printInFormat(
                        rawArguments.outputFormat(), rawArguments.modelName(), arguments, console);
        var isDebugEnabled =
                arguments.contains("--debug") || console.processEnvironment().isDebugEnabled();
        if (failure.exitCode() == ExitCode.SYSTEM && isDebugEnabled) {
            exception.printStackTrace(console.err());
        }
        return failure.exitCode();
    }

    private static boolean hasMemoryOption(List<String> arguments) {
        return !arguments.isEmpty()
                && COMMAND_FACTORIES.containsKey(arguments.getFirst())
                && commandSpecOf(arguments.getFirst()).findOption("--memory") != null;
    }

    private ExitCode dispatch(List<String> arguments) throws IOException {
        if (arguments.isEmpty()) {
            return WindowCommand.openWindow(
                    List.of(), console); // it opens sooner when nothing is parsed
        }
        var commandName = arguments.getFirst();
        var commandArguments = arguments.subList(1, arguments.size());
        if (HELP_ARGUMENTS.contains(commandName) && !commandArguments.isEmpty()) {
            return dispatch(List.of(commandArguments.getFirst(), "--help"));
        }
        if (HELP_ARGUMENTS.contains(commandName)) {
            console.print(TopLevelHelp.helpLines(console.outStyle()));
            return ExitCode.OK;
        }
        if (VERSION_ARGUMENTS.contains(commandName)) {
            console.print("Ironwright " + Version.describeWithCommit());
            return ExitCode.OK;
        }
        return runCommand(commandName, commandArguments);
    }

    private ExitCode runCommand(String commandName, List<String> commandArguments)
            throws IOException {
        var commandFactory = Optional.ofNullable(COMMAND_FACTORIES.get(commandName));
        var command =
                commandFactory
                        .orElseThrow(() -> UsageErrors.unknownCommandError(commandName))
                        .get();
        var commandLine = new CommandLine(commandSpecOf(commandName, command));
        try {
            var parseResult = commandLine.parseArgs(commandArguments.toArray(String[]::new));
            if (parseResult.isUsageHelpRequested()) {
                var ansiMode = console.outStyle() == AnsiStyle.ANSI ? Ansi.ON : Ansi.OFF;
                console.print(commandLine.getUsageMessage(ansiMode).lines().toList());
                return ExitCode.OK;
            }
            return command.run(new ParsedOptions(parseResult), console);
        } catch (ParameterException e) {
            throw UsageErrors.fromParseError(commandName, e);
        }
    }

    /// Returns the command names in the order of the help text.
    public static List<String> commandNames() {
        return List.copyOf(COMMAND_FACTORIES.keySet());
    }

    /// Returns a command's specification, including its name and the common options.
    public static CommandSpec commandSpecOf(String commandName) {
        return commandSpecOf(
                commandName,
                Optional.ofNullable(COMMAND_FACTORIES.get(commandName)).orElseThrow().get());
    }

    private static CommandSpec commandSpecOf(String commandName, Command command) {
        var commandSpec = command.commandSpec().name("ironwright " + commandName);
        commandSpec.usageMessage().width(100).synopsisHeading("").abbreviateSynopsis(true);
        var exitCodes = CommandExitCodes.of(commandName);
        if (!exitCodes.isEmpty()) {
            commandSpec
                    .usageMessage()
                    .exitCodeListHeading("%nExit codes (./ironwright --help lists the others):%n")
                    .exitCodeList(exitCodes);
        }
        if (ClassPathOption.SUPPORTING_COMMANDS.contains(commandName)) {
            commandSpec.addOption(ClassPathOption.optionSpec());
        }
        commandSpec.addOption(
                OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .type(boolean.class)
                        .arity("0")
                        .description("shows this help")
                        .build());
        commandSpec.addOption(
                OptionSpec.builder("--debug").hidden(true).type(boolean.class).arity("0").build());
        return commandSpec;
    }
}
