package dev.ironwright.launcher.cli.analysis;

import com.google.common.base.Stopwatch;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.launcher.cli.check.ModelWatcher;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ProofJson;
import dev.ironwright.operations.prove.ExpectedProofVerdict;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.solver.SessionAnswers;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.DocumentTextRenderer;
import dev.ironwright.reports.text.LineWrapper;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The `prove` command, which proves claims for all values of a model's bounds.
public final class ProveCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Proves safety and liveness for any number of hosts and all values of the bounds.",
                Values.concat(
                        claimOptions(),
                        List.of(
                                OptionSpecs.repeatableOption(
                                        "--keep-maximum",
                                        "NAME",
                                        "assumes the @Range maximum of a bound",
                                        "(may be repeated; default: no maximum is assumed)"),
                                OptionSpecs.repeatableOption(
                                        "--set",
                                        "NAME=VALUE",
                                        "restricts the proof to one value of a bound"),
                                OptionSpecs.networkOption(),
                                OptionSpecs.valueOption(
                                        "--seed",
                                        "N",
                                        "the solver's random seed (default: 0)",
                                        "(N is from 0 to " + Integer.MAX_VALUE + ")"),
                                OptionSpecs.timeOption(
                                        "--max-time", "time limit, such as 60s (default: 10m)"),
                                OptionSpecs.valueOption(
                                        "--emit",
                                        "DIR",
                                        "writes the proof obligations as SMT-LIB files"),
                                OptionSpecs.expectOption(
                                        ExpectedProofVerdict.VERDICT_LABELS,
                                        "violated:NAME and not-inductive:NAME also name the claim"),
                                AcceptedDoubts.option(),
                                OptionSpecs.flagOption(
                                        "--details", "prints the whole report of a large proof"),
                                OptionSpecs.flagOption(
                                        ModelWatcher.OPTION,
                                        "proves again whenever a source is saved"),
                                ProofPageFile.optionSpec(),
                                OutputFile.forceOption(),
                                OptionSpecs.formatOption())),
                List.of(
                        "prove lock",
                        "prove MyProtocol.java --save-lemmas",
                        "prove lock --liveness",
                        "prove lock --infer --property MutualExclusion",
                        "prove paxos-proof --property MajoritiesAgree --emit obligations"),
                OptionSpecs.modelParameter());
    }

    private static List<OptionSpec> claimOptions() {
        return List.of(
                OptionSpecs.repeatableOption(
                        "--property",
                        "NAME",
                        "a claim to prove; the other invariants serve as lemmas",
                        "(may be repeated; default: all safety claims)"),
                OptionSpecs.flagOption("--liveness", "also proves all liveness claims"),
                OptionSpecs.flagOption(
                        LemmaFile.OPTION,
                        "adds the found lemmas to the model's source file;",
                        "with --infer, they replace the saved ones"),
                OptionSpecs.flagOption("--no-lemma-search", "does not search for missing lemmas"),
                OptionSpecs.flagOption(
                        "--infer",
                        "ignores the model's lemmas, and searches for new ones",
                        "(default properties: all invariants)"),
                OptionSpecs.flagOption(
                        "--assume-lemmas",
                        "attempts only the named properties, and assumes the",
                        "other invariants; the result is never a proof"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        if (!options.hasOption(ModelWatcher.OPTION)) {
            return runOnce(options, console);
        }
        var modelChoice = ModelChoice.of(options);
        // No edit of the model can correct an option, so such an error ends the command.
        var _ = parseRequest(options, modelChoice);
        var _ = ProofPageFile.of(options);
        var _ = AcceptedDoubts.of(options);
        var expectedVerdict = options.stringValue("--expect").map(ExpectedProofVerdict::parse);
        if (options.hasOption("--assume-lemmas")
                && !options.hasOption("--property")
                && expectedVerdict.isEmpty()) {
            throw CommandFailure.usageError(Advice.SELECT_CLAIM_TO_WORK_ON.text());
        }
        var answers = new SessionAnswers();
        return new ModelWatcher(ModelWatcher.Activity.PROOF, options, console)
                .repeat(
                        modelChoice,
                        () -> answers.newRun().bindings().call(() -> runOnce(options, console)));
    }

    private static ExitCode runOnce(ParsedOptions options, Console console) throws IOException {
        var pageFile = ProofPageFile.of(options);
        var accepted = AcceptedDoubts.of(options);
        var modelChoice = ModelChoice.of(options).withProperties(List.of());
        var request = parseRequest(options, modelChoice);
        var expectedVerdict = options.stringValue("--expect").map(ExpectedProofVerdict::parse);
        if (expectedVerdict.isPresent()) {
            request = expectedVerdict.get().restrict(request);
        }

        var timeLimit = new TimeLimit(request.timeLimit());
        var model =
                timeLimit.loadWithinLimit(() ->
                        modelChoice.load(
                                LemmaFile.compile(modelChoice, options.hasOption("--infer"))));
        var loadedModel = model.compiledModel();
        var attempt = new ProofAttempt(loadedModel, request.withTimeLimit(timeLimit.timeLeft()));
        rejectInferredLiveness(options, attempt);
        var lemmaFile =
                options.hasOption(LemmaFile.OPTION)
                        ? Optional.of(LemmaFile.of(modelChoice.modelName(), loadedModel))
                        : Optional.<LemmaFile>empty();
        if (options.outputFormat() != OutputFormat.JSON) {
            printHeader(modelChoice, options, console);
        }
        var policy = lemmaPolicy(options, expectedVerdict);
        var document = prove(attempt, policy, console).accepting(accepted.kinds());
        var safetyProof = Optional.<ProofDocument>empty();
        var savingNote = Optional.<String>empty();
        try {
            if (lemmaFile.isPresent()) {
                savingNote = Optional.of(lemmaFile.get().save(document));
            }
            var remainder = request.remainderAfter(document.proofReport());
            if (remainder.isPresent() && passes(document, expectedVerdict)) {
                var next =
                        new ProofAttempt(
                                loadedModel, remainder.get().withTimeLimit(timeLimit.timeLeft()));
                var livenessProof = prove(next, policy, console).accepting(accepted.kinds());
                safetyProof = Optional.of(document);
                document = livenessProof;
                request = remainder.get();
            }
        } finally {
            // If saving fails, the report still has the lemmas.
            printReports(
                    modelChoice, safetyProof, document, savingNote.isPresent(), options, console);
        }
        console.out().flush();
        savingNote.ifPresent(console::printErr);
        if (request.emitDirectory().isPresent()) {
            explainMissingQueries(request.emitDirectory().get(), document, console);
        }
        var exitCode = exitCode(document, expectedVerdict, console);
        if (pageFile.isPresent() && exitCode != ExitCode.INTERRUPTED) {
            pageFile.get().write(model, request, document, console);
        }
        return exitCode;
    }

    private static boolean passes(ProofDocument proved, Optional<ExpectedProofVerdict> expected) {
        return expected.map(it ->
                        it.findMismatch(proved).isEmpty() && it.doubtsLeftIn(proved).isEmpty())
                .orElse(proved.unacceptedDoubts().isEmpty());
    }

    private static void explainMissingQueries(
            Path directory, ProofDocument document, Console console) {
        var report = document.proofReport();
        if (report.statistics().solverCallCount() > 0) {
            return;
        }
        var reason =
                report.outcome() instanceof ProofOutcome.Violated
                        ? "a search found the violation before the solver was called"
                        : "the proof ended without a call of the solver";
        console.printErr(
                LineWrapper.wrap(
                        "No queries were written to %s, because %s.".formatted(directory, reason),
                        "  "));
    }

    private static void rejectInferredLiveness(ParsedOptions options, ProofAttempt attempt) {
        if (options.hasOption("--infer")
                && ProofAttempt.requestsLiveness(attempt.loadedModel(), attempt.request())) {
            throw CommandFailure.usageError(
                    "--infer finds lemmas only for safety claims; omit it to prove liveness");
        }
    }

    private static ProofDocument prove(ProofAttempt attempt, LemmaPolicy policy, Console console) {
        var control = new Control();
        try {
            return TerminalRunner.run(
                    console,
                    control,
                    progressLine -> {
                        var clock = Stopwatch.createStarted();
                        var open = new AtomicReference<>("");
                        return attempt.runAndReport(
                                policy,
                                control,
                                text ->
                                        progressLine.print(() ->
                                                "%s s · %s%s"
                                                        .formatted(
                                                                clock.elapsed().toSeconds(),
                                                                open.get(),
                                                                text)),
                                failure ->
                                        open.set(
                                                "open: "
                                                        + failure.obligation().description()
                                                        + " · "));
                    });
        } catch (MistakeException e) {
            throw CommandFailure.invalidModel(e, attempt.loadedModel().sources());
        }
    }

    private static LemmaPolicy lemmaPolicy(
            ParsedOptions options, Optional<ExpectedProofVerdict> expected) {
        return options.hasOption("--infer")
                ? LemmaPolicy.INFER
                : LemmaPolicy.searchingIf(
                        !options.hasOption("--no-lemma-search")
                                && expected.map(ExpectedProofVerdict::allowsLemmaSearch)
                                        .orElse(true));
    }

    private static ProofRequest parseRequest(ParsedOptions options, ModelChoice modelChoice) {
        for (var disabling : List.of("--assume-lemmas", "--no-lemma-search")) {
            for (var searching : List.of("--infer", LemmaFile.OPTION)) {
                if (options.hasOption(disabling) && options.hasOption(searching)) {
                    throw CommandFailure.usageError(
                            "%s cannot be combined with %s, which needs the search for lemmas"
                                    .formatted(disabling, searching));
                }
            }
        }
        var request =
                ProofRequest.DEFAULT
                        .withLiveness(options.hasOption("--liveness"))
                        .withAssumedLemmas(options.hasOption("--assume-lemmas"))
                        .withProperties(options.allValues("--property"))
                        .withKeptMaximums(options.allValues("--keep-maximum"))
                        .withFixedBounds(modelChoice.boundSettings());
        request = modelChoice.networkOverride().map(request::withNetwork).orElse(request);
        request = options.durationValue("--max-time").map(request::withTimeLimit).orElse(request);
        request =
                options.longValue("--seed")
                        .map(ProveCommand::toSolverSeed)
                        .map(request::withSeed)
                        .orElse(request);
        return options.stringValue("--emit")
                .map(ProveCommand::parseEmitDirectory)
                .map(request::withEmitDirectory)
                .orElse(request);
    }

    private static int toSolverSeed(long seed) {
        if (seed < 0 || seed > Integer.MAX_VALUE) {
            throw OptionException.invalidValue(
                    "--seed", Long.toString(seed), "a number from 0 to " + Integer.MAX_VALUE);
        }
        return (int) seed;
    }

    private static Path parseEmitDirectory(String directoryName) {
        var directory = Path.of(directoryName);
        if (directoryName.isEmpty() || (Files.exists(directory) && !Files.isDirectory(directory))) {
            throw OptionException.invalidValue("--emit", directoryName, "a folder");
        }
        return directory;
    }

    private static void printHeader(
            ModelChoice modelChoice, ParsedOptions options, Console console) {
        var repeatedOptions =
                options.argumentsOf(
                        "--liveness",
                        "--infer",
                        "--assume-lemmas",
                        "--no-lemma-search",
                        "--property",
                        "--keep-maximum",
                        AcceptedDoubts.OPTION,
                        "--network",
                        "--seed",
                        "--max-time");
        var rerunCommand = modelChoice.commandLine("prove").addArguments(repeatedOptions);
        var style = console.outStyle();
        console.print(
                List.of(
                        style.bold(modelChoice.modelName()),
                        "  " + style.dim("rerun: ") + rerunCommand,
                        ""));
        console.out().flush();
    }

    private static void printReports(
            ModelChoice modelChoice,
            Optional<ProofDocument> safetyProof,
            ProofDocument last,
            boolean hasSavedLemmas,
            ParsedOptions options,
            Console console) {
        if (options.outputFormat() == OutputFormat.JSON) {
            console.print(Json.serialize(ProofJson.of(modelChoice.modelName(), last, safetyProof)));
            return;
        }
        boolean hasDetails = options.hasOption("--details");
        if (safetyProof.isPresent()) {
            printReport(
                    new TerminalProofReport(safetyProof.get(), hasSavedLemmas),
                    hasDetails,
                    console);
            console.print(
                    List.of(
                            "",
                            console.outStyle().bold("Separate proof of the liveness claims"),
                            ""));
        }
        printReport(
                new TerminalProofReport(last, hasSavedLemmas && safetyProof.isEmpty()),
                hasDetails,
                console);
    }

    /// Prints the report, on standard error if the proof could not be attempted.
    private static void printReport(
            TerminalProofReport report, boolean hasDetails, Console console) {
        var document = report.document();
        switch (document.proofReport().outcome()) {
            case ProofOutcome.Unsupported _, ProofOutcome.SolverUnavailable _ ->
                    console.printErr(
                            DocumentTextRenderer.UNCOLOURED.renderLines(document.fullReport()));
            default ->
                    new ExplainedReport(console, document.loadedModel())
                            .print(report.build(hasDetails));
        }
    }

    private static ExitCode exitCode(
            ProofDocument document,
            Optional<ExpectedProofVerdict> expectedVerdict,
            Console console) {
        var accepted = new AcceptedDoubts(document.acceptedKinds());
        var exitCode = ExitCode.of(document.proofReport().outcome());
        if (expectedVerdict.isEmpty()
                || exitCode == ExitCode.INTERRUPTED
                || exitCode == ExitCode.SYSTEM) {
            return accepted.exitCode(exitCode, document.doubts(), console);
        }
        var mismatch = expectedVerdict.get().findMismatch(document);
        if (mismatch.isEmpty()) {
            return accepted.exitCode(
                    ExitCode.OK, expectedVerdict.get().doubtsLeftIn(document), console);
        }
        console.printErr(LineWrapper.wrap(mismatch.get(), "  "));
        return ExitCode.UNEXPECTED;
    }
}
