package dev.ironwright.launcher.cli.course;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.grading.Handout;
import dev.ironwright.launcher.grading.Lab;
import dev.ironwright.launcher.grading.LabArchive;
import dev.ironwright.launcher.grading.LabException;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The `course` command, which copies the included course or packages a lab for students.
public final class CourseCommand implements Command {

    private static final String PACK = "pack";
    private static final String COPY = "copy";
    private static final String TO = "--to";
    private static final String PROGRAM = "--program";

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Copies the included course, or packages a lab for students.",
                        Options.list(
                                Options.value(
                                        TO,
                                        "FILE.zip",
                                        "the output file (default: LAB.zip in the"
                                                + " current folder)"),
                                Options.value(
                                        PROGRAM,
                                        "ARCHIVE",
                                        "bundles Ironwright for offline use: a .tar.gz"
                                                + " or .zip",
                                        "built by ./ironwright package"),
                                OutputFile.forceOption()),
                        List.of(
                                "course copy teaching",
                                "course pack course/lock",
                                "course pack course/lock --to lock.zip --force",
                                "course pack course/lock --program"
                                        + " ironwright-0.1.0-linux-amd64.tar.gz"))
                .addPositional(
                        Options.parameter(
                                0,
                                "1",
                                "copy|pack",
                                "copy: writes the course and the manual to FOLDER;",
                                "pack: archives lab.md, the handout without its solutions,",
                                "and the public levels"))
                .addPositional(
                        Options.parameter(
                                1,
                                "1",
                                "FOLDER",
                                "copy: the destination;",
                                "pack: a lab, with lab.json, lab.md and handout/"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        var action = parsedOptions.parameter(0).orElseThrow();
        return switch (action) {
            case COPY -> copy(parsedOptions, console);
            case PACK -> pack(parsedOptions, console);
            default ->
                    throw Failure.refused(
                            "unknown course subcommand: " + action,
                            "Use ./ironwright course pack LAB, or course copy FOLDER.");
        };
    }

    private static ExitCode copy(ParsedOptions parsedOptions, Console console) throws IOException {
        if (parsedOptions.has(TO)
                || parsedOptions.has(PROGRAM)
                || OutputFile.isForced(parsedOptions)) {
            throw Failure.refused("course copy takes no options", "Specify only the folder.");
        }
        var folder = Path.of(parsedOptions.parameter(1).orElseThrow());
        ShippedCourse.find()
                .orElseThrow(() ->
                        Failure.refused(
                                "this copy of Ironwright does not include the course",
                                "Use a package or a checkout."))
                .copyTo(folder);
        console.print("Copied the course and the manual to " + folder + ".");
        console.print("Start with course/README.md, and run the lessons' commands in that folder.");
        return ExitCode.OK;
    }

    private static ExitCode pack(ParsedOptions parsedOptions, Console console) throws IOException {
        try {
            var lab = Lab.read(ShippedCourse.lab(parsedOptions.parameter(1).orElseThrow()));
            var name = String.valueOf(lab.folder().normalize().getFileName());
            var file = file(parsedOptions, name);
            var program = parsedOptions.text(PROGRAM).map(CourseCommand::archive);
            var handout = Handout.of(lab);
            new LabArchive(name, handout, program).write(file);
            console.print("Wrote %s, which contains:".formatted(file));
            handout.files().keySet().forEach(each -> console.print("  " + name + "/" + each));
            program.ifPresent(
                    _ -> console.print("  %s/ironwright, for offline use".formatted(name)));
            handout.notes().forEach(console::print);
            return ExitCode.OK;
        } catch (LabException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private static Path file(ParsedOptions parsedOptions, String name) {
        var file = Path.of(parsedOptions.text(TO).orElse(name + ".zip"));
        var folder = file.toAbsolutePath().getParent();
        if (!file.toString().endsWith(".zip") || folder == null || !Files.isDirectory(folder)) {
            throw OptionException.noSuchValue(
                    TO, file.toString(), "a .zip file in a folder that exists");
        }
        if (Files.exists(file) && !OutputFile.isForced(parsedOptions)) {
            throw Failure.refused(
                    "the output file for %s already exists: %s".formatted(TO, file),
                    "Choose another file, or replace it with --force.");
        }
        return file;
    }

    private static Path archive(String name) {
        var file = Path.of(name);
        if (!Files.isRegularFile(file) || !name.endsWith(".zip") && !name.endsWith(".tar.gz")) {
            throw OptionException.noSuchValue(
                    PROGRAM, name, "a .tar.gz or .zip built by ./ironwright package");
        }
        return file;
    }
}
