package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.protocols.mutator.Kind;
import dev.ironwright.protocols.mutator.Mutant;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Which mutants of which model are tried, and for how long each.
///
/// @param kinds the kinds to try
/// @param limit how many at most
/// @param again a command line that does the same
record MutateRequest(ModelChoice choice, Plan plan, Set<Kind> kinds, int limit, String again) {

    private static final Duration BUDGET = Duration.ofSeconds(10);

    MutateRequest {
        kinds = Set.copyOf(kinds);
    }

    static MutateRequest of(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new MutateRequest(
                choice,
                plan(options),
                kinds(options),
                options.number("--limit").orElse(Integer.MAX_VALUE),
                again(choice, options));
    }

    /// How the model itself is explored: longer, since mutants are compared with what it does.
    Plan planOfModel() {
        return plan.withMaxTime(plan.maxTime().multipliedBy(10));
    }

    /// A mutant may well step for ever: it need not do so for longer than it is explored.
    private static Plan plan(ParsedOptions options) {
        var budget = options.time("--budget").orElse(BUDGET);
        var plan = options.search().plan().withMaxTime(budget);
        return budget.compareTo(plan.stepTime()) < 0 ? plan.withStepTime(budget) : plan;
    }

    private static Set<Kind> kinds(ParsedOptions options) {
        var words = options.all("--kind");
        return words.isEmpty()
                ? Set.of(Kind.values())
                : words.stream().map(MutateRequest::kind).collect(Collectors.toSet());
    }

    private static Kind kind(String word) {
        return Kind.named(word)
                .orElseThrow(() ->
                        OptionException.noSuchValue(
                                "--kind", word, "one of " + String.join(", ", Kind.labels())));
    }

    /// Those of these that are asked for.
    List<Mutant> wanted(List<Mutant> mutants) {
        return mutants.stream()
                .filter(mutant -> kinds.contains(mutant.kind()))
                .limit(limit)
                .toList();
    }

    private static String again(ModelChoice choice, ParsedOptions options) {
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
