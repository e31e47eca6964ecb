package dev.ironwright.invariants.options;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.Locations;
import dev.ironwright.protocols.loader.Variant;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of a search, keyed by their command-line names, such as `--max-time`.
///
/// Both the [plan][#plan] and the [equivalent command][#flags] are derived from this object, so
/// a displayed command always matches the search that runs.
public final class SearchOptions {

    /// The option that saves a search in a checkpoint folder.
    public static final String CHECKPOINT = "--checkpoint";

    /// The option that names a cluster to search on.
    public static final String CLUSTER = "--cluster";

    /// The option that overrides the number of partitions of a cluster search.
    public static final String PARTITIONS = "--partitions";

    /// The option that disables every cache, shortcut and reduction.
    public static final String NO_OPTIMIZATIONS = "--no-optimizations";

    /// More workers would only contend with each other.
    private static final int MAX_WORKERS = 1024;

    /// Each partition has three files per level, and sends a block to every other one.
    private static final int MAX_PARTITIONS = 10_000;

    private static final List<String> ON_OFF = List.of("on", "off");
    private static final List<String> AUTO_ON_OFF = List.of("auto", "on", "off");

    /// The option names, in the order in which they appear in a command.
    private static final ImmutableList<String> NAMES =
            ImmutableList.of(
                    "--network",
                    "--deadlock",
                    "--symmetry",
                    "--search",
                    "--goal",
                    "--from",
                    "--por",
                    "--workers",
                    "--max-depth",
                    "--max-states",
                    "--max-time",
                    "--memory",
                    "--exact",
                    NO_OPTIMIZATIONS,
                    "--keep-going",
                    "--coverage",
                    CHECKPOINT,
                    CLUSTER,
                    PARTITIONS);

    /// The default values, which are omitted from a command.
    private static final ImmutableMap<String, String> DEFAULTS =
            ImmutableMap.of("--deadlock", "on", "--symmetry", "auto", "--por", "auto");

    private final ImmutableMap<String, String> values;

    private SearchOptions(ImmutableMap<String, String> values) {
        this.values = values;
    }

    /// Selects the search options from all given options.
    ///
    /// @param givenOptions options with their values, which are empty for those that take none
    public static SearchOptions of(Map<String, String> givenOptions) {
        var values = ImmutableMap.<String, String>builder();
        for (var name : NAMES) {
            Optional.ofNullable(givenOptions.get(name)).ifPresent(value -> values.put(name, value));
        }
        return new SearchOptions(values.build());
    }

