package dev.ironwright.operations.summary;

import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.SearchBounds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Describes the bounds, network, faults and fairness of an instance in words.
final class InstanceAssumptions {

    private InstanceAssumptions() {}

    /// Returns the descriptions by topic, without the topics that do not apply.
    static Map<String, List<String>> of(Instance instance) {
        var setup = instance.setup();
        var topics = new LinkedHashMap<String, List<String>>();
        var bounds = ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
        topics.put("Bounds", bounds.isEmpty() ? List.of() : List.of(bounds));
        topics.put(
                "Hosts",
                Values.map(setup.roles(), it -> it.hosts() + " × " + it.state().getSimpleName()));
        if (ModelDescriptions.hasMessages(instance.model())) {
            topics.put("Network", network(setup));
        }
        topics.put("Faults", faults(setup.faults()));
        topics.put(
                "Fairness",
                setup.fairness().isEmpty()
                                && !ModelDescriptions.livenessNames(instance.model()).isEmpty()
                        ? List.of("None: an execution may stop in any state.")
                        : Values.map(setup.fairness(), InstanceAssumptions::describe));
        topics.put("Other", others(instance));
        topics.values().removeIf(List::isEmpty);
        return topics;
    }

    private static List<String> network(Setup setup) {
        var delivery =
                switch (setup.network()) {
                    case UNORDERED_DUPLICATING -> "may be lost, duplicated, delayed and reordered";
                    case UNORDERED -> "may be delayed and reordered";
                    case UNORDERED_LOSSY -> "may be lost, delayed and reordered";
                    case ORDERED -> "between two hosts arrive once and in order";
                    case ORDERED_LOSSY -> "between two hosts may be lost, but are not reordered";
                    case CONNECTIONS ->
                            "between two hosts arrive in order, and a reset or a crash loses a"
                                    + " suffix";
                };
        var lines = new ArrayList<String>();
        lines.add("%s: packets %s.".formatted(setup.network().label(), delivery));
        lines.add("The network neither corrupts packets nor forges senders.");
        Capacity.of(setup)
                .ifPresent(it -> lines.add("Packets in flight per channel: at most " + it));
        return lines;
    }

    private static List<String> faults(Faults faults) {
        var budgets = new LinkedHashMap<String, Integer>();
        faults.crashes()
                .forEach(it -> budgets.put("Crashes of " + it.state().getSimpleName(), it.most()));
        budgets.put("Lost packets", faults.drops());
        budgets.put("Duplicated packets", faults.duplicates());
        budgets.put("Connection resets", faults.resets());
        var kinds =
                faults.kinds().stream()
                        .sorted()
                        .map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        budgets.put(
                kinds.collect(Collectors.joining(", ", "Partitions (", ")")), faults.partitions());
        var lines =
                budgets.entrySet().stream()
                        .filter(it -> it.getValue() > 0)
                        .map(it -> it.getKey() + ": at most " + it.getValue())
                        .toList();
        return lines.isEmpty()
                ? List.of("Only those that the network and the actions model.")
                : lines;
    }

    private static String describe(Fairness fairness) {
        return switch (fairness) {
            case Fairness.Weak it -> "Weakly fair: " + it.action().getSimpleName();
            case Fairness.Strong it -> "Strongly fair: " + it.action().getSimpleName();
            case Fairness.OneOf it when it.equals(Fairness.LOSS) ->
                    "A packet whose last copy is lost infinitely often is received.";
            case Fairness.OneOf it ->
                    (it.strong() ? "Strongly fair: " : "Weakly fair: ")
                            + String.join(" or ", Values.map(it.actions(), Class::getSimpleName))
                            + (it.when().isPresent() ? ", under a condition in setup" : "");
            case Fairness.Delivery _ ->
                    "A packet that can be received infinitely often is received.";
            case Fairness.Clocks _ -> "Clocks keep ticking.";
            case Fairness.Restart _ -> "Every crashed host eventually restarts.";
            case Fairness.Healing _ -> "Every partition eventually heals.";
            case Fairness.RoundRobin _ -> "Every action of every host is weakly fair.";
        };
    }

    private static List<String> others(Instance instance) {
        var setup = instance.setup();
        var lines = new ArrayList<>(List.of("Each step is atomic."));
        setup.faults()
                .clocks()
                .ifPresent(it ->
                        lines.add(
                                "Clocks count to %s, and differ by at most %s."
                                        .formatted(it.last(), Math.min(it.skew(), it.last()))));
        if (!setup.agreements().isEmpty()
                || setup.assumptions().stream().anyMatch(Setup.PairAgreement.class::isInstance)) {
            lines.add("Conditions in setup restrict the initial states.");
        }
        if (setup.allowsStopping()) {
            lines.add("A state without enabled steps is not a deadlock.");
        }
        lines.add(new SearchBounds(instance).describeAllBounds().strip());
        return Values.filter(lines, it -> !it.isEmpty());
    }
}
