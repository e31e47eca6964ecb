package dev.ironwright.operations.simulate;

import com.google.common.collect.ImmutableList;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.options.OptionValueParser;
import dev.ironwright.reports.options.SearchOptions;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The options of a simulation, which the command line and the window share.
///
/// @param walks a number of walks from the initial states, instead of a random search
/// @param maxSteps the work limit of a random search
/// @param plan supplies the workers, the deadlock option, and the depth, time and memory limits
public record SimulationOptions(
        long seed, OptionalInt walks, long maxSteps, WalkPlan.Choice choice, Plan plan) {

    /// The options that a repeated run needs, besides the seed and the model's settings.
    public static final ImmutableList<String> NAMES =
            ImmutableList.of(
                    "--walks",
                    "--max-steps",
                    "--max-depth",
                    "--max-time",
                    "--memory",
                    "--guided",
                    "--deadlock");

    private static final long DEFAULT_STEPS = 1_000_000;
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(30);

    /// Parses options that are keyed by their command-line names.
    ///
    /// @throws OptionException if a value is invalid, or two options conflict
    public static SimulationOptions parse(long seed, Map<String, String> options) {
        var walks = count(options, "--walks", Integer.MAX_VALUE);
        var steps = count(options, "--max-steps", Long.MAX_VALUE);
        if (walks.isPresent() && steps.isPresent()) {
            throw OptionException.conflictingOption(
                    "--max-steps", "cannot be combined with --walks",
                    "--max-steps cannot be combined with --walks",
                            "Remove one of the two options.");
        }
        var guided =
                OptionValueParser.parseChoice(
                        "--guided", options.getOrDefault("--guided", "on"), List.of("on", "off"));
        var plan = SearchOptions.of(options).toPlan();
        if (options.containsKey("--max-depth")) {
            // The largest depth would otherwise select the default.
            plan = plan.withMaxDepth(Math.min(plan.maxDepth(), Integer.MAX_VALUE - 1));
        }
        boolean hasLimit =
                walks.isPresent() || steps.isPresent() || options.containsKey("--max-time");
        return new SimulationOptions(
                seed,
                walks.stream().mapToInt(Math::toIntExact).findAny(),
                steps.orElse(hasLimit ? Long.MAX_VALUE : DEFAULT_STEPS),
                guided.equals("on") ? WalkPlan.Choice.GUIDED : WalkPlan.Choice.UNIFORM,
                hasLimit ? plan : plan.withMaxTime(DEFAULT_TIME));
    }

    private static Optional<Long> count(Map<String, String> options, String name, long max) {
        return Optional.ofNullable(options.get(name))
                .map(text -> OptionValueParser.parseCount(name, text, max));
    }

    /// Returns the options for a fixed number of walks.
    public static SimulationOptions of(WalkPlan walks, Duration timeLimit) {
        var plan =
                Plan.DEFAULT
                        .withMaxDepth(walks.maxDepth())
                        .withDeadlock(walks.deadlock())
                        .withMaxTime(timeLimit);
        return new SimulationOptions(
                walks.seed(), OptionalInt.of(walks.walks()), Long.MAX_VALUE, walks.choice(), plan);
    }

    public SimulationOptions withPlan(Plan newPlan) {
        return new SimulationOptions(seed, walks, maxSteps, choice, newPlan);
    }
}
