package dev.ironwright.prover.value;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The symbolic counterpart of a `Setup`.
///
/// @param initialShared the possible initial values of the shared variables, if there are any
/// @param restrictsInitialStates whether there are `where` conditions, which are not translated
public record Layout(
        List<Role> roles,
        Network network,
        Optional<SymbolicCollection> initialShared,
        Map<Class<?>, Value> initialGhosts,
        boolean restrictsInitialStates,
        SymbolicFaults faults,
        Optional<SymbolicClocks.Limits> clocks) {

    public static final Layout EMPTY =
            new Layout(
                    List.of(),
                    new Setup().network(),
                    Optional.empty(),
                    Map.of(),
                    false,
                    SymbolicFaults.NONE,
                    Optional.empty());

    /// The symbolic counterpart of a `Local`.
    public record HostContext(Layout layout, Role role, Value self) {}

    public Role role(Class<?> stateClass) {
        return roles.stream()
                .filter(role -> role.stateClass() == stateClass)
                .findFirst()
                .orElseThrow(() ->
                        new UnsupportedConstructException(
                                stateClass.getSimpleName()
                                        + " in place of the state record of a role",
                                "Name the record that the setup passes to hosts(…)."));
    }

    public SymbolicCollection hosts() {
        return roles.stream()
                .map(Role::hosts)
                .reduce(SymbolicCollection::concat)
                .orElse(SymbolicCollection.EMPTY);
    }

    public Layout withRole(Role role) {
        return new Layout(
                Values.append(roles, role),
                network,
                initialShared,
                initialGhosts,
                restrictsInitialStates,
                faults,
                clocks);
    }

    public Layout withNetwork(Network newNetwork) {
        return new Layout(
                roles,
                newNetwork,
                initialShared,
                initialGhosts,
                restrictsInitialStates,
                faults,
                clocks);
    }

    public Layout withShared(SymbolicCollection initialValues) {
        return new Layout(
                roles,
                network,
                Optional.of(initialValues),
                initialGhosts,
                restrictsInitialStates,
                faults,
                clocks);
    }

    public Layout withGhost(Class<?> type, Value initialValue) {
        var all = new LinkedHashMap<>(initialGhosts);
        all.put(type, initialValue);
        return withGhosts(all);
    }

    public Layout withGhosts(Map<Class<?>, Value> initialValues) {
        return new Layout(
                roles,
                network,
                initialShared,
                initialValues,
                restrictsInitialStates,
                faults,
                clocks);
    }

    public Layout withRestrictedInitialStates() {
        return new Layout(roles, network, initialShared, initialGhosts, true, faults, clocks);
    }

    public Layout withFaults(SymbolicFaults newFaults) {
        return new Layout(
                roles,
                network,
                initialShared,
                initialGhosts,
                restrictsInitialStates,
                newFaults,
                clocks);
    }

    public Layout withClocks(SymbolicClocks.Limits limits) {
        return new Layout(
                roles,
                network,
                initialShared,
                initialGhosts,
                restrictsInitialStates,
                faults,
                Optional.of(limits));
    }
}
