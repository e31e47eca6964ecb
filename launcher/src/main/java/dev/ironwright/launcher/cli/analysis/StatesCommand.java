package dev.ironwright.launcher.cli.analysis;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.invariants.report.machine.Machines;
import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TracePath;
import dev.ironwright.invariants.report.text.MistakeText;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.StatesJson;
import dev.ironwright.launcher.text.StatesText;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `states` command, which derives a host's state diagram from the explored state space.
public final class StatesCommand implements Command {

    private static final String SAVE_AS = "--save-as";

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Shows a host's reachable states and transitions as a state machine.",
                        Options.list(
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--host",
                                        "NAME",
                                        "a host (server0), all hosts of a role"
                                                + " (server), or system",
                                        "(default: the first role)"),
                                Options.value(
                                        "--fields",
                                        "NAME,…",
                                        "merges states that agree on these fields",
                                        "(default: fields that make a small graph)"),
                                Options.value(
                                        SAVE_AS,
                                        "FILE",
                                        "exports the diagram as an image (.svg, .png,"
                                                + " .pdf), Mermaid (.mmd) or PlantUML (.puml)"),
                                OutputFile.forceOption(),
                                Options.workers(),
                                Options.value("--max-depth", "N", "limits the search depth to N"),
                                Options.value("--max-states", "N", "stops after N distinct states"),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 500ms, 60s, 5m or 1h"),
                                Options.format()),
                        List.of(
                                "states two-phase-commit --host transactionManager",
                                "states raft --fields part --save-as raft.svg",
                                "states lock --host system --save-as lock.svg",
                                "states MyProtocol.java --save-as mine.mmd"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var target = options.text(SAVE_AS).map(name -> target(name, options));
        var plan =
                options.search()
                        .plan()
                        .withDeadlock(false)
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withAllCells();
        var loadedModel = ModelChoice.of(options).load();
        var report =
                TerminalRunner.of(
                                new ModelCheck(loadedModel.instance(), plan.withKeepGoing(true)),
                                console)
                        .report();
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            var sources = Optional.of(loadedModel.loaded().sources());
            console.printErr(new MistakeText(sources, console.style()).lines(error));
            return ExitCode.STEP_FAILED;
        }
        var machine = machine(Machines.of(report), options);
        if (target.isPresent()) {
            console.printErr(save(machine, report, target.get()));
        }
        if (options.format() == Format.JSON) {
            console.print(Json.write(StatesJson.of(loadedModel.spec(), machine, report)));
        } else {
            console.print(new StatesText(console.style()).lines(machine, report));
            target.ifPresent(file -> console.print("Saved to " + file.path() + "."));
        }
        var end = ExitCode.of(report.verdict());
        return end == ExitCode.INTERRUPTED ? end : ExitCode.OK;
    }

    private static StateMachine machine(Machines machines, ParsedOptions options) {
        var subjects = machines.subjects();
        var subject = options.text("--host").orElse(subjects.getFirst());
        if (!subjects.contains(subject) && subject.equals(Machines.SYSTEM)) {
            throw Failure.refused(
                    "the system has too many states for a state diagram; the"
                            + " limit is "
                            + Machines.MOST_OF_SYSTEM,
                    "Set smaller bounds with --set, or select one host with --host.");
        }
        if (!subjects.contains(subject)) {
            throw OptionException.noSuchValue(
                    "--host", subject, "one of " + String.join(", ", subjects));
        }
        var availableFields = machines.fields(subject);
        var fields =
                options.text("--fields")
                        .map(text ->
                                Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text))
                        .orElseGet(() -> machines.suggested(subject));
        fields.stream()
                .filter(field -> !availableFields.contains(field))
                .findFirst()
                .ifPresent(field -> {
                    throw OptionException.noSuchValue(
                            "--fields", field, "one of " + String.join(", ", availableFields));
                });
        return machines.machine(subject, fields);
    }

    /// Writes the state diagram to the file, and returns any warnings to show to the user.
    private static List<String> save(StateMachine machine, Report report, OutputFile file)
            throws IOException {
        if (!machine.isReadable()) {
            throw Failure.refused(
                    "the diagram is too large to draw: %d states and %d transitions"
                            .formatted(machine.nodes().size(), machine.edges().size()),
                    "Choose fewer fields with --fields.");
        }
        var path =
                report.verdict()
                        .counterexample()
                        .map(trace -> TracePath.of(machine, trace))
                        .orElse(TracePath.NONE);
        var format = FileFormats.MACHINE.of(file.path()).orElseThrow();
        var export = format.export(new FileFormats.WalkedMachine(machine, path));
        file.write(export.contents().getFirst());
        return export.warnings();
    }

    private static OutputFile target(String name, ParsedOptions options) {
        if (FileFormats.MACHINE.of(Path.of(name)).isEmpty()) {
            throw OptionException.noSuchValue(
                    SAVE_AS,
                    name,
                    "a name that ends with one of " + FileFormats.MACHINE.allEndings());
        }
        return OutputFile.of(SAVE_AS, name, options);
    }
}
