package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.operations.induct.InferenceCheck;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.LineWrapper;

import picocli.CommandLine.Model.OptionSpec;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The parsed arguments of the `induct` and `infer` commands.
///
/// @param rerunCommand a command line that repeats the check
record InductArguments(
        ModelChoice modelChoice,
        List<String> invariantNames,
        List<String> propertyNames,
        InductionLimits limits,
        Plan searchPlan,
        Optional<ExpectedVerdict> expectedVerdict,
        AcceptedDoubts acceptedDoubts,
        boolean isJsonOutput,
        String rerunCommand) {

    static final List<String> VERDICT_NAMES = List.of("inductive", "not-inductive", "unknown");

    /// The value of `induct --expect`: a verdict and, optionally, the invariant expected to
    /// fail.
    record ExpectedVerdict(String verdict, Optional<String> failingInvariant) {

        static ExpectedVerdict parse(String text) {
            var verdictAndInvariant = text.split(":", 2);
            boolean namesInvariant = verdictAndInvariant.length == 2;
            if (!VERDICT_NAMES.contains(verdictAndInvariant[0])
                    || namesInvariant && !verdictAndInvariant[0].equals("not-inductive")) {
                throw OptionException.invalidValue(
                        "--expect",
                        text,
                        String.join(", ", VERDICT_NAMES) + " or not-inductive:NAME");
            }
            return new ExpectedVerdict(
                    verdictAndInvariant[0],
                    namesInvariant ? Optional.of(verdictAndInvariant[1]) : Optional.empty());
        }

        boolean isMetBy(String actualVerdict, Set<String> failedInvariants) {
            return verdict.equals(actualVerdict)
                    && failingInvariant.map(failedInvariants::contains).orElse(true);
        }

        @Override
        public String toString() {
            return verdict + failingInvariant.map(name -> ":" + name).orElse("");
        }
    }

    static InductArguments parse(
            String commandName, ParsedOptions options, List<String> invariantNames) {
        var limits =
                options.durationValue("--max-time")
                        .map(InductionLimits.DEFAULT::withTotalTimeLimit)
                        .orElse(InductionLimits.DEFAULT);
        var searchPlan =
                options.searchOptions()
                        .toPlan()
                        .withMaxStates(
                                options.positiveLong("--max-states")
                                        .orElse(InductionCheck.DEFAULT_MAX_STATES))
                        .withMaxTime(limits.totalTimeLimit());
        var modelChoice =
                new ModelChoice(
                        options.positionalArgument(0).orElseThrow(),
                        options.nameValuePairs("--set"),
                        Map.of(),
                        List.of(),
                        options.networkOverride("--network"),
                        ClassPathOption.parseEntries(options));
        return new InductArguments(
                modelChoice,
                invariantNames,
                options.allValues("--property"),
                limits,
                searchPlan,
                options.stringValue("--expect").map(ExpectedVerdict::parse),
                AcceptedDoubts.of(options),
                options.outputFormat() == OutputFormat.JSON,
                rerunCommand(commandName, modelChoice, options, invariantNames));
    }

    InductionCheck createInductionCheck(Instance instance, Duration timeLeft) {
        var model = instance.model();
        requireClaimsExist(model, invariantNames);
        requireClaimsExist(model, propertyNames);
        return new InductionCheck(
                instance,
                invariantNames.isEmpty()
                        ? InductionCheck.candidateInvariantNames(model)
                        : invariantNames,
                propertyNames,
                searchPlan.withMaxTime(timeLeft),
                limits.totalTimeLimit());
    }

    private static void requireClaimsExist(Model model, List<String> claimNames) {
        for (var name : claimNames) {
            if (model.claim(name).isEmpty()) {
                throw CommandFailure.usageError(
                        "no such claim: %s; choose from %s"
                                .formatted(
                                        name,
                                        String.join(
                                                ", ",
                                                InductionCheck.candidateInvariantNames(model))));
            }
        }
    }

    private static String rerunCommand(
            String commandName,
            ModelChoice modelChoice,
            ParsedOptions options,
            List<String> invariantNames) {
        return modelChoice
                .commandLine(commandName)
                .addRepeatedOption("--invariant", invariantNames)
                .addArguments(
                        options.argumentsOf(
                                "--property", "--network", "--max-time", "--max-states"))
                .toString();
    }

    InferenceCheck createInferenceCheck(ModelChoice.LoadedModel loadedModel, Duration timeLeft) {
        var model = loadedModel.instance().model();
        requireClaimsExist(model, propertyNames);
        return new InferenceCheck(
                loadedModel.compiledModel(),
                loadedModel.instance(),
                propertyNames.isEmpty()
                        ? InductionCheck.candidateInvariantNames(model)
                        : propertyNames,
                searchPlan.withMaxTime(timeLeft),
                limits.totalTimeLimit());
    }

    static OptionSpec expectOption() {
        return OptionSpecs.expectOption(
                VERDICT_NAMES, "not-inductive:NAME also specifies the invariant");
    }

    static String notLoadedReason(boolean wasInterrupted) {
        return wasInterrupted
                ? "the check was interrupted before the model was loaded"
                : "the time limit was reached before the model was loaded. Increase --max-time";
    }

    void printHeader(ModelChoice.LoadedModel loadedModel, Console console) {
        if (!isJsonOutput) {
            console.print(
                    new HeaderText(console.outStyle())
                            .headerLines(
                                    loadedModel.modelName(), loadedModel.instance(), rerunCommand));
            console.print("");
            console.out().flush();
        }
    }

    ExitCode exitCode(
            String verdict,
            Set<String> failedInvariants,
            List<Doubt> doubts,
            boolean wasCancelled,
            Console console) {
        if (wasCancelled) {
            return ExitCode.INTERRUPTED;
        }
        if (expectedVerdict.isEmpty()) {
            return switch (verdict) {
                case "inductive" -> acceptedDoubts.exitCode(ExitCode.OK, doubts, console);
                case "not-inductive" -> ExitCode.NOT_INDUCTIVE;
                default -> ExitCode.LIMIT;
            };
        }
        if (expectedVerdict.get().isMetBy(verdict, failedInvariants)) {
            return acceptedDoubts.exitCode(ExitCode.OK, doubts, console);
        }
        console.printErr(
                LineWrapper.wrap(
                        "Expected the verdict %s, but found %s."
                                .formatted(expectedVerdict.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
