package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.model.StepLimit.Seen;

import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates a model against its setup. For example, it rejects a claim about an undeclared
/// role, which would hold vacuously.
record WellFormed(Setup setup) {

    void check(Model model) {
        var names = new HashSet<String>();
        for (var role : setup.roles()) {
            if (!names.add(role.name())) {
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
        setup.faults().crashes().forEach(each -> checkCrashes(model, each));
        setup.faults().clocks().ifPresent(each -> checkClocks(model, each));
        if (Capacity.of(setup).isPresent() && !setup.network().consumes()) {
            throw Mistake.malformed(
                    model.type(),
                    "channels cannot have a capacity on a network that keeps"
                            + " delivered packets: "
                            + setup.network().label(),
                    "Choose another network, such as `.over(Network.ORDERED)`, or remove"
                            + " `.capacity(…)`.");
        }
        model.actions().forEach(this::check);
        model.claims().forEach(this::check);
        model.limits().forEach(this::check);
    }

    private void check(StepLimit limit) {
        limit.components().stream()
                .flatMap(
                        seen -> seen instanceof Seen.TheChange(var state) ? Stream.of(state) : null)
                .flatMap(state -> undeclaredType(state, changeableStateTypes()).stream())
                .findFirst()
                .ifPresent(undeclared -> {
                    throw undeclaredTypeError(limit.record(), undeclared);
                });
    }

    private void checkSpecification(Class<?> type) {
        if (!setup.roles().isEmpty()
                || setup.shared().isEmpty()
                || setup.ghost().isPresent()
                || setup.faults().happen()) {
            throw Mistake.malformed(
                    type,
                    ("the specification %s must consist of shared variables only"
                                    + " (roles: %d, initial shared values: %d)")
                            .formatted(
                                    type.getSimpleName(),
                                    setup.roles().size(),
                                    setup.shared().size()),
                    "Declare its state with `.shared(…)`, and remove all hosts, ghost"
                            + " variables and faults from its setup.");
        }
    }

    private void checkCrashes(Model model, Faults.Crashes<?> crashes) {
        var declarations =
                setup.faults().crashes().stream().filter(c -> c.state() == crashes.state()).count();
        if (declarations > 1 || roles().noneMatch(crashes.state()::equals)) {
            throw Mistake.malformed(
                    model.type(),
                    "crashes of %s are declared twice or for an unknown role (roles: %s)"
                            .formatted(crashes.state().getSimpleName(), names(roles())),
                    declarations > 1
                            ? "Remove one of the calls, or list both outcomes with `crashesOneOf`."
                            : "Pass `crashes` the same state class as `hosts(…)`.");
        }
    }

    /// Rejects a maximum clock skew of 0 if there are several hosts. Clocks tick one at a
    /// time, so no clock could ever advance.
    private void checkClocks(Model model, Faults.Clocks clocks) {
        int hosts = setup.roles().stream().mapToInt(Setup.Role::hosts).sum();
        if (clocks.skew() == 0 && clocks.last() > 0 && hosts > 1) {
            throw new Mistake(
                            Mistake.Kind.BAD_BOUNDS,
                            Mistake.Site.of(model.type(), "setup"),
                            "clocks with a skew of 0 can never advance (last tick: %d, hosts: %d)"
                                    .formatted(clocks.last(), hosts),
                            "Clocks tick one at a time, so they must be allowed to"
                                    + " differ. Use a skew of at least 1.")
                    .asException();
        }
    }

    private void checkClockParameter(ActionType type) {
        boolean reads = type.parameters().stream().anyMatch(p -> p.type() == Clock.class);
        if (reads && type.isOfNoHost()) {
            throw Mistake.malformed(
                    type.record(),
                    "an action without a host cannot read a clock: " + type.name(),
                    "Only hosts have clocks. Implement HostSharedAction instead.");
        }
    }

    private void check(ActionType type) {
        checkClockParameter(type);
        if (changeableStateTypes().noneMatch(each -> type.state().isAssignableFrom(each))) {
            throw Mistake.malformed(
                    type.record(),
                    "the action %s changes the state %s, but the setup declares %s"
                            .formatted(
                                    type.name(),
                                    type.state().getSimpleName(),
                                    names(changeableStateTypes())),
                    "Add hosts with this state to the setup, or correct the action's"
                            + " type argument.");
        }
        type.other()
                .filter(other -> roles().noneMatch(other::isAssignableFrom))
                .ifPresent(other -> {
                    throw Mistake.malformed(
                            type.record(),
                            ("the action %s reads hosts with the state %s, but the"
                                            + " setup declares %s")
                                    .formatted(type.name(), other.getSimpleName(), names(roles())),
                            "Add hosts with this state to the setup, or correct the"
                                    + " action's type argument.");
                });
        type.shared().ifPresent(sharedType -> checkShared(type, sharedType));
        var network = setup.network();
        if (ReadInbox.class.isAssignableFrom(type.record()) && network.consumes()) {
            throw Mistake.malformed(
                    type.record(),
                    ("the ReadInbox action %s requires the duplicating network, but"
                                    + " the network is %s")
                            .formatted(type.name(), network.label()),
                    "This network removes delivered packets. Use Receive, and store"
                            + " the messages in the host state.");
        }
        if (ReadInbox.class.isAssignableFrom(type.record()) && setup.faults().partitions() > 0) {
            throw Mistake.malformed(
                    type.record(),
                    ("the ReadInbox action %s cannot be combined with network"
                                    + " partitions (the setup allows %d)")
                            .formatted(type.name(), setup.faults().partitions()),
                    "Use Receive and store the messages in the host state, or remove"
                            + " the partitions: the duplicating network already allows"
                            + " arbitrary delays.");
        }
    }

    private void checkShared(ActionType type, Class<?> sharedType) {
        if (setup.shared().isEmpty() || !setup.shared().stream().allMatch(sharedType::isInstance)) {
            throw Mistake.malformed(
                    type.record(),
                    ("the action %s reads the shared variables %s, but the setup" + " declares %s")
                            .formatted(
                                    type.name(),
                                    sharedType.getSimpleName(),
                                    names(variableTypes())),
                    "Add `.shared(new %s(…))` to the setup.".formatted(sharedType.getSimpleName()));
        }
    }

    private void check(ClaimType type) {
        Stream.concat(type.components().stream(), type.witness().stream())
                .flatMap(component -> undeclaredType(component).stream())
                .findFirst()
                .ifPresent(undeclared -> {
                    throw undeclaredTypeError(type.record(), undeclared);
                });
    }

    private MistakeException undeclaredTypeError(Class<?> claim, Class<?> undeclared) {
        return Mistake.malformed(
                claim,
                "the claim %s refers to %s, but the setup declares %s"
                        .formatted(
                                claim.getSimpleName(),
                                undeclared.getSimpleName(),
                                names(Stream.concat(roles(), variableTypes()))),
                "For At and Change, use the state class passed to `hosts(…)`, not a"
                        + " subtype. Declare shared or ghost variables in the setup.");
    }

    /// Returns the state type that a claim's parameter refers to if the model's setup does not
    /// declare that type, and empty otherwise.
    private Optional<Class<?>> undeclaredType(Component component) {
        return switch (component) {
            case Component.Hosts(var state) -> undeclaredType(state, roles());
            case Component.AllHosts(var state) -> undeclaredType(state, roles());
            case Component.Changes(var state) ->
                    undeclaredType(state, Stream.concat(roles(), variableTypes()));
            case Component.SharedVariables(var type) -> undeclaredType(type, variableTypes());
            case Component.GhostVariables(var type) -> undeclaredType(type, variableTypes());
            case Component.Packets _,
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

    private static Optional<Class<?>> undeclaredType(
            Class<?> type, Stream<Class<?>> declaredTypes) {
        return declaredTypes.anyMatch(type::isAssignableFrom)
                ? Optional.empty()
                : Optional.of(type);
    }

    private Stream<Class<?>> roles() {
        return setup.roles().stream().map(Setup.Role::state);
    }

    private Stream<Class<?>> changeableStateTypes() {
        return Stream.concat(roles(), setup.shared().stream().map(Object::getClass));
    }

    private Stream<Class<?>> variableTypes() {
        return Stream.concat(setup.shared().stream(), setup.ghost().stream()).map(Object::getClass);
    }

    private static String names(Stream<Class<?>> types) {
        var names = types.map(Class::getSimpleName).distinct().toList();
        return names.isEmpty() ? "none" : "only " + String.join(", ", names);
    }
}
