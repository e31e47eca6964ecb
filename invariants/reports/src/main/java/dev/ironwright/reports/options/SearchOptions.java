package dev.ironwright.reports.options;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.cluster.CheckpointLocations;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.protocols.loader.Variant;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of a search, keyed by their command-line names, such as `--max-time`.
///
/// Both the [plan][#toPlan] and the [equivalent command][#nonDefaultOptions] are derived from
/// this object, so a displayed command always matches the search that runs.
public final class SearchOptions {

    /// The option that saves a search in a checkpoint folder.
    public static final String CHECKPOINT_OPTION = "--checkpoint";

    /// The option that names a cluster to search on.
    public static final String CLUSTER_OPTION = "--cluster";

    /// The option that overrides the number of partitions of a cluster search.
    public static final String PARTITIONS_OPTION = "--partitions";

    /// The option that disables every cache, shortcut and reduction.
    public static final String NO_OPTIMIZATIONS_OPTION = "--no-optimizations";

    /// The option that selects whether a long check also searches at random.
    public static final String RANDOM_SEARCH_OPTION = "--random-search";

    /// More workers would only contend with each other.
    public static final int MAX_WORKERS = 1024;

    /// Each partition has three files per level, and sends a block to every other one.
    public static final int MAX_PARTITIONS = 10_000;

    private static final List<String> ON_OFF_CHOICES = List.of("on", "off");
    private static final List<String> AUTO_ON_OFF_CHOICES = List.of("auto", "on", "off");

    /// The option names, in the order in which they appear in a command.
    private static final ImmutableList<String> OPTION_NAMES =
            ImmutableList.of(
                    "--network",
                    "--deadlock",
                    "--symmetry",
                    "--search",
                    "--goal",
                    "--from",
                    "--por",
                    RANDOM_SEARCH_OPTION,
                    "--workers",
                    "--max-depth",
                    "--max-states",
                    "--max-time",
                    "--memory",
                    "--exact",
                    NO_OPTIMIZATIONS_OPTION,
                    "--keep-going",
                    "--coverage",
                    CHECKPOINT_OPTION,
                    CLUSTER_OPTION,
                    PARTITIONS_OPTION);

    /// The options that select a search, or that need the states or counts of an explicit one.
    private static final List<String> OPTIONS_FOR_SINGLE_STATES =
            List.of("--search", "--goal", "--from", "--max-states", "--coverage");

    /// The default values, which are omitted from a command.
    private static final ImmutableMap<String, String> DEFAULT_VALUES =
            ImmutableMap.of(
                    "--deadlock",
                    "on",
                    "--symmetry",
                    "auto",
                    "--por",
                    "auto",
                    RANDOM_SEARCH_OPTION,
                    "on");

    private final ImmutableMap<String, String> valuesByOption;

    private SearchOptions(ImmutableMap<String, String> valuesByOption) {
        this.valuesByOption = valuesByOption;
    }

    /// Selects the search options from all given options.
    ///
    /// @param givenOptions options with their values, which are empty for those that take none
    public static SearchOptions of(Map<String, String> givenOptions) {
        var valuesByOption = ImmutableMap.<String, String>builder();
        for (var name : OPTION_NAMES) {
            Optional.ofNullable(givenOptions.get(name))
                    .ifPresent(value -> valuesByOption.put(name, value));
        }
        return new SearchOptions(valuesByOption.build());
    }

