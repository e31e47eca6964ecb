package dev.ironwright.launcher.cli.course;

import dev.ironwright.grader.CourseLab;
import dev.ironwright.grader.Handout;
import dev.ironwright.grader.LabArchive;
import dev.ironwright.grader.LabException;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.reports.options.OptionException;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The `course` command, which copies the included course or packages a lab for students.
public final class CourseCommand implements Command {

    private static final String PACK_SUBCOMMAND = "pack";
    private static final String COPY_SUBCOMMAND = "copy";
    private static final String OUTPUT_OPTION = "--to";
    private static final String PROGRAM_OPTION = "--program";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Copies the included course, or packages a lab for students.",
                OptionSpecs.listOf(
                        OptionSpecs.valueOption(
                                OUTPUT_OPTION,
                                "FILE.zip",
                                "the output file (default: LAB.zip in the current folder)"),
                        OptionSpecs.valueOption(
                                PROGRAM_OPTION,
                                "ARCHIVE",
                                "bundles Ironwright for offline use: a .tar.gz or .zip",
                                "built by ./ironwright package"),
                        OutputFile.forceOption()),
                List.of(
                        "course copy teaching",
                        "course pack course/lock",
                        "course pack course/lock --to lock.zip --force",
                        "course pack course/lock --program ironwright-0.6.0-linux-amd64.tar.gz"),
                OptionSpecs.positionalParameter(
                        0,
                        "1",
                        "copy|pack",
                        "copy: writes the course and the manual to FOLDER;",
                        "pack: archives lab.md, the handout without its solutions,",
                        "and the public levels"),
                OptionSpecs.positionalParameter(
                        1,
                        "1",
                        "FOLDER",
                        "copy: the destination;",
                        "pack: a lab, with lab.json, lab.md and handout/"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        var subcommand = parsedOptions.positionalArgument(0).orElseThrow();
        return switch (subcommand) {
            case COPY_SUBCOMMAND -> copyCourse(parsedOptions, console);
            case PACK_SUBCOMMAND -> packLab(parsedOptions, console);
            default ->
                    throw CommandFailure.usageError(
                            "unknown course subcommand: " + subcommand,
                            "Use ./ironwright course pack LAB, or course copy FOLDER.");
        };
    }

    private static ExitCode copyCourse(ParsedOptions parsedOptions, Console console)
            throws IOException {
        if (parsedOptions.hasOption(OUTPUT_OPTION)
                || parsedOptions.hasOption(PROGRAM_OPTION)
                || OutputFile.isForced(parsedOptions)) {
            throw CommandFailure.usageError(
                    "course copy takes no options", "Specify only the folder.");
        }
        var targetFolder = Path.of(parsedOptions.positionalArgument(1).orElseThrow());
        ShippedCourse.find()
                .orElseThrow(() ->
                        CommandFailure.usageError(
                                "this copy of Ironwright does not include the course",
                                "Use a package or a checkout."))
                .copyTo(targetFolder);
        console.print("Copied the course and the manual to " + targetFolder + ".");
        console.print("Start with course/README.md, and run the lessons' commands in that folder.");
        return ExitCode.OK;
    }

    private static ExitCode packLab(ParsedOptions parsedOptions, Console console)
            throws IOException {
        try {
            var lab =
                    CourseLab.read(
                            ShippedCourse.findLabFolder(
                                    parsedOptions.positionalArgument(1).orElseThrow()));
            var labName = String.valueOf(lab.folder().normalize().getFileName());
            var zipFile = outputZipFile(parsedOptions, labName);
            var programArchive =
                    parsedOptions
                            .stringValue(PROGRAM_OPTION)
                            .map(CourseCommand::requireProgramArchive);
            var handout = Handout.of(lab);
            var platform = new LabArchive(labName, handout, programArchive).write(zipFile);
            console.print("Wrote %s, which contains:".formatted(zipFile));
            handout.contentsByPath()
                    .keySet()
                    .forEach(fileName -> console.print("  " + labName + "/" + fileName));
            if (programArchive.isPresent()) {
                var platformNote = platform.map(it -> " (" + it.label() + ")").orElse("");
                console.print("  " + labName + "/ironwright, for offline use" + platformNote);
            }
            handout.instructorNotes().forEach(console::print);
            return ExitCode.OK;
        } catch (LabException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
    }

    private static Path outputZipFile(ParsedOptions parsedOptions, String labName) {
        var zipFile = Path.of(parsedOptions.stringValue(OUTPUT_OPTION).orElse(labName + ".zip"));
        var folder = zipFile.toAbsolutePath().getParent();
        if (!FileNames.hasExtension(zipFile.toString(), ".zip")
                || folder == null
                || !Files.isDirectory(folder)) {
            throw OptionException.invalidValue(
                    OUTPUT_OPTION, zipFile.toString(), "a .zip file in a folder that exists");
        }
        if (Files.exists(zipFile) && !OutputFile.isForced(parsedOptions)) {
            throw CommandFailure.usageError(
                    "the output file for %s already exists: %s".formatted(OUTPUT_OPTION, zipFile),
                    "Choose another file, or replace it with --force.");
        }
        return zipFile;
    }

    private static Path requireProgramArchive(String fileName) {
        var file = Path.of(fileName);
        if (!Files.isRegularFile(file)
                || !FileNames.hasExtension(fileName, ".zip")
                        && !FileNames.hasExtension(fileName, ".tar.gz")) {
            throw OptionException.invalidValue(
                    PROGRAM_OPTION, fileName, "a .tar.gz or .zip built by ./ironwright package");
        }
        return file;
    }
}
