package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.mutate.MutationDocument;
import dev.ironwright.invariants.internal.mutate.MutationTesting;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.MutationJson;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.protocols.mutator.Kind;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `mutate` command, which runs mutation testing on a model's claims.
public final class MutateCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Mutation testing: makes small changes to a protocol and"
                                + " reports which claims detect them.",
                        Stream.concat(options().stream(), MutantFiles.options().stream()).toList(),
                        List.of(
                                "mutate lock",
                                "mutate paxos --kind quorum --set lastBallot=2",
                                "mutate MyProtocol.java --budget 2s --format json",
                                "mutate lock --save broken --for students.txt"))
                .addPositional(Options.model());
    }

    private static List<OptionSpec> options() {
        return Options.list(
                Options.set(),
                Options.property(),
                Options.network(),
                Options.deadlock(),
                Options.repeatable(
                        "--kind",
                        String.join("|", Kind.labels()),
                        "tries mutants of this kind only (may be repeated)"),
                Options.value("--limit", "N", "tries the first N mutants only"),
                Options.workers(),
                Options.value(
                        "--budget",
                        "TIME",
                        "time limit per mutant (default: 10s);",
                        "the original model gets ten times as long"),
                Options.value("--max-states", "N", "explores at most N states per mutant"),
                Options.format());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var files = MutantFiles.of(options);
        var request = MutateArguments.of(options);
        var loadedModel = request.choice().load();
        boolean text = options.format() == Format.TEXT;
        if (text) {
            console.print(
                    new HeaderText(console.style())
                            .header(
                                    loadedModel.spec(),
                                    loadedModel.instance(),
                                    request.rerunCommand()));
            loadedModel.loaded().warnings().forEach(each -> console.printErr(each.render()));
            console.print("");
            console.out().flush();
        }
        var testing =
                new MutationTesting(
                        loadedModel.loaded(),
                        loadedModel.instance(),
                        request.plan(),
                        request.kinds(),
                        request.limit());
        var control = new Control();
        var result =
                TerminalRunner.run(
                        console,
                        control,
                        line ->
                                testing.run(
                                        control,
                                        new ProgressText(line),
                                        progress -> line.print(() -> progress),
                                        trial -> {
                                            line.done();
                                            if (text) {
                                                print(trial, console);
                                            }
                                        }));
        var savedMutants =
                control.stopped() || !result.originalPasses()
                        ? Optional.<SavedMutants>empty()
                        : files.save(loadedModel, result.trials());
        if (text) {
            console.print("");
            console.print(
                    new MutationDocument(result, loadedModel.loaded().sources())
                            .full()
                            .withNote(savedMutants.map(SavedMutants::summary)));
        } else {
            console.print(Json.write(json(loadedModel, result, savedMutants)));
        }
        if (!result.originalPasses()) {
            return ExitCode.of(result.original().verdict());
        }
        return control.stopped() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    private static void print(Trial trial, Console console) {
        console.print(new DocumentText(console.style()).lines(MutationDocument.trial(trial)));
        console.out().flush();
    }

    private static Record json(
            LoadedModel loadedModel, MutationReport result, Optional<SavedMutants> savedMutants) {
        if (result.originalPasses()) {
            return MutationJson.of(
                    loadedModel.spec(), result, savedMutants.map(SavedMutants::json));
        }
        var originalReport = result.original();
        return MutationJson.OriginalFails.of(
                loadedModel.spec(),
                originalReport,
                loadedModel.trace(originalReport.verdict()),
                loadedModel.loaded().sources());
    }
}
