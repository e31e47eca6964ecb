package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.model.StepLimit.Seen;

import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates a model against its setup. For example, it rejects a claim about an undeclared
/// role, which would hold vacuously.
record ModelValidator(Setup setup) {

    void check(Model model) {
        var roleNames = new HashSet<String>();
        for (var role : setup.roles()) {
            if (!roleNames.add(role.name())) {
                throw Mistake.malformed(
                        model.type(),
                        "two roles have the same name: " + role.name(),
                        "Declare each role with one `hosts(…)` call, and use"
                                + " `at.index()` to vary the initial state. Give the state"
                                + " records of different roles different names.");
            }
        }
        if (Specification.class.isAssignableFrom(model.type())) {
            checkSpecification(model.type());
        }
        setup.ghosts().forEach(ghost -> checkObservedState(ghost.getClass()));
        setup.faults().crashes().forEach(faultSetting -> checkCrashes(model, faultSetting));
        setup.faults().clocks().ifPresent(faultSetting -> checkClocks(model, faultSetting));
        if (Capacity.of(setup).isPresent() && !setup.network().consumes()) {
            throw Mistake.malformed(
                    model.type(),
                    "channels cannot have a capacity on a network that keeps"
                            + " delivered packets: "
                            + setup.network().label(),
                    "Choose another network, such as `.over(Network.ORDERED)`, or remove"
                            + " `.capacity(…)`.");
        }
        checkNetworkFaults(model);
        model.actions().forEach(this::check);
        model.claims().forEach(this::check);
        model.assumptions().forEach(this::check);
        model.limits().forEach(this::check);
    }

    private void checkNetworkFaults(Model model) {
        var faults = setup.faults();
        if (setup.network() == Network.CONNECTIONS && faults.drops() + faults.duplicates() > 0) {
            throw Mistake.malformed(
                    model.type(),
                    "connections do not drop or duplicate single packets, but the setup allows "
                            + (faults.drops() > 0 ? "drops" : "duplicates"),
                    "Use `.resets(…)`, which loses a suffix of a stream, or choose another"
                            + " network, such as `.over(Network.ORDERED)`.");
        }
        if (setup.network() != Network.CONNECTIONS && faults.resets() > 0) {
            throw Mistake.malformed(
                    model.type(),
                    "the setup allows resets, but the network %s has no connections"
                            .formatted(setup.network().label()),
                    "Use `.over(Network.CONNECTIONS)`, or remove `.resets(…)`.");
        }
    }

    private void check(StepLimit stepConstraint) {
        stepConstraint.components().stream()
                .flatMap(binding ->
                        binding instanceof Seen.ChangeBinding(var stateClass)
                                ? Stream.of(stateClass)
                                : null)
                .flatMap(stateClass ->
                        findUndeclaredType(stateClass, changeableStateTypes()).stream())
                .findFirst()
                .ifPresent(undeclaredClass -> {
                    throw undeclaredTypeError(stepConstraint.record(), undeclaredClass);
                });
    }

    private void checkSpecification(Class<?> specificationClass) {
        if (!setup.roles().isEmpty()
                || setup.shared().isEmpty()
                || setup.ghost().isPresent()
                || setup.faults().happen()) {
            throw Mistake.malformed(
                    specificationClass,
                    ("the specification %s must consist of shared variables only"
                                    + " (roles: %s, initial shared values: %s)")
                            .formatted(
                                    specificationClass.getSimpleName(),
                                    setup.roles().size(),
                                    setup.shared().size()),
                    "Declare its state with `.shared(…)`, and remove all hosts, ghost"
                            + " variables and faults from its setup.");
        }
    }

    private void checkCrashes(Model model, Faults.Crashes<?> crashes) {
        var declarationCount =
                setup.faults().crashes().stream()
                        .filter(otherCrashes -> otherCrashes.state() == crashes.state())
                        .count();
        if (declarationCount > 1 || roleStateClasses().noneMatch(crashes.state()::equals)) {
            throw Mistake.malformed(
                    model.type(),
                    "crashes of %s are declared twice or for an unknown role (roles: %s)"
                            .formatted(
                                    crashes.state().getSimpleName(),
                                    formatTypeNames(roleStateClasses())),
                    declarationCount > 1
                            ? "Remove one of the calls, or list both outcomes with `crashesOneOf`."
                            : "Pass `crashes` the same state class as `hosts(…)`.");
        }
    }

