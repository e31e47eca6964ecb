package dev.ironwright.grader;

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
import dev.ironwright.protocols.model.ActionType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Rejects submissions that could pass by weakening the check, such as by adding a constraint.
///
/// @param requiredFileNames the names of the files that students submit
/// @param handoutModel the model as handed out
record SubmissionRules(Set<String> requiredFileNames, Loaded handoutModel) {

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
        requiredFileNames = Set.copyOf(requiredFileNames);
    }

    /// Returns one sentence for each violation of the rules.
    List<String> violations(Loaded submittedModel) {
        var violations = new ArrayList<String>();
        var submittedTypes = new ModelTypes(submittedModel);
        var allowedInterfaces = new HashSet<Class<?>>();
        new ModelTypes(handoutModel)
                .typesDeclaredIn(requiredFileNames)
                .forEach(type -> restrictedInterface(type).ifPresent(allowedInterfaces::add));
        for (var type : submittedTypes.typesDeclaredIn(requiredFileNames)) {
            restrictedInterface(type)
                    .filter(restrictedType -> !allowedInterfaces.contains(restrictedType))
                    .ifPresent(restrictedType ->
                            violations.add(
                                    "%s: %s is a %s, which %s; remove it from the submission"
                                            .formatted(
                                                    submittedTypes.declaringFileName(type),
                                                    type.getSimpleName(),
                                                    restrictedType.getSimpleName(),
                                                    RESTRICTED_INTERFACES.get(restrictedType))));
        }
        if (!allowedInterfaces.contains(HostSharedAction.class)
                && sharedReceiversIn(handoutModel).isEmpty()) {
            for (var type : sharedReceiversIn(submittedModel)) {
                violations.add(
                        "%s: %s has the shared variables as a component, which would access shared state; remove that component"
                                .formatted(
                                        submittedTypes.declaringFileName(type),
                                        type.getSimpleName()));
            }
        }
        return violations.isEmpty() ? shadowingViolations(submittedTypes) : violations;
    }

    /// Returns the receiving actions in the students' files that use the shared variables.
    private List<Class<?>> sharedReceiversIn(Loaded loadedModel) {
        var studentTypes = new ModelTypes(loadedModel).typesDeclaredIn(requiredFileNames);
        return loadedModel.model().actions().stream()
                .filter(ActionType::hasSharedComponent)
                .<Class<?>>map(ActionType::record)
                .filter(studentTypes::contains)
                .toList();
    }

    /// Returns a message for each course class whose bytecode changes when it is compiled with
    /// the submission. This happens if a submitted declaration shadows a name that the class
    /// uses.
    private List<String> shadowingViolations(ModelTypes submittedTypes) {
        var handoutTypes = new ModelTypes(handoutModel);
        var courseFiles = new HashSet<String>();
        handoutModel.sources().files().forEach(file -> courseFiles.add(file.name()));
        courseFiles.removeAll(requiredFileNames);
        return handoutTypes.typesDeclaredIn(courseFiles).stream()
                .filter(type ->
                        !Arrays.equals(
                                handoutTypes.bytecodeOf(type.getName()),
                                submittedTypes.bytecodeOf(type.getName())))
                .map(type ->
                        ("a name used by the course's %s is shadowed by a declaration"
                                        + " in %s; rename that declaration")
                                .formatted(
                                        type.getSimpleName(), String.join(", ", requiredFileNames)))
                .toList();
    }

    private static Optional<Class<?>> restrictedInterface(Class<?> type) {
        return RESTRICTED_INTERFACES.keySet().stream()
                .filter(restrictedType -> restrictedType.isAssignableFrom(type))
                .findFirst()
                .map(restrictedType -> restrictedType);
    }
}
