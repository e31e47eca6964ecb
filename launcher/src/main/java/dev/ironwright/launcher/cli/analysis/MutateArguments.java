package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Plan;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.mutator.Kind;
import dev.ironwright.reports.options.OptionException;

import java.util.Set;
import java.util.stream.Collectors;

/// The parsed arguments of the `mutate` command.
///
/// @param maxMutants the maximum number of mutants to test
/// @param rerunCommand a command line that repeats the run
record MutateArguments(
        ModelChoice modelChoice,
        Plan searchPlan,
        Set<Kind> mutationKinds,
        int maxMutants,
        String rerunCommand) {

    MutateArguments {
        mutationKinds = Set.copyOf(mutationKinds);
    }

    static MutateArguments of(ParsedOptions options) {
        var modelChoice = ModelChoice.of(options);
        return new MutateArguments(
                modelChoice,
                options.searchOptions()
                        .toPlan()
                        .withMaxTime(
                                options.durationValue("--budget").orElse(Plan.DEFAULT.maxTime())),
                parseMutationKinds(options),
                options.positiveInt("--limit").orElse(Integer.MAX_VALUE),
                rerunCommand(modelChoice, options));
    }

    private static Set<Kind> parseMutationKinds(ParsedOptions options) {
        var kindNames = options.allValues("--kind");
        return kindNames.isEmpty()
                ? Set.of(Kind.values())
                : kindNames.stream()
                        .map(MutateArguments::parseMutationKind)
                        .collect(Collectors.toSet());
    }

    private static Kind parseMutationKind(String kindName) {
        return Kind.named(kindName)
                .orElseThrow(() ->
                        OptionException.invalidValue(
                                "--kind", kindName, "one of " + String.join(", ", Kind.labels())));
    }

    private static String rerunCommand(ModelChoice modelChoice, ParsedOptions options) {
        return modelChoice
                .commandLine("mutate")
                .addRepeatedOption("--property", modelChoice.selectedClaims())
                .addOption("--network", options.stringValue("--network"))
                .addOption("--deadlock", options.stringValue("--deadlock").filter("off"::equals))
                .addArguments(
                        options.argumentsOf(
                                "--kind", "--limit", "--workers", "--budget", "--max-states"))
                .toString();
    }
}
