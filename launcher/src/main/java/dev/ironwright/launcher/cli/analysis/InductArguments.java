package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.internal.induct.InductionCheck;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The parsed arguments of the `induct` command.
///
/// @param again a command line that repeats the check
record InductArguments(
        ModelChoice choice,
        List<String> invariants,
        List<String> properties,
        InductionLimits limits,
        Plan plan,
        Optional<Expected> expected,
        boolean json,
        String again) {

    static final List<String> VERDICTS = List.of("inductive", "not-inductive", "unknown");

    /// The value of `induct --expect`: a verdict and, optionally, the invariant expected to
    /// fail.
    record Expected(String verdict, Optional<String> invariant) {

        static Expected of(String text) {
            var parts = text.split(":", 2);
            boolean names = parts.length == 2;
            if (!VERDICTS.contains(parts[0]) || names && !parts[0].equals("not-inductive")) {
                throw OptionException.noSuchValue(
                        "--expect", text, String.join(", ", VERDICTS) + " or not-inductive:NAME");
            }
            return new Expected(parts[0], names ? Optional.of(parts[1]) : Optional.empty());
        }

        boolean isMetBy(String found, Set<String> broken) {
            return verdict.equals(found) && invariant.map(broken::contains).orElse(true);
        }

        @Override
        public String toString() {
            return verdict + invariant.map(name -> ":" + name).orElse("");
        }
    }

    static InductArguments of(ParsedOptions options) {
        var limits =
                options.time("--max-time")
                        .map(InductionLimits.DEFAULT::withTime)
                        .orElse(InductionLimits.DEFAULT);
        var plan =
                options.search()
                        .plan()
                        .withMaxStates(
                                options.large("--max-states").orElse(InductionCheck.MAX_STATES))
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
                options.all("--invariant"),
                options.all("--property"),
                limits,
                plan,
                options.text("--expect").map(Expected::of),
                options.format() == Format.JSON,
                again(choice, options));
    }

    InductionCheck question(Instance instance, Duration left) {
        var model = instance.model();
        checkThere(model, invariants);
        checkThere(model, properties);
        return new InductionCheck(
                instance,
                invariants.isEmpty() ? InductionCheck.candidates(model) : invariants,
                properties,
                plan.withMaxTime(left));
    }

    private static void checkThere(Model model, List<String> names) {
        for (var name : names) {
            if (model.claim(name).isEmpty()) {
                throw Failure.refused(
                        "no such claim: %s; choose from %s"
                                .formatted(
                                        name, String.join(", ", InductionCheck.candidates(model))));
            }
        }
    }

    private static String again(ModelChoice choice, ParsedOptions options) {
        return new CommandLineBuilder("induct")
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--invariant", options.all("--invariant"))
                .all("--property", options.all("--property"))
                .option("--network", options.text("--network"))
                .option("--max-time", options.text("--max-time"))
                .option("--max-states", options.text("--max-states"))
                .toString();
    }
}
