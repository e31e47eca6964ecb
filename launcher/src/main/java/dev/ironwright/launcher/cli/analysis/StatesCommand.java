package dev.ironwright.launcher.cli.analysis;

import com.google.common.base.Splitter;

import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachineExtractor;
import dev.ironwright.diagrams.machine.TracePath;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.StateDiagramJson;
import dev.ironwright.launcher.text.StateMachineText;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.ModelErrorText;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `states` command, which derives a host's state diagram from the explored state space.
public final class StatesCommand implements Command {

    private static final String SAVE_AS_OPTION = "--save-as";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Shows a host's reachable states and transitions as a state machine.",
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.valueOption(
                                "--host",
                                "NAME",
                                "a host (server0), all hosts of a role (server), or system",
                                "(default: the first role)"),
                        OptionSpecs.valueOption(
                                "--fields",
                                "NAME,…",
                                "merges states that agree on these fields",
                                "(default: fields that make a small graph)"),
                        OptionSpecs.valueOption(
                                SAVE_AS_OPTION,
                                "FILE",
                                "exports the diagram as an image (.svg, .png,"
                                        + " .pdf), Mermaid (.mmd) or PlantUML (.puml)"),
                        OutputFile.forceOption(),
                        OptionSpecs.workersOption(),
                        OptionSpecs.maxDepthOption(),
                        OptionSpecs.maxStatesOption(),
                        OptionSpecs.maxTimeOption(),
                        OptionSpecs.formatOption()),
                List.of(
                        "states two-phase-commit --host transactionManager",
                        "states raft --fields part --save-as raft.svg",
                        "states lock --host system --save-as lock.svg",
                        "states MyProtocol.java --save-as mine.mmd"),
                OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var diagramFile =
                options.stringValue(SAVE_AS_OPTION)
                        .map(fileName -> diagramOutputFile(fileName, options));
        var searchPlan =
                options.searchOptions()
                        .toPlan()
                        .withDeadlock(false)
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withAllCells();
        var loadedModel = ModelChoice.of(options).load();
        loadedModel.warnOfAmbiguities(console);
        var searchReport =
                TerminalRunner.runCheck(
                                new ModelCheck(
                                        loadedModel.instance(), searchPlan.withKeepGoing(true)),
                                console)
                        .report();
        if (searchReport.verdict() instanceof Verdict.Failed(var error, var _)) {
            var sources = Optional.of(loadedModel.compiledModel().sources());
            console.printErr(new ModelErrorText(sources, console.outStyle()).formatLines(error));
            return ExitCode.STEP_FAILED;
        }
        var stateMachine = selectStateMachine(StateMachineExtractor.of(searchReport), options);
        if (diagramFile.isPresent()) {
            console.printErr(saveDiagram(stateMachine, searchReport, diagramFile.get()));
        }
        if (options.outputFormat() == OutputFormat.JSON) {
            console.print(
                    Json.serialize(
                            StateDiagramJson.of(
                                    loadedModel.modelName(), stateMachine, searchReport)));
        } else {
            console.print(
                    new StateMachineText(console.outStyle()).lines(stateMachine, searchReport));
            diagramFile.ifPresent(file -> console.print("Saved to " + file.path() + "."));
        }
        if (ExitCode.of(searchReport.verdict()) == ExitCode.INTERRUPTED) {
            return ExitCode.INTERRUPTED;
        }
        // The diagram of an incomplete search may lack nodes and edges.
        return searchReport.exploredAll() ? ExitCode.OK : ExitCode.LIMIT;
    }

    private static StateMachine selectStateMachine(
            StateMachineExtractor machines, ParsedOptions options) {
        var hostChoices = machines.subjectNames();
        var selectedHost = options.stringValue("--host").orElse(hostChoices.getFirst());
        if (!hostChoices.contains(selectedHost)
                && selectedHost.equals(StateMachineExtractor.SYSTEM_SUBJECT)) {
            throw CommandFailure.usageError(
                    "the system has too many states for a state diagram; the"
                            + " limit is "
                            + StateMachineExtractor.MAX_SYSTEM_STATES,
                    "Set smaller bounds with --set, or select one host with --host.");
        }
        if (!hostChoices.contains(selectedHost)) {
            throw OptionException.invalidValue(
                    "--host", selectedHost, "one of " + String.join(", ", hostChoices));
        }
        var availableFields = machines.fieldNamesOf(selectedHost);
        var selectedFields =
                options.stringValue("--fields")
                        .map(text ->
                                Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text))
                        .orElseGet(() -> machines.suggestedFields(selectedHost));
        selectedFields.stream()
                .filter(field -> !availableFields.contains(field))
                .findFirst()
                .ifPresent(field -> {
                    throw OptionException.invalidValue(
                            "--fields", field, "one of " + String.join(", ", availableFields));
                });
        return machines.buildMachine(selectedHost, selectedFields);
    }

    /// Writes the state diagram to the file, and returns any warnings to show to the user.
    private static List<String> saveDiagram(
            StateMachine stateMachine, Report searchReport, OutputFile file) throws IOException {
        if (!stateMachine.isReadable()) {
            throw CommandFailure.usageError(
                    "the diagram is too large to draw: %s states and %s transitions"
                            .formatted(stateMachine.nodes().size(), stateMachine.edges().size()),
                    "Choose fewer fields with --fields.");
        }
        var counterexamplePath =
                searchReport
                        .verdict()
                        .counterexample()
                        .map(trace -> TracePath.of(stateMachine, trace))
                        .orElse(TracePath.NONE);
        var format = FileFormats.STATE_MACHINE_FORMATS.findForFile(file.path()).orElseThrow();
        var exportedDiagram =
                format.export(
                        new FileFormats.MachineWithTracePath(stateMachine, counterexamplePath));
        file.write(exportedDiagram.fileContents().getFirst());
        return exportedDiagram.warnings();
    }

    private static OutputFile diagramOutputFile(String fileName, ParsedOptions options) {
        if (FileFormats.STATE_MACHINE_FORMATS.findForFile(Path.of(fileName)).isEmpty()) {
            throw OptionException.invalidValue(
                    SAVE_AS_OPTION,
                    fileName,
                    "a name that ends with one of "
                            + FileFormats.STATE_MACHINE_FORMATS.describeExtensions());
        }
        return OutputFile.of(SAVE_AS_OPTION, fileName, options);
    }
}