    /// Rejects a maximum clock skew of 0 if there are several hosts. A step advances only one
    /// host's clock, so no clock could advance without exceeding that skew.
    private void checkClocks(Model model, Faults.Clocks clocks) {
        int hostCount = setup.roles().stream().mapToInt(Setup.Role::hosts).sum();
        if (clocks.skew() == 0 && clocks.last() > 0 && hostCount > 1) {
            throw new Mistake(
                            Mistake.Kind.BAD_BOUNDS,
                            Mistake.Site.of(model.type(), "setup"),
                            "clocks with a skew of 0 can never advance (last tick: %s, hosts: %s)"
                                    .formatted(clocks.last(), hostCount),
                            "Clocks tick one at a time, so they must be allowed to"
                                    + " differ. Use a skew of at least 1.")
                    .asException();
        }
    }

    private void checkClockParameter(ActionType actionType) {
        boolean readsClock =
                actionType.parameters().stream()
                        .anyMatch(parameter -> parameter.type() == Clock.class);
        if (readsClock && actionType.isOfNoHost()) {
            throw Mistake.malformed(
                    actionType.record(),
                    "an action without a host cannot read a clock: " + actionType.name(),
                    "Only hosts have clocks. Implement HostSharedAction instead.");
        }
    }

    private void check(ActionType actionType) {
        checkClockParameter(actionType);
        if (changeableStateTypes()
                .noneMatch(stateType -> actionType.state().isAssignableFrom(stateType))) {
            throw Mistake.malformed(
                    actionType.record(),
                    "the action %s changes the state %s, but the setup declares %s"
                            .formatted(
                                    actionType.name(),
                                    actionType.state().getSimpleName(),
                                    formatTypeNames(changeableStateTypes())),
                    "Add hosts with this state to the setup, or correct the action's"
                            + " type argument.");
        }
        actionType
                .other()
                .filter(otherStateClass ->
                        roleStateClasses().noneMatch(otherStateClass::isAssignableFrom))
                .ifPresent(otherStateClass -> {
                    throw Mistake.malformed(
                            actionType.record(),
                            ("the action %s reads hosts with the state %s, but the"
                                            + " setup declares %s")
                                    .formatted(
                                            actionType.name(),
                                            otherStateClass.getSimpleName(),
                                            formatTypeNames(roleStateClasses())),
                            "Add hosts with this state to the setup, or correct the"
                                    + " action's type argument.");
                });
        actionType.shared().ifPresent(sharedType -> checkSharedVariables(actionType, sharedType));
        var network = setup.network();
        if (ReadInbox.class.isAssignableFrom(actionType.record()) && network.consumes()) {
            throw Mistake.malformed(
                    actionType.record(),
                    ("the ReadInbox action %s requires the duplicating network, but"
                                    + " the network is %s")
                            .formatted(actionType.name(), network.label()),
                    "This network removes delivered packets. Use Receive, and store"
                            + " the messages in the host state.");
        }
        if (ReadInbox.class.isAssignableFrom(actionType.record())
                && setup.faults().partitions() > 0) {
            throw Mistake.malformed(
                    actionType.record(),
                    ("the ReadInbox action %s cannot be combined with network"
                                    + " partitions (the setup allows %s)")
                            .formatted(actionType.name(), setup.faults().partitions()),
                    "Use Receive and store the messages in the host state, or remove"
                            + " the partitions: the duplicating network already allows"
                            + " arbitrary delays.");
        }
    }

    private void checkSharedVariables(ActionType actionType, Class<?> sharedType) {
        if (setup.shared().isEmpty() || !setup.shared().stream().allMatch(sharedType::isInstance)) {
            throw Mistake.malformed(
                    actionType.record(),
                    ("the action %s reads the shared variables %s, but the setup" + " declares %s")
                            .formatted(
                                    actionType.name(),
                                    sharedType.getSimpleName(),
                                    formatTypeNames(sharedAndGhostTypes())),
                    "Add `.shared(new %s(…))` to the setup.".formatted(sharedType.getSimpleName()));
        }
    }

    /// A ghost that names no role would never be updated, and its claims would hold vacuously.
    private void checkObservedState(Class<?> ghostClass) {
        var undeclared =
                Ghosts.observedState(ghostClass)
                        .flatMap(it -> findUndeclaredType(it, roleStateClasses()));
        if (undeclared.isPresent()) {
            throw Mistake.malformed(
                    ghostClass,
                    "the ghost %s reads hosts of the type %s, but the setup declares %s"
                            .formatted(
                                    ghostClass.getSimpleName(),
                                    undeclared.get().getSimpleName(),
                                    formatTypeNames(roleStateClasses())),
                    "For HostGhost, use the state class passed to `hosts(…)`.");
        }
    }

