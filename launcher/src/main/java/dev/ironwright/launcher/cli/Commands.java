package dev.ironwright.launcher.cli;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.invariants.report.Version;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.launcher.cli.analysis.EstimateCommand;
import dev.ironwright.launcher.cli.analysis.InductCommand;
import dev.ironwright.launcher.cli.analysis.InferCommand;
import dev.ironwright.launcher.cli.analysis.MutateCommand;
import dev.ironwright.launcher.cli.analysis.SimulateCommand;
import dev.ironwright.launcher.cli.analysis.StatesCommand;
import dev.ironwright.launcher.cli.check.CheckCommand;
import dev.ironwright.launcher.cli.check.FailureReport;
import dev.ironwright.launcher.cli.check.LivenessCommand;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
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
public final class Commands {

    private static final Map<String, Supplier<Command>> COMMANDS =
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

    private static final List<String> HELP = List.of("--help", "-h", "help");
    private static final List<String> VERSION = List.of("--version", "-V", "version");

    private final Console console;

    public Commands(Console console) {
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
        if (new RawArguments(arguments).format() == Format.TEXT || out.claim()) {
            report(Failure.interrupted(), arguments);
            console.out().flush();
            return true;
        }
        return false;
    }

    private ExitCode runReportingFailures(List<String> arguments) {
        try {
            return dispatch(arguments);
        } catch (IOException | RuntimeException | Error e) {
            return report(e, arguments);
        }
    }

    private ExitCode report(Throwable exception, List<String> arguments) {
        var failure =
                exception instanceof OutOfMemoryError error
                        ? Failure.outOfMemory(error, hasMemoryOption(arguments))
                        : Failure.of(exception);
        var rawArguments = new RawArguments(arguments);
        new FailureReport(failure)
                .report(rawArguments.format(), rawArguments.model(), arguments, console);
        var debug = arguments.contains("--debug") || console.processEnvironment().isDebugEnabled();
        if (failure.exit() == ExitCode.SYSTEM && debug) {
            exception.printStackTrace(console.err());
        }
        return failure.exit();
    }

    private static boolean hasMemoryOption(List<String> arguments) {
        return !arguments.isEmpty()
                && COMMANDS.containsKey(arguments.getFirst())
                && specOf(arguments.getFirst()).findOption("--memory") != null;
    }

    private ExitCode dispatch(List<String> arguments) throws IOException {
        if (arguments.isEmpty()) {
            return WindowCommand.open(List.of(), console); // it opens sooner when nothing is parsed
        }
        var name = arguments.getFirst();
        var commandArguments = arguments.subList(1, arguments.size());
        if (HELP.contains(name) && !commandArguments.isEmpty()) {
            return dispatch(List.of(commandArguments.getFirst(), "--help"));
        }
        if (HELP.contains(name)) {
            console.print(Overview.lines(console.style()));
            return ExitCode.OK;
        }
        if (VERSION.contains(name)) {
            console.print("Ironwright " + Version.text());
            return ExitCode.OK;
        }
        return run(name, commandArguments);
    }

    private ExitCode run(String name, List<String> commandArguments) throws IOException {
        var factory = Optional.ofNullable(COMMANDS.get(name));
        var command = factory.orElseThrow(() -> UsageErrors.unknownCommandError(name)).get();
        var commandLine = new CommandLine(specOf(name, command));
        try {
            var parsed = commandLine.parseArgs(commandArguments.toArray(String[]::new));
            if (parsed.isUsageHelpRequested()) {
                var colours = console.style() == AnsiStyle.ANSI ? Ansi.ON : Ansi.OFF;
                console.print(commandLine.getUsageMessage(colours).lines().toList());
                return ExitCode.OK;
            }
            return command.run(new ParsedOptions(parsed), console);
        } catch (ParameterException e) {
            throw UsageErrors.of(name, e);
        }
    }

    /// Returns the command names in the order of the help text.
    static List<String> names() {
        return List.copyOf(COMMANDS.keySet());
    }

    /// Returns a command's specification, including its name and the common options.
    public static CommandSpec specOf(String name) {
        return specOf(name, Optional.ofNullable(COMMANDS.get(name)).orElseThrow().get());
    }

    private static CommandSpec specOf(String name, Command command) {
        var commandSpec = command.spec().name("ironwright " + name);
        commandSpec.usageMessage().width(100).synopsisHeading("").abbreviateSynopsis(true);
        if (ClassPathOption.COMMANDS.contains(name)) {
            commandSpec.addOption(ClassPathOption.spec());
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
