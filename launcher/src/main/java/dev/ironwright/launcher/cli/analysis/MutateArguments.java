package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.internal.mutate.MutationTesting;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.mutator.Kind;

import java.util.Set;
import java.util.stream.Collectors;

/// The parsed arguments of the `mutate` command.
///
/// @param limit the maximum number of mutants to test
/// @param rerunCommand a command line that repeats the run
record MutateArguments(
        ModelChoice choice, Plan plan, Set<Kind> kinds, int limit, String rerunCommand) {

    MutateArguments {
        kinds = Set.copyOf(kinds);
    }

    static MutateArguments of(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new MutateArguments(
                choice,
                options.search()
                        .plan()
                        .withMaxTime(options.time("--budget").orElse(MutationTesting.BUDGET)),
                kinds(options),
                options.number("--limit").orElse(Integer.MAX_VALUE),
                rerunCommand(choice, options));
    }

    private static Set<Kind> kinds(ParsedOptions options) {
        var kindNames = options.all("--kind");
        return kindNames.isEmpty()
                ? Set.of(Kind.values())
                : kindNames.stream().map(MutateArguments::kind).collect(Collectors.toSet());
    }

    private static Kind kind(String kindName) {
        return Kind.named(kindName)
                .orElseThrow(() ->
                        OptionException.noSuchValue(
                                "--kind", kindName, "one of " + String.join(", ", Kind.labels())));
    }

    private static String rerunCommand(ModelChoice choice, ParsedOptions options) {
        return new CommandLineBuilder("mutate")
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--property", choice.properties())
                .option("--network", options.text("--network"))
                .option("--deadlock", options.text("--deadlock").filter("off"::equals))
                .all("--kind", options.all("--kind"))
                .option("--limit", options.text("--limit"))
                .option("--workers", options.text("--workers"))
                .option("--budget", options.text("--budget"))
                .option("--max-states", options.text("--max-states"))
                .toString();
    }
}
