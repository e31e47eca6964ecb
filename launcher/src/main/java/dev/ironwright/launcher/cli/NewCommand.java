package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.generator.project.NewProject;
import dev.ironwright.protocols.generator.project.ProjectName;
import dev.ironwright.protocols.generator.project.ServiceProject;
import dev.ironwright.protocols.generator.project.Template;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.Version;
import dev.ironwright.reports.options.CommandLineBuilder;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The `new` command, which creates a Maven project with a protocol, a seeded bug and a test.
final class NewCommand implements Command {

    private static final List<String> TEMPLATES =
            Stream.concat(Template.labels().stream(), Stream.of(ServiceProject.TEMPLATE)).toList();

    private static final String NAME_CONFLICT_ADVICE =
            "Choose another project name. Nothing was written.";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Writes a Maven project with a small protocol, a seeded bug and a test.",
                OptionSpecs.listOf(
                        OptionSpecs.choiceOption(
                                "--template",
                                TEMPLATES,
                                "messages: hosts that send each other messages;",
                                "shared: threads that share variables;",
                                "paxos: agreement by a majority;",
                                "driver: handwritten servers, tested against a model;",
                                "service: your state machine, replicated by IronRSL")),
                List.of(
                        "new my-protocol",
                        "new my-counter --template shared",
                        "new my-bank --template service"),
                OptionSpecs.positionalParameter(
                        0, "1", "NAME", "the project's folder, after which the protocol is named"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        var projectFolder = parseProjectFolder(parsedOptions.positionalArgument(0).orElseThrow());
        var label = parsedOptions.choiceValue("--template", TEMPLATES);
        if (label.equals(ServiceProject.TEMPLATE)) {
            return writeService(projectFolder, console);
        }
        var template = Template.of(label);
        var project = new NewProject(projectNameOf(projectFolder), template, Version.NUMBER);
        requireEmptyOrAbsent(projectFolder);
        project.writeTo(projectFolder);
        console.print("Written to " + projectFolder + ":");
        project.texts().keySet().forEach(path -> console.print("  " + path));
        if (project.includesLibraries()) {
            console.print("  maven-repository/ (Ironwright's libraries)");
        }
        console.print("");
        printJdkAdvice(console);
        console.print("Next:");
        var protocolSourcePath = projectFolder.resolve(project.source()).toString();
        console.print("  " + new CommandLineBuilder("check").addArgument(protocolSourcePath));
        printBuildCommands(projectFolder, "test", console);
        return ExitCode.OK;
    }

    private static ExitCode writeService(Path projectFolder, Console console) throws IOException {
        var name = projectNameOf(projectFolder);
        requireEmptyOrAbsent(projectFolder);
        var project = new ServiceProject(name);
        project.writeTo(projectFolder);
        console.print("Written to " + projectFolder + ":");
        project.paths().forEach(path -> console.print("  " + path));
        console.print("  " + ServiceProject.LIBRARY + "/ (the library)");
        console.print("");
        printJdkAdvice(console);
        console.print("Next:");
        printBuildCommands(projectFolder, "package", console);
        console.print("Then start three replicas, as README.md shows.");
        return ExitCode.OK;
    }

    private static void printBuildCommands(Path projectFolder, String goal, Console console) {
        var shell = Shell.current();
        console.print("  " + shell.changeDirectory(projectFolder));
        console.print("  " + shell.localScript("mvnw") + " " + goal);
    }

    private static void printJdkAdvice(Console console) {
        console.print("Maven needs JDK 25. If that is not your default JDK, select it:");
        javaHomeLines(Shell.current(), System.getProperty("java.home")).forEach(console::print);
        console.print("");
    }

    /// Returns the lines that show how to set `JAVA_HOME`. Windows' shells share no syntax for it.
    static List<String> javaHomeLines(Shell shell, String jdkFolder) {
        return switch (shell) {
            case POSIX -> List.of("  export JAVA_HOME=" + shell.quote(jdkFolder));
            case WINDOWS ->
                    List.of(
                            "  in cmd.exe:     set \"JAVA_HOME=" + jdkFolder + "\"",
                            "  in PowerShell:  $env:JAVA_HOME = '"
                                    + jdkFolder.replace("'", "''")
                                    + "'");
        };
    }

    private static Path parseProjectFolder(String folderName) {
        try {
            return Path.of(folderName);
        } catch (InvalidPathException e) {
            throw CommandFailure.usageError("invalid folder name: " + e.getMessage());
        }
    }

    private static ProjectName projectNameOf(Path projectFolder) {
        try {
            return ProjectName.of(
                    String.valueOf(projectFolder.toAbsolutePath().normalize().getFileName()));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
    }

    private static void requireEmptyOrAbsent(Path projectFolder) throws IOException {
        if (Files.exists(projectFolder) && !Files.isDirectory(projectFolder)) {
            throw CommandFailure.usageError(
                    "a file with this name already exists: " + projectFolder, NAME_CONFLICT_ADVICE);
        }
        if (Files.isDirectory(projectFolder)) {
            try (var files = Files.list(projectFolder)) {
                if (files.findAny().isPresent()) {
                    throw CommandFailure.usageError(
                            "the folder is not empty: " + projectFolder, NAME_CONFLICT_ADVICE);
                }
            }
        }
    }
}