    private void checkOneGhost(ClaimType claim, Component component) {
        Class<?> type =
                switch (component) {
                    case Component.GhostVariables(var ghostClass) -> ghostClass;
                    case Component.Changes(var stateClass) -> stateClass;
                    default -> Void.class;
                };
        if (setup.ghosts().stream().filter(type::isInstance).count() > 1) {
            throw Mistake.malformed(
                    claim.record(),
                    "the claim %s reads a %s, but several ghosts have that type"
                            .formatted(claim.name(), type.getSimpleName()),
                    "Use the record of one ghost as the component's type.");
        }
    }

    private void check(ClaimType claimType) {
        if (claimType.readsOrder() && !setup.network().ordered()) {
            throw Mistake.malformed(
                    claimType.record(),
                    "the claim %s has a Queued component, but the network is %s"
                            .formatted(claimType.name(), setup.network().label()),
                    "Use Packet<…>, or declare an ordered network, such as"
                            + " `.over(Network.ORDERED)`.");
        }
        Stream.concat(claimType.components().stream(), claimType.witness().stream())
                .forEach(it -> checkOneGhost(claimType, it));
        Stream.concat(claimType.components().stream(), claimType.witness().stream())
                .flatMap(component -> findUndeclaredType(component).stream())
                .findFirst()
                .ifPresent(undeclaredClass -> {
                    throw undeclaredTypeError(claimType.record(), undeclaredClass);
                });
    }

    private MistakeException undeclaredTypeError(Class<?> claimClass, Class<?> undeclaredClass) {
        return Mistake.malformed(
                claimClass,
                "the claim %s refers to %s, but the setup declares %s"
                        .formatted(
                                claimClass.getSimpleName(),
                                undeclaredClass.getSimpleName(),
                                formatTypeNames(
                                        Stream.concat(roleStateClasses(), sharedAndGhostTypes()))),
                "For At and Change, use the state class passed to `hosts(…)`, not a"
                        + " subtype. Declare shared or ghost variables in the setup.");
    }

    /// Returns the state type that a claim's parameter `component` refers to, if that type is
    /// missing from the model's setup. Returns empty if the type is declared or the parameter
    /// refers to none.
    private Optional<Class<?>> findUndeclaredType(Component component) {
        return switch (component) {
            case Component.Hosts(var stateClass) ->
                    findUndeclaredType(stateClass, roleStateClasses());
            case Component.AllHosts(var stateClass) ->
                    findUndeclaredType(stateClass, roleStateClasses());
            case Component.Changes(var stateClass) ->
                    findUndeclaredType(
                            stateClass, Stream.concat(roleStateClasses(), sharedAndGhostTypes()));
            case Component.SharedVariables(var type) ->
                    findUndeclaredType(type, sharedAndGhostTypes());
            case Component.GhostVariables(var type) ->
                    findUndeclaredType(type, sharedAndGhostTypes());
            case Component.Packets _,
                    Component.QueuedPackets _,
                    Component.AllPackets _,
                    Component.AllCopies _,
                    Component.Abstraction _,
                    Component.Inboxes _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ ->
                    Optional.empty();
        };
    }

    private static Optional<Class<?>> findUndeclaredType(
            Class<?> type, Stream<Class<?>> declaredTypes) {
        return declaredTypes.anyMatch(type::isAssignableFrom)
                ? Optional.empty()
                : Optional.of(type);
    }

    private Stream<Class<?>> roleStateClasses() {
        return setup.roles().stream().map(Setup.Role::state);
    }

    private Stream<Class<?>> changeableStateTypes() {
        return Stream.concat(roleStateClasses(), setup.shared().stream().map(Object::getClass));
    }

    private Stream<Class<?>> sharedAndGhostTypes() {
        return Stream.concat(setup.shared().stream(), setup.ghosts().stream())
                .map(Object::getClass);
    }

    private static String formatTypeNames(Stream<Class<?>> types) {
        var typeNames = types.map(Class::getSimpleName).distinct().toList();
        return typeNames.isEmpty() ? "none" : "only " + String.join(", ", typeNames);
    }
}
