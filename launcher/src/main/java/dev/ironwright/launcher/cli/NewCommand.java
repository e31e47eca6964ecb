package dev.ironwright.launcher.cli;

import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.report.Version;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.generator.project.NewProject;
import dev.ironwright.protocols.generator.project.ProjectName;
import dev.ironwright.protocols.generator.project.Template;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/// The `new` command, which creates a Maven project with a protocol, a seeded bug and a test.
final class NewCommand implements Command {

    private static final String ADVICE = "Choose another project name. Nothing was written.";

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Writes a Maven project with a small protocol, a seeded bug and a test.",
                        Options.list(
                                Options.choice(
                                        "--template",
                                        Template.labels(),
                                        "messages: hosts that send each other messages;",
                                        "shared: threads that share variables;",
                                        "paxos: agreement by a majority")),
                        List.of("new my-protocol", "new my-counter --template shared"))
                .addPositional(
                        Options.parameter(
                                0,
                                "1",
                                "NAME",
                                "the project's folder, after which the protocol is named"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        var folder = folder(parsedOptions.parameter(0).orElseThrow());
        var template = Template.of(parsedOptions.choice("--template", Template.labels()));
        var project = new NewProject(name(folder), template, Version.NUMBER);
        requireEmptyOrAbsent(folder);
        project.writeTo(folder);
        console.print("Written to " + folder + ":");
        project.texts().keySet().forEach(path -> console.print("  " + path));
        if (project.includesLibraries()) {
            console.print("  maven-repository/ (Ironwright's libraries)");
        }
        console.print("");
        console.print("Next:");
        var source = folder.resolve(project.source()).toString();
        console.print("  " + new CommandLineBuilder("check").parameter(source));
        console.print("  mvn test, in the project's folder and with JDK 25");
        return ExitCode.OK;
    }

    private static Path folder(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw Failure.refused("invalid folder name: " + e.getMessage());
        }
    }

    private static ProjectName name(Path folder) {
        try {
            return ProjectName.of(
                    String.valueOf(folder.toAbsolutePath().normalize().getFileName()));
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private static void requireEmptyOrAbsent(Path folder) throws IOException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw Failure.refused("a file with this name already exists: " + folder, ADVICE);
        }
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                if (files.findAny().isPresent()) {
                    throw Failure.refused("the folder is not empty: " + folder, ADVICE);
                }
            }
        }
    }
}