    /// Returns the options of the equivalent command, in canonical order and without
    /// defaults.
    public ImmutableMap<String, String> nonDefaultOptions() {
        return valuesByOption.entrySet().stream()
                .filter(option -> !option.getValue().equals(DEFAULT_VALUES.get(option.getKey())))
                .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns a copy without the checkpoint option.
    public SearchOptions withoutCheckpoint() {
        return new SearchOptions(
                ImmutableMap.copyOf(
                        Maps.filterKeys(valuesByOption, name -> !name.equals(CHECKPOINT_OPTION))));
    }

    private Optional<String> optionValue(String option) {
        return Optional.ofNullable(valuesByOption.get(option));
    }

    private boolean hasOption(String option) {
        return valuesByOption.containsKey(option);
    }

    private String choiceOption(String option, List<String> choices) {
        var text = optionValue(option).orElse(choices.getFirst());
        return OptionValueParser.parseChoice(option, text, choices);
    }

    private <T extends Enum<T>> T enumOption(String option, Class<T> type) {
        return Enum.valueOf(
                type, choiceOption(option, AUTO_ON_OFF_CHOICES).toUpperCase(Locale.ROOT));
    }

    private Optional<Long> countOption(String option, long max) {
        return optionValue(option).map(text -> OptionValueParser.parseCount(option, text, max));
    }

    /// Returns whether deadlocks are reported.
    public boolean checksDeadlock() {
        return choiceOption("--deadlock", ON_OFF_CHOICES).equals("on");
    }

    /// Returns the search plan.
    ///
    /// @throws OptionException if a value is invalid, or two options conflict
    public Plan toPlan() {
        var plan =
                Plan.DEFAULT
                        .withDeadlock(checksDeadlock())
                        .withOrder(Order.of(choiceOption("--search", Order.labels())))
                        .withSymmetry(enumOption("--symmetry", Plan.Symmetry.class))
                        .withPartialOrder(enumOption("--por", Plan.PartialOrder.class))
                        .withRandomSearch(
                                choiceOption(RANDOM_SEARCH_OPTION, ON_OFF_CHOICES).equals("on"))
                        .withSelectedSets(
                                OPTIONS_FOR_SINGLE_STATES.stream().noneMatch(this::hasOption))
                        .withStorage(storageSettings());
        plan = withLimits(plan);
        if (hasOption(NO_OPTIMIZATIONS_OPTION)) {
            plan = withoutOptimizations(plan);
        }
        if (hasOption(CHECKPOINT_OPTION)) {
            requireBreadthFirst(CHECKPOINT_OPTION, plan);
        }
        boolean searchesSets = plan.order() == Order.SYMBOLIC || plan.order() == Order.HOST_SETS;
        if (plan.order() == Order.HOST_SETS) {
            requireSupportByHostSets(plan);
        }
        if (searchesSets && hasOption("--goal")) {
            throw OptionException.conflictingOption(
                    "--goal",
                    "requires an explicit search",
                    "--goal cannot be combined with --search " + plan.order().label(),
                    "Remove --search, or select the goal with --property.");
        }
        if (hasOption("--exact") && !searchesSets) {
            requireBreadthFirst("--exact", plan);
            plan = withoutAutomaticReductions(plan.withStorage(withExactIdentity(plan.storage())));
        }
        if (clusterOptions().isPresent()) {
            plan = clusterPlan(plan);
        }
        plan = hasOption("--keep-going") ? withKeepGoing(plan) : plan;
        return isBreadthFirstFromStart(plan) ? plan : withoutSymmetry(plan);
    }

    /// Applies the `search:` line of a variant to a plan from these options, unless they select a
    /// search or require an explicit one.
    public Plan applyVariantSearch(Plan plan, Optional<Variant> variant) {
        boolean allowsSymbolic =
                Stream.of("--search", "--goal", CLUSTER_OPTION).noneMatch(this::hasOption)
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
    public Optional<ClusterOptions> clusterOptions() {
        if (!hasOption(CLUSTER_OPTION) && hasOption(PARTITIONS_OPTION)) {
            throw OptionException.conflictingOption(
                    PARTITIONS_OPTION,
                    "requires a cluster",
                    PARTITIONS_OPTION + " requires " + CLUSTER_OPTION,
                    "Add --cluster MASTER, or remove --partitions.");
        }
        if (!hasOption(CLUSTER_OPTION)
                && optionValue(CHECKPOINT_OPTION).filter(CheckpointLocations::isUrl).isPresent()) {
            throw OptionException.conflictingOption(
                    CHECKPOINT_OPTION,
                    "must be a local folder",
                    "only a cluster search can save its checkpoint at a URL: "
                            + valuesByOption.get(CHECKPOINT_OPTION),
                    "Specify a local folder, or add --cluster MASTER.");
        }
        var partitionCount =
                countOption(PARTITIONS_OPTION, MAX_PARTITIONS).stream()
                        .mapToInt(Math::toIntExact)
                        .findAny();
        return optionValue(CLUSTER_OPTION)
                .map(masterUrl -> new ClusterOptions(masterUrl, partitionCount));
    }

    private void requireSupportByHostSets(Plan plan) {
        if (hasOption("--max-depth")) {
            throw OptionException.conflictingOption(
                    "--max-depth",
                    "requires a search by levels",
                    "--max-depth cannot be combined with --search host-sets",
                    "Remove one of the two options.");
        }
        if (plan.partialOrder() == Plan.PartialOrder.ON) {
            throw OptionException.conflictingOption(
                    "--por",
                    "requires breadth-first search",
                    "--por on cannot be combined with --search host-sets",
                    "Remove one of the two options.");
        }
        if (hasOption(NO_OPTIMIZATIONS_OPTION)) {
            throw OptionException.conflictingOption(
                    NO_OPTIMIZATIONS_OPTION,
                    "requires a search of single states",
                    NO_OPTIMIZATIONS_OPTION + " cannot be combined with --search host-sets",
                    "Remove one of the two options.");
        }
    }

    private Plan withoutOptimizations(Plan plan) {
        for (var reductionOption : List.of("--symmetry", "--por")) {
            if (choiceOption(reductionOption, AUTO_ON_OFF_CHOICES).equals("on")) {
                throw OptionException.conflictingOption(
                        NO_OPTIMIZATIONS_OPTION,
                        "disables the reductions",
                        "%s cannot be combined with %s on"
                                .formatted(NO_OPTIMIZATIONS_OPTION, reductionOption),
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
                countOption("--workers", MAX_WORKERS)
                        .map(Math::toIntExact)
                        .map(limitedPlan::withWorkers)
                        .orElse(limitedPlan);
        limitedPlan =
                countOption("--max-depth", Integer.MAX_VALUE)
                        .map(Math::toIntExact)
                        .map(limitedPlan::withMaxDepth)
                        .orElse(limitedPlan);
        limitedPlan =
                countOption("--max-states", Long.MAX_VALUE)
                        .map(limitedPlan::withMaxStates)
                        .orElse(limitedPlan);
        return optionValue("--max-time")
                .map(text -> OptionValueParser.parseDuration("--max-time", text))
                .map(limitedPlan::withMaxTime)
                .orElse(limitedPlan);
    }

    private Storage storageSettings() {
        return optionValue("--memory")
                .map(text -> OptionValueParser.parseMemoryBytes("--memory", text))
                .map(Storage.DEFAULT::withMemory)
                .orElse(Storage.DEFAULT);
    }

    private static Storage withExactIdentity(Storage storage) {
        return storage.withIdentity(Storage.Identity.EXACT);
    }

    /// Returns whether the search is breadth-first and starts from the initial states.
    private boolean isBreadthFirstFromStart(Plan plan) {
        return plan.order() == Order.BREADTH_FIRST && !hasOption("--from");
    }

    /// Throws unless the search is breadth-first, starts from the initial states, and does not
    /// use `--por on`. Checkpoints, `--exact` and cluster search all require this.
    ///
    /// @param option the option to name in the error message
    private void requireBreadthFirst(String option, Plan plan) {
        if (!isBreadthFirstFromStart(plan)) {
            throw OptionException.conflictingOption(
                    option,
                    "requires breadth-first search",
                    option + " requires a breadth-first search from the initial states",
                    "Remove --search and --from, or remove " + option + ".");
        }
        if (plan.partialOrder() == Plan.PartialOrder.ON) {
            throw OptionException.conflictingOption(
                    option,
                    "does not support partial-order reduction",
                    option + " cannot be combined with --por on",
                    "Remove --por or " + option + ".");
        }
    }

    /// Returns the plan for a cluster search, with reductions disabled. Throws if an option is
    /// not supported on a cluster.
    private Plan clusterPlan(Plan plan) {
        requireBreadthFirst(CLUSTER_OPTION, plan);
        var conflictingOptions =
                List.of("--exact", NO_OPTIMIZATIONS_OPTION, "--workers", "--goal").stream()
                        .filter(this::hasOption)
                        .toList();
        if (!conflictingOptions.isEmpty() || plan.symmetry() == Plan.Symmetry.ON) {
            var conflictingOption =
                    conflictingOptions.isEmpty() ? "--symmetry" : conflictingOptions.getFirst();
            throw OptionException.conflictingOption(
                    CLUSTER_OPTION,
                    "cannot be combined with " + conflictingOption,
                    "--cluster cannot be combined with " + conflictingOption,
                    "Remove %s or %s.".formatted(conflictingOption, CLUSTER_OPTION));
        }
        return withoutAutomaticReductions(plan);
    }

    /// Returns the plan with symmetry reduction disabled, for search modes that do not support
    /// it. Throws if the user specified `--symmetry on`.
    private static Plan withoutSymmetry(Plan plan) {
        if (plan.symmetry() == Plan.Symmetry.ON) {
            throw OptionException.conflictingOption(
                    "--symmetry",
                    "requires breadth-first search",
                    "--symmetry on requires a breadth-first search from the initial states",
                    "Remove --symmetry, or remove --search and --from.");
        }
        return plan.withSymmetry(Plan.Symmetry.OFF);
    }

    private Plan withKeepGoing(Plan plan) {
        if (plan.order() != Order.BREADTH_FIRST || hasOption("--goal")) {
            throw OptionException.conflictingOption(
                    "--keep-going",
                    "requires breadth-first search",
                    "--keep-going requires a breadth-first search without --goal",
                    "Remove --search and --goal, or remove --keep-going.");
        }
        return plan.withKeepGoing(true);
    }

    /// Returns the plan for a search that saves checkpoints.
    public static Plan withCheckpoints(Plan plan, Checkpoints checkpoints) {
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
