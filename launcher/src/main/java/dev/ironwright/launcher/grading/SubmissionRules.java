package dev.ironwright.launcher.grading;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.loader.Loaded;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Rejects submissions that could pass by weakening the check, such as by adding a constraint.
///
/// @param files the names of the files that students submit
/// @param handout the model as handed out
record SubmissionRules(Set<String> files, Loaded handout) {

    /// Interfaces that students may implement only if their starter files already do.
    private static final Map<Class<?>, String> RESTRICTED_INTERFACES =
            ImmutableMap.<Class<?>, String>builder()
                    .put(Constraint.class, "would prune states")
                    .put(StepConstraint.class, "would prune steps")
                    .put(Final.class, "would hide a deadlock")
                    .put(Ghost.class, "would control the ghost state that claims read")
                    .put(Protocol.class, "would set up other hosts or another network")
                    .put(PairAction.class, "would read another host without the network")
                    .put(ReadHosts.class, "would access shared state")
                    .put(SharedAction.class, "would access shared state")
                    .put(HostSharedAction.class, "would access shared state")
                    .buildOrThrow();

    SubmissionRules {
        files = Set.copyOf(files);
    }

    /// Returns one sentence for each violation of the rules.
    List<String> violations(Loaded submittedModel) {
        var violations = new ArrayList<String>();
        var types = new ModelTypes(submittedModel);
        var allowedInterfaces = new HashSet<Class<?>>();
        new ModelTypes(handout)
                .in(files)
                .forEach(type -> restrictedInterface(type).ifPresent(allowedInterfaces::add));
        for (var type : types.in(files)) {
            restrictedInterface(type)
                    .filter(kind -> !allowedInterfaces.contains(kind))
                    .ifPresent(kind ->
                            violations.add(
                                    "%s: %s is a %s, which %s; remove it from the submission"
                                            .formatted(
                                                    types.fileOf(type),
                                                    type.getSimpleName(),
                                                    kind.getSimpleName(),
                                                    RESTRICTED_INTERFACES.get(kind))));
        }
        return violations.isEmpty() ? shadowingViolations(types) : violations;
    }

    /// Returns a message for each course class whose bytecode changes when it is compiled with
    /// the submission. This happens if a submitted declaration shadows a name that the class
    /// uses.
    private List<String> shadowingViolations(ModelTypes submittedTypes) {
        var handoutTypes = new ModelTypes(handout);
        var courseFiles = new HashSet<String>();
        handout.sources().files().forEach(file -> courseFiles.add(file.name()));
        courseFiles.removeAll(files);
        return handoutTypes.in(courseFiles).stream()
                .filter(type ->
                        !Arrays.equals(
                                handoutTypes.code(type.getName()),
                                submittedTypes.code(type.getName())))
                .map(type ->
                        ("a name used by the course's %s is shadowed by a declaration"
                                        + " in %s; rename that declaration")
                                .formatted(type.getSimpleName(), String.join(", ", files)))
                .toList();
    }

    private static Optional<Class<?>> restrictedInterface(Class<?> type) {
        return RESTRICTED_INTERFACES.keySet().stream()
                .filter(kind -> kind.isAssignableFrom(type))
                .findFirst()
                .map(kind -> kind);
    }
}
