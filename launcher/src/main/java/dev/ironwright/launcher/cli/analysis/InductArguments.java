package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.internal.induct.InductionCheck;
import dev.ironwright.invariants.internal.induct.InferenceCheck;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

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
        ModelChoice choice,
        List<String> invariants,
        List<String> properties,
        InductionLimits limits,
        Plan plan,
        Optional<Expected> expected,
        boolean json,
        String rerunCommand) {

    static final List<String> VERDICTS = List.of("inductive", "not-inductive", "unknown");

    /// The value of `induct --expect`: a verdict and, optionally, the invariant expected to
    /// fail.
    record Expected(String verdict, Optional<String> invariant) {

        static Expected of(String text) {
            var verdictAndInvariant = text.split(":", 2);
            boolean names = verdictAndInvariant.length == 2;
            if (!VERDICTS.contains(verdictAndInvariant[0])
                    || names && !verdictAndInvariant[0].equals("not-inductive")) {
                throw OptionException.noSuchValue(
                        "--expect", text, String.join(", ", VERDICTS) + " or not-inductive:NAME");
            }
            return new Expected(
                    verdictAndInvariant[0],
                    names ? Optional.of(verdictAndInvariant[1]) : Optional.empty());
        }

        boolean isMetBy(String actualVerdict, Set<String> failedInvariants) {
            return verdict.equals(actualVerdict)
                    && invariant.map(failedInvariants::contains).orElse(true);
        }

        @Override
        public String toString() {
            return verdict + invariant.map(name -> ":" + name).orElse("");
        }
    }

    static InductArguments of(String command, ParsedOptions options, List<String> invariants) {
        var limits =
                options.time("--max-time")
                        .map(InductionLimits.DEFAULT::withTime)
                        .orElse(InductionLimits.DEFAULT);
        var plan =
                options.search()
                        .plan()
                        .withMaxStates(
                                options.positiveLong("--max-states")
                                        .orElse(InductionCheck.MAX_STATES))
                        .withMaxTime(limits.time());
        var choice =
                new ModelChoice(
                        options.parameter(0).orElseThrow(),
                        options.settings("--set"),
                        Map.of(),
                        List.of(),
                        options.network("--network"),
                        ClassPathOption.of(options));
        return new InductArguments(
                choice,
                invariants,
                options.all("--property"),
                limits,
                plan,
                options.text("--expect").map(Expected::of),
                options.format() == Format.JSON,
                rerunCommand(command, choice, options, invariants));
    }

    InductionCheck inductionCheck(Instance instance, Duration timeLeft) {
        var model = instance.model();
        requireClaimsExist(model, invariants);
        requireClaimsExist(model, properties);
        return new InductionCheck(
                instance,
                invariants.isEmpty() ? InductionCheck.candidates(model) : invariants,
                properties,
                plan.withMaxTime(timeLeft));
    }

    private static void requireClaimsExist(Model model, List<String> names) {
        for (var name : names) {
            if (model.claim(name).isEmpty()) {
                throw Failure.refused(
                        "no such claim: %s; choose from %s"
                                .formatted(
                                        name, String.join(", ", InductionCheck.candidates(model))));
            }
        }
    }

    private static String rerunCommand(
            String command, ModelChoice choice, ParsedOptions options, List<String> invariants) {
        return new CommandLineBuilder(command)
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--invariant", invariants)
                .all("--property", options.all("--property"))
                .option("--network", options.text("--network"))
                .option("--max-time", options.text("--max-time"))
                .option("--max-states", options.text("--max-states"))
                .toString();
    }

    InferenceCheck inference(ModelChoice.LoadedModel loadedModel, Duration timeLeft) {
        var model = loadedModel.instance().model();
        requireClaimsExist(model, properties);
        return new InferenceCheck(
                loadedModel.loaded(),
                loadedModel.instance(),
                properties.isEmpty() ? InductionCheck.candidates(model) : properties,
                plan.withMaxTime(timeLeft));
    }

    static OptionSpec expectOption() {
        return Options.choice(
                "--expect",
                VERDICTS,
                "exits with status 0 if this is the verdict," + " otherwise 19;",
                "not-inductive:NAME also specifies the invariant");
    }

    static String notLoadedReason(boolean interrupted) {
        return interrupted
                ? "the check was interrupted before the model was loaded"
                : "the time limit was reached before the model was loaded. Increase --max-time";
    }

    void printHeader(ModelChoice.LoadedModel loadedModel, Console console) {
        if (!json) {
            console.print(
                    new HeaderText(console.style())
                            .header(loadedModel.spec(), loadedModel.instance(), rerunCommand));
            console.print("");
            console.out().flush();
        }
    }

    ExitCode exitCode(
            String verdict, Set<String> failedInvariants, boolean cancelled, Console console) {
        if (cancelled) {
            return ExitCode.INTERRUPTED;
        }
        if (expected.isEmpty()) {
            return switch (verdict) {
                case "inductive" -> ExitCode.OK;
                case "not-inductive" -> ExitCode.NOT_INDUCTIVE;
                default -> ExitCode.LIMIT;
            };
        }
        if (expected.get().isMetBy(verdict, failedInvariants)) {
            return ExitCode.OK;
        }
        console.printErr(
                LineWrapper.fold(
                        "Expected the verdict %s, but found %s.".formatted(expected.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
