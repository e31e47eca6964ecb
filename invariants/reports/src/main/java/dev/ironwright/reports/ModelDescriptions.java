package dev.ironwright.reports;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Lists a model's claims by kind, and formats its bounds and claim arguments for reports.
public final class ModelDescriptions {

    private ModelDescriptions() {}

    /// Returns the names of the safety and liveness claims.
    public static List<String> safetyAndLivenessNames(Model model) {
        return claimNames(model, kind -> kind.canBeOmitted() && kind != ClaimKind.GOAL);
    }

    /// Returns the names of the reachability goals.
    public static List<String> goalNames(Model model) {
        return claimNames(model, kind -> kind == ClaimKind.GOAL);
    }

    /// Returns the names of the liveness claims.
    public static List<String> livenessNames(Model model) {
        return claimNames(model, ClaimKind::isLiveness);
    }

    /// Returns the names of the state constraints.
    public static List<String> constraintNames(Model model) {
        return claimNames(model, kind -> kind == ClaimKind.CONSTRAINT);
    }

    /// Returns the phrase that follows “within the bounds” if constraints pruned the search.
    public static String constraintsPhrase(List<String> constraintNames) {
        return switch (constraintNames.size()) {
            case 0 -> "";
            case 1 -> " and the constraint " + constraintNames.getFirst();
            default -> " and the constraints " + TextFormat.joinWithAnd(constraintNames);
        };
    }

    /// Returns the names of the claims that `--property` can select.
    public static List<String> selectablePropertyNames(Model model) {
        return claimNames(model, ClaimKind::canBeOmitted);
    }

    private static List<String> claimNames(Model model, Predicate<ClaimKind> isSelected) {
        return model.claims().stream()
                .filter(claim -> isSelected.test(ClaimKind.of(claim)))
                .map(ClaimType::name)
                .toList();
    }

    /// The bounds by name, typed.
    public static Map<String, Object> boundValues(Instance instance) {
        return instance.model().bounds().values(instance.bounds());
    }

    /// The bounds as on the command line, such as `hosts=3 lastEpoch=5`.
    public static String formatBounds(Map<String, Object> bounds) {
        return bounds.entrySet().stream()
                .map(bound -> bound.getKey() + "=" + formatBoundValue(bound.getValue()))
                .collect(joining(" "));
    }

    /// A bound's value as on the command line: a list is written `3,1,2`.
    public static String formatBoundValue(Object value) {
        return BoundsType.setting(value);
    }

    /// Returns whether any action of the model receives messages.
    public static boolean hasMessages(Model model) {
        return model.actions().stream().anyMatch(action -> action.message().isPresent());
    }

    /// Formats a claim with its arguments, such as `MutualExclusion[a=host0, b=host2]`.
    public static String formatClaimInstance(Claim claim, Instance instance) {
        var arguments = claimArguments(claim, instance);
        var name = claim.getClass().getSimpleName();
        return arguments.isEmpty()
                ? name
                : arguments.entrySet().stream()
                        .map(argument ->
                                argument.getKey() + "=" + ValueText.of(argument.getValue()))
                        .collect(joining(", ", name + "[", "]"));
    }

    /// Returns the arguments that identify an instance of a claim. Hosts appear by name, and
    /// arguments with only one possible value, such as the bounds, are omitted.
    public static Map<String, Object> claimArguments(Claim claim, Instance instance) {
        var arguments = new LinkedHashMap<String, Object>();
        for (var component : Records.components(claim.getClass())) {
            var type = component.getType();
            boolean hasOneValue =
                    BoundsType.isPart(instance.bounds().getClass(), type)
                            || type == Hosts.class
                            || type == Packets.class
                            || type == PacketCopies.class
                            || type == Environment.class
                            || Ghost.class.isAssignableFrom(type);
            if (!hasOneValue) {
                arguments.put(component.getName(), hostIdOrValue(Records.get(component, claim)));
            }
        }
        return arguments;
    }

    private static Object hostIdOrValue(Object value) {
        return switch (value) {
            case At<?>(var id, var _) -> id;
            case Change<?>(var id, var _, var _) -> id;
            case Inbox<?>(HostId host, var _) -> host;
            default -> value;
        };
    }

    /// Returns the names of the claims that a finite execution can violate.
    public static List<String> safetyNames(Model model) {
        var liveness = livenessNames(model);
        return safetyAndLivenessNames(model).stream().filter(it -> !liveness.contains(it)).toList();
    }
}