    /// Returns the options of the equivalent command, in canonical order and without
    /// defaults.
    public ImmutableMap<String, String> flags() {
        return values.entrySet().stream()
                .filter(option -> !option.getValue().equals(DEFAULTS.get(option.getKey())))
                .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns a copy without the checkpoint option.
    public SearchOptions withoutCheckpoint() {
        return new SearchOptions(
                ImmutableMap.copyOf(Maps.filterKeys(values, name -> !name.equals(CHECKPOINT))));
    }

    private Optional<String> text(String option) {
        return Optional.ofNullable(values.get(option));
    }

    private boolean has(String option) {
        return values.containsKey(option);
    }

    private String choice(String option, List<String> choices) {
        var text = text(option).orElse(choices.getFirst());
        return OptionValues.choice(option, text, choices);
    }

    private <T extends Enum<T>> T enumOption(String option, Class<T> type) {
        return Enum.valueOf(type, choice(option, AUTO_ON_OFF).toUpperCase(Locale.ROOT));
    }

    private Optional<Long> count(String option, long max) {
        return text(option).map(text -> OptionValues.count(option, text, max));
    }

    /// Returns whether deadlocks are reported.
    public boolean deadlock() {
        return choice("--deadlock", ON_OFF).equals("on");
    }

    /// Returns the search plan.
    ///
    /// @throws OptionException if a value is invalid, or two options conflict
    public Plan plan() {
        var plan =
                Plan.DEFAULT
                        .withDeadlock(deadlock())
                        .withOrder(Order.of(choice("--search", Order.labels())))
                        .withSymmetry(enumOption("--symmetry", Plan.Symmetry.class))
                        .withPartialOrder(enumOption("--por", Plan.PartialOrder.class))
                        .withStorage(storage());
        plan = withLimits(plan);
        if (has(NO_OPTIMIZATIONS)) {
            plan = unoptimized(plan);
        }
        if (has(CHECKPOINT)) {
            requireBreadthFirst(CHECKPOINT, plan);
        }
        if (plan.order() == Order.SYMBOLIC && has("--goal")) {
            throw OptionException.conflict(
                    "--goal",
                    "requires an explicit search",
                    "--goal cannot be combined with --search symbolic",
                    "Remove --search, or select the goal with --property.");
        }
        if (has("--exact") && plan.order() != Order.SYMBOLIC) {
            requireBreadthFirst("--exact", plan);
            plan = withoutAutomaticReductions(plan.withStorage(withExactIdentity(plan.storage())));
        }
        if (cluster().isPresent()) {
            plan = clusterPlan(plan);
        }
        plan = has("--keep-going") ? withKeepGoing(plan) : plan;
        return isBreadthFirstFromStart(plan) ? plan : withoutSymmetry(plan);
    }

    /// Applies the `search:` line of a variant to a plan from these options, unless they select a
    /// search or require an explicit one.
    public Plan forVariant(Plan plan, Optional<Variant> variant) {
        boolean allowsSymbolic =
                Stream.of("--search", "--goal", CLUSTER).noneMatch(this::has)
                        && plan.order() == Order.BREADTH_FIRST
                        && !plan.keepsGoing()
                        && plan.storage().checkpoints().isEmpty()
                        && plan.symmetry() != Plan.Symmetry.ON
                        && plan.partialOrder() != Plan.PartialOrder.ON;
        return allowsSymbolic && variant.filter(Variant::symbolic).isPresent()
                ? withoutSymmetry(plan).withOrder(Order.SYMBOLIC)
                : plan;
    }

    /// Returns the cluster to search on, if any.
    ///
    /// @throws OptionException if an option that requires a cluster is given without one
    public Optional<ClusterOptions> cluster() {
        if (!has(CLUSTER) && has(PARTITIONS)) {
            throw OptionException.conflict(
                    PARTITIONS,
                    "requires a cluster",
                    PARTITIONS + " requires " + CLUSTER,
                    "Add --cluster MASTER, or remove --partitions.");
        }
        if (!has(CLUSTER) && text(CHECKPOINT).filter(Locations::isUrl).isPresent()) {
            throw OptionException.conflict(
                    CHECKPOINT,
                    "must be a local folder",
                    "only a cluster search can save its checkpoint at a URL: "
                            + values.get(CHECKPOINT),
                    "Specify a local folder, or add --cluster MASTER.");
        }
        var partitions =
                count(PARTITIONS, MAX_PARTITIONS).stream().mapToInt(Math::toIntExact).findAny();
        return text(CLUSTER).map(master -> new ClusterOptions(master, partitions));
    }

    private Plan unoptimized(Plan plan) {
        for (var reduction : List.of("--symmetry", "--por")) {
            if (choice(reduction, AUTO_ON_OFF).equals("on")) {
                throw OptionException.conflict(
                        NO_OPTIMIZATIONS,
                        "disables the reductions",
                        "%s cannot be combined with %s on".formatted(NO_OPTIMIZATIONS, reduction),
                        "Remove one of the two options.");
            }
        }
        var unoptimizedPlan = plan.withOptimizations(Optimizations.OFF);
        return isBreadthFirstFromStart(unoptimizedPlan)
                ? unoptimizedPlan.withStorage(withExactIdentity(unoptimizedPlan.storage()))
                : unoptimizedPlan;
    }

    private Plan withLimits(Plan plan) {
        var limitedPlan = plan;
        limitedPlan =
                count("--workers", MAX_WORKERS)
                        .map(Math::toIntExact)
                        .map(limitedPlan::withWorkers)
                        .orElse(limitedPlan);
        limitedPlan =
                count("--max-depth", Integer.MAX_VALUE)
                        .map(Math::toIntExact)
                        .map(limitedPlan::withMaxDepth)
                        .orElse(limitedPlan);
        limitedPlan =
                count("--max-states", Long.MAX_VALUE)
                        .map(limitedPlan::withMaxStates)
                        .orElse(limitedPlan);
        return text("--max-time")
                .map(text -> OptionValues.time("--max-time", text))
                .map(limitedPlan::withMaxTime)
                .orElse(limitedPlan);
    }

    private Storage storage() {
        return text("--memory")
                .map(text -> OptionValues.memory("--memory", text))
                .map(Storage.DEFAULT::withMemory)
                .orElse(Storage.DEFAULT);
    }

    private static Storage withExactIdentity(Storage storage) {
        return storage.withIdentity(Storage.Identity.EXACT);
    }

    /// Returns whether the search is breadth-first and starts from the initial states.
    private boolean isBreadthFirstFromStart(Plan plan) {
        return plan.order() == Order.BREADTH_FIRST && !has("--from");
    }

    /// Throws unless the search is breadth-first, starts from the initial states, and does not
    /// use `--por on`. Checkpoints, `--exact` and cluster search all require this.
    ///
    /// @param option the option to name in the error message
    private void requireBreadthFirst(String option, Plan plan) {
        if (!isBreadthFirstFromStart(plan)) {
            throw OptionException.conflict(
                    option,
                    "requires breadth-first search",
                    option + " requires a breadth-first search from the initial states",
                    "Remove --search and --from, or remove " + option + ".");
        }
        if (plan.partialOrder() == Plan.PartialOrder.ON) {
            throw OptionException.conflict(
                    option,
                    "does not support partial-order reduction",
                    option + " cannot be combined with --por on",
                    "Remove --por or " + option + ".");
        }
    }

    /// Returns the plan for a cluster search, with reductions disabled. Throws if an option is
    /// not supported on a cluster.
    private Plan clusterPlan(Plan plan) {
        requireBreadthFirst(CLUSTER, plan);
        var conflictingOptions =
                List.of("--exact", NO_OPTIMIZATIONS, "--workers", "--goal").stream()
                        .filter(this::has)
                        .toList();
        if (!conflictingOptions.isEmpty() || plan.symmetry() == Plan.Symmetry.ON) {
            var conflictingOption =
                    conflictingOptions.isEmpty() ? "--symmetry" : conflictingOptions.getFirst();
            throw OptionException.conflict(
                    CLUSTER,
                    "cannot be combined with " + conflictingOption,
                    "--cluster cannot be combined with " + conflictingOption,
                    "Remove %s or %s.".formatted(conflictingOption, CLUSTER));
        }
        return withoutAutomaticReductions(plan);
    }

    /// Returns the plan with symmetry reduction disabled, for search modes that do not support
    /// it. Throws if the user specified `--symmetry on`.
    private static Plan withoutSymmetry(Plan plan) {
        if (plan.symmetry() == Plan.Symmetry.ON) {
            throw OptionException.conflict(
                    "--symmetry",
                    "requires breadth-first search",
                    "--symmetry on requires a breadth-first search from the initial states",
                    "Remove --symmetry, or remove --search and --from.");
        }
        return plan.withSymmetry(Plan.Symmetry.OFF);
    }

    private Plan withKeepGoing(Plan plan) {
        if (plan.order() != Order.BREADTH_FIRST || has("--goal")) {
            throw OptionException.conflict(
                    "--keep-going",
                    "requires breadth-first search",
                    "--keep-going requires a breadth-first search without --goal",
                    "Remove --search and --goal, or remove --keep-going.");
        }
        return plan.withKeepGoing(true);
    }

    /// Returns the plan for a search that saves checkpoints.
    public static Plan saved(Plan plan, Checkpoints checkpoints) {
        return withoutAutomaticReductions(plan)
                .withStorage(plan.storage().withCheckpoints(checkpoints));
    }

    /// Disables all reductions except explicitly requested symmetry, for searches that cannot
    /// restart if a reduction turns out to be invalid.
    private static Plan withoutAutomaticReductions(Plan plan) {
        var symmetry = plan.symmetry() == Plan.Symmetry.ON ? Plan.Symmetry.ON : Plan.Symmetry.OFF;
        return plan.withSymmetry(symmetry).withPartialOrder(Plan.PartialOrder.OFF);
    }
}
