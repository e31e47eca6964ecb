package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.MutationJson;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.mutate.MutationDocument;
import dev.ironwright.operations.mutate.MutationTesting;
import dev.ironwright.protocols.mutator.Kind;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.mutation.MutationReport;
import dev.ironwright.reports.text.DocumentTextRenderer;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `mutate` command, which runs mutation testing on a model's claims.
public final class MutateCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Mutation testing: makes small changes to a protocol and"
                        + " reports which claims detect them.",
                Stream.concat(optionSpecs().stream(), MutantSaveOptions.optionSpecs().stream())
                        .toList(),
                List.of(
                        "mutate lock",
                        "mutate paxos --kind quorum --set lastBallot=2",
                        "mutate MyProtocol.java --budget 2s --format json",
                        "mutate lock --save broken --for students.txt"),
                OptionSpecs.modelParameter());
    }

    private static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.setBoundOption(),
                OptionSpecs.propertyOption(),
                OptionSpecs.networkOption(),
                OptionSpecs.deadlockOption(),
                OptionSpecs.repeatableOption(
                        "--kind",
                        String.join("|", Kind.labels()),
                        "tries mutants of this kind only (may be repeated)"),
                OptionSpecs.countOption(
                        "--limit", Integer.MAX_VALUE, "tries the first N mutants only"),
                OptionSpecs.workersOption(),
                OptionSpecs.timeOption(
                        "--budget",
                        "time limit per mutant (default: none);",
                        "the original model gets ten times as long"),
                OptionSpecs.countOption(
                        "--max-states",
                        Long.MAX_VALUE,
                        "explores at most N states per mutant (default: ten",
                        "times the original's, from 100,000 to 10,000,000)"),
                AcceptedDoubts.option(),
                OptionSpecs.formatOption());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var saveOptions = MutantSaveOptions.of(options);
        var accepted = AcceptedDoubts.of(options);
        var arguments = MutateArguments.of(options);
        var loadedModel = arguments.modelChoice().load();
        loadedModel.warnOfAmbiguities(console);
        boolean isTextFormat = options.outputFormat() == OutputFormat.TEXT;
        if (isTextFormat) {
            printHeader(loadedModel, arguments, console);
        }
        var mutationTesting =
                new MutationTesting(
                        loadedModel.compiledModel(),
                        loadedModel.instance(),
                        arguments.searchPlan(),
                        arguments.mutationKinds(),
                        arguments.maxMutants());
        var searchControl = new Control();
        var mutationReport =
                TerminalRunner.run(
                        console,
                        searchControl,
                        progressLine ->
                                mutationTesting.run(
                                        searchControl,
                                        new ProgressText(progressLine),
                                        progress -> progressLine.print(() -> progress),
                                        trial -> {
                                            progressLine.erase();
                                            if (isTextFormat) {
                                                printTrial(trial, console);
                                            }
                                        }));
        var savedMutants =
                searchControl.stopped() || !mutationReport.originalPasses()
                        ? Optional.<SavedMutants>empty()
                        : saveOptions.saveMutants(loadedModel, mutationReport.trials());
        if (isTextFormat) {
            console.print("");
            console.print(
                    new MutationDocument(mutationReport, loadedModel.compiledModel().sources())
                            .fullReport()
                            .withNote(savedMutants.map(SavedMutants::summary)));
        } else {
            console.print(
                    Json.serialize(
                            toJsonRecord(loadedModel, mutationReport, savedMutants, accepted)));
        }
        if (!mutationReport.originalPasses()) {
            return ExitCode.of(mutationReport.originalReport().verdict());
        }
        return searchControl.stopped()
                ? ExitCode.INTERRUPTED
                : accepted.exitCode(ExitCode.OK, mutationReport.doubts(), console);
    }

    private static void printHeader(LoadedModel model, MutateArguments arguments, Console console) {
        console.print(
                new HeaderText(console.outStyle())
                        .headerLines(
                                model.modelName(), model.instance(), arguments.rerunCommand()));
        model.compiledModel().warnings().forEach(warning -> console.printErr(warning.render()));
        console.print("");
        console.out().flush();
    }

    private static void printTrial(MutantTrial trial, Console console) {
        console.print(
                new DocumentTextRenderer(console.outStyle())
                        .renderLines(MutationDocument.describeTrial(trial)));
        console.out().flush();
    }

    private static Record toJsonRecord(
            LoadedModel loadedModel,
            MutationReport mutationReport,
            Optional<SavedMutants> savedMutants,
            AcceptedDoubts accepted) {
        if (mutationReport.originalPasses()) {
            return MutationJson.of(
                    loadedModel.modelName(),
                    mutationReport,
                    savedMutants.map(SavedMutants::toJson),
                    accepted.kinds());
        }
        var originalReport = mutationReport.originalReport();
        return MutationJson.OriginalModelFailure.of(
                loadedModel.modelName(),
                originalReport,
                loadedModel.counterexampleItf(originalReport.verdict()),
                loadedModel.compiledModel().sources());
    }
}
