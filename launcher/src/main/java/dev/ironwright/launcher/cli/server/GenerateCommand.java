package dev.ironwright.launcher.cli.server;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.GenerationJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.generate.GenerationResult;
import dev.ironwright.operations.generate.Verification;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.options.OptionException;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The `generate` command, which generates an implementation, proves it and tests it.
public final class GenerateCommand implements Command {

    private static final List<String> REQUIREMENTS =
            List.of("holds", "proved", "proved-assuming-contracts");

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Generates an implementation and proves its hosts equal to the model.",
                optionSpecs(),
                List.of(
                        "generate lock --out lock-service",
                        "generate lock --out lock-service --require proved",
                        "generate MyProtocol.java --out build/mine --max-time 60s --prove",
                        "generate iron-rsl --out rsl --keep --walks 100"),
                OptionSpecs.modelParameter());
    }

    private static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.valueOption(
                        "--out", "DIR", "the output folder; by default MODEL-generated"),
                OptionSpecs.flagOption(
                        "--keep",
                        "keeps manual edits in DIR if they still agree" + " with the model"),
                OutputFile.forceOption(),
                OptionSpecs.valueOption(
                        "--package", "NAME", "the Java package; later exports to DIR keep it"),
                OptionSpecs.valueOption(
                        "--coordinates",
                        "G:A[:V]",
                        "the Maven group, artifact and version; also kept"),
                OptionSpecs.flagOption(
                        "--no-simulation", "skips the simulation of the servers, and its test"),
                OptionSpecs.setBoundOption(),
                OptionSpecs.networkOption(),
                OptionSpecs.deadlockOption(),
                OptionSpecs.choiceOption(
                        "--search",
                        List.of("breadth-first", "symbolic"),
                        "the search that finds the transitions to test"),
                OptionSpecs.workersOption(),
                OptionSpecs.maxDepthOption(),
                OptionSpecs.maxStatesOption(),
                OptionSpecs.maxTimeOption(),
                OptionSpecs.countOption(
                        "--walks",
                        Integer.MAX_VALUE,
                        "also tests N random walks with production parameters"),
                OptionSpecs.flagOption(
                        "--prove",
                        "also attempts to prove the safety claims, as prove does; --set then fixes"
                                + " a bound in the proof too"),
                OptionSpecs.flagOption(
                        "--liveness", "like --prove, and also for the liveness claims"),
                OptionSpecs.flagOption(
                        "--no-lemma-search", "with --prove: does not search for missing lemmas"),
                OptionSpecs.repeatableOption(
                        "--keep-maximum",
                        "NAME",
                        "with --prove: assumes the @Range maximum of a bound"),
                OptionSpecs.optionalChoiceOption(
                        "--require",
                        REQUIREMENTS,
                        "writes nothing and exits with status 19 unless the claims",
                        "hold at the checked bounds, or are proved for the servers"),
                OptionSpecs.flagOption(
                        "--require-code-proof",
                        "the same, unless the hosts and all edits are proved"),
                OptionSpecs.expectOption(
                        ExpectedVerdict.verdictLabels(),
                        "violated:CLAIM exports a seeded bug with status 0"),
                AcceptedDoubts.option(),
                OptionSpecs.formatOption());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var chosenFolder = options.stringValue("--out").map(Path::of);
        var names = exportNames(options);
        var expected = options.stringValue("--expect").map(ExpectedVerdict::of);
        var modelChoice = ModelChoice.of(options);
        var searchPlan = options.searchOptions().toPlan();
        var rerunCommand = rerunCommand(modelChoice, options);
        var loadedModel = modelChoice.load();
        loadedModel.warnOfAmbiguities(console);
        var claimOptions = claimOptions(options, modelChoice, loadedModel.compiledModel());
        expected.ifPresent(it -> it.requireDeclaredProperty(loadedModel.compiledModel().model()));
        var accepted = new AcceptedDoubts(claimOptions.acceptedDoubts());
        boolean isJsonOutput = options.outputFormat() == OutputFormat.JSON;
        if (!isJsonOutput) {
            var headerText = new HeaderText(console.outStyle());
            console.print(
                    headerText.headerLines(
                            loadedModel.modelName(), loadedModel.instance(), rerunCommand));
            console.print("");
        }
        var outputOptions =
                new CodeGeneration.OutputOptions(
                        chosenFolder.orElseGet(() -> defaultFolder(loadedModel.compiledModel())),
                        options.hasOption("--keep"),
                        OutputFile.isForced(options),
                        rerunCommand,
                        names,
                        !options.hasOption("--no-simulation"));
        var generation =
                new CodeGeneration(
                        loadedModel.modelName(),
                        loadedModel.compiledModel(),
                        new ModelCheck(
                                loadedModel.instance(),
                                options.searchOptions()
                                        .applyVariantSearch(
                                                searchPlan, loadedModel.compiledModel().variant())),
                        modelChoice.boundSettings().keySet(),
                        options.positiveInt("--walks"),
                        outputOptions,
                        claimOptions);
        var generationResult = generate(generation, console);
        if (isJsonOutput) {
            console.print(
                    Json.serialize(
                            GenerationJson.of(
                                    loadedModel.modelName(), generationResult, accepted.kinds())));
        } else {
            console.print(generationResult.document());
        }
        return accepted.exitCode(
                exitCode(generationResult, expected, console), generationResult.doubts(), console);
    }

    private static GenerationResult generate(CodeGeneration generation, Console console) {
        var control = new Control();
        return TerminalRunner.run(
                console,
                control,
                line ->
                        generation.run(
                                control, new ProgressText(line), text -> line.print(() -> text)));
    }

    private static ExportNames exportNames(ParsedOptions options) {
        var packageName = options.stringValue("--package");
        if (packageName.isPresent() && !ExportNames.isValidPackage(packageName.get())) {
            throw OptionException.invalidValue(
                    "--package", packageName.get(), ExportNames.VALID_PACKAGES);
        }
        var coordinates = options.stringValue("--coordinates");
        if (coordinates.isPresent() && !ExportNames.areValidCoordinates(coordinates.get())) {
            throw OptionException.invalidValue(
                    "--coordinates", coordinates.get(), ExportNames.VALID_COORDINATES);
        }
        return new ExportNames(packageName, coordinates);
    }

    private static CodeGeneration.ClaimOptions claimOptions(
            ParsedOptions options, ModelChoice modelChoice, Loaded model) {
        var requirement =
                options.hasOption("--require")
                        ? Verification.Requirement.valueOf(
                                options.choiceValue("--require", REQUIREMENTS)
                                        .replace('-', '_')
                                        .toUpperCase(Locale.ROOT))
                        : Verification.Requirement.NONE;
        boolean proves =
                options.hasOption("--prove")
                        || options.hasOption("--liveness")
                        || requirement.needsProof();
        var limitedBounds =
                Values.map(ProofAttempt.boundsWithMaximum(model.model()), BoundsType.Bound::name);
        for (var name : options.allValues("--keep-maximum")) {
            if (!proves || !limitedBounds.contains(name)) {
                throw OptionException.invalidValue(
                        "--keep-maximum",
                        name,
                        "a bound with a @Range maximum, together with --prove");
            }
        }
        var request =
                ProofRequest.DEFAULT
                        .withLiveness(
                                options.hasOption("--liveness")
                                        && !ProofAttempt.livenessClaimNames(
                                                        ProofAttempt.withProofOnlyClaims(model)
                                                                .model())
                                                .isEmpty())
                        .withFixedBounds(modelChoice.boundSettings())
                        .withKeptMaximums(options.allValues("--keep-maximum"));
        request = modelChoice.networkOverride().map(request::withNetwork).orElse(request);
        return new CodeGeneration.ClaimOptions(
                ClaimEvidence.NONE,
                proves ? Optional.of(request) : Optional.empty(),
                LemmaPolicy.searchingIf(!options.hasOption("--no-lemma-search")),
                requirement,
                options.hasOption("--require-code-proof"),
                Sets.union(AcceptedDoubts.of(options).kinds(), requirement.acceptedDoubts()));
    }

    private static ExitCode exitCode(
            GenerationResult result, Optional<ExpectedVerdict> expected, Console console) {
        return switch (result.status()) {
            case UNVERIFIED -> ExitCode.UNEXPECTED;
            case WRITTEN -> exitCodeOfModel(result, expected, console);
            case DIFFERENT -> ExitCode.DIFFERS;
            case CANCELLED -> ExitCode.INTERRUPTED;
            case MODEL_FAILED, SERVERS_FAILED -> ExitCode.STEP_FAILED;
        };
    }

    /// Returns the worse of the statuses of the check and the proof.
    private static ExitCode exitCodeOfModel(
            GenerationResult result, Optional<ExpectedVerdict> expected, Console console) {
        boolean isSettledByProof =
                expected.isEmpty()
                        && !result.hasKnownFailure()
                        && result.verdict() instanceof Verdict.HoldsWithin
                        && result.verification()
                                .filter(it -> it.isProvedBy(result.evidence()))
                                .isPresent();
        var ofCheck =
                isSettledByProof ? ExitCode.OK : ExitCode.of(result.verdict(), expected, console);
        // A violation that the proof has found is the verdict.
        if (result.hasKnownFailure() || (ofCheck != ExitCode.OK && ofCheck != ExitCode.LIMIT)) {
            return ofCheck;
        }
        return result.failedProof().map(ExitCode::of).orElse(ofCheck);
    }

    /// Returns the folder for an export without `--out`. The suffix distinguishes it from the
    /// model's own folder.
    static Path defaultFolder(Loaded model) {
        return Path.of(FileNames.portable(model.name()) + "-generated");
    }

    private static String rerunCommand(ModelChoice modelChoice, ParsedOptions options) {
        return new CommandLineBuilder("generate")
                .addArgument(modelChoice.modelName())
                .addClassPath(modelChoice.classPath())
                .addArguments(
                        options.argumentsOf(
                                "--out", "--package", "--coordinates", "--no-simulation"))
                .addBoundSettings(modelChoice.boundSettings())
                .addArguments(
                        options.argumentsOf(
                                "--network",
                                "--deadlock",
                                "--keep",
                                "--search",
                                "--max-depth",
                                "--max-states",
                                "--max-time",
                                "--walks",
                                "--prove",
                                "--no-lemma-search",
                                "--liveness",
                                "--keep-maximum",
                                "--require",
                                "--require-code-proof",
                                "--expect",
                                AcceptedDoubts.OPTION))
                .toString();
    }
}
