package dev.ironwright.diagrams.picture;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/// A change of a host's role in its protocol, such as from candidate to leader.
///
/// The role is the first box in the host's picture whose label is in capitals. Without such a box,
/// it is the class of the host's state together with the values of its enum fields.
///
/// @param stateIndex the first state with the new role
public record RoleChange(int stateIndex, HostId host, String oldRole, String newRole) {

    /// Returns the role changes of a trace, in order. Runs the model's pictures.
    public static List<RoleChange> findAll(Instance instance, Trace trace) {
        var states = trace.states();
        var shapesByState = StatePictures.drawHosts(instance, states);
        var changes = new ArrayList<RoleChange>();
        for (int stateIndex = 1; stateIndex < states.size(); stateIndex++) {
            for (int hostIndex = 0;
                    hostIndex < states.get(stateIndex).hosts().size();
                    hostIndex++) {
                var hostBefore = states.get(stateIndex - 1).hosts().get(hostIndex);
                var hostAfter = states.get(stateIndex).hosts().get(hostIndex);
                var oldLabel = findRoleLabel(shapesByState.get(stateIndex - 1), hostAfter.id());
                var newLabel = findRoleLabel(shapesByState.get(stateIndex), hostAfter.id());
                var change =
                        oldLabel.isPresent() && newLabel.isPresent()
                                ? new RoleChange(
                                        stateIndex, hostAfter.id(), oldLabel.get(), newLabel.get())
                                : ofFields(
                                        stateIndex,
                                        hostAfter.id(),
                                        hostBefore.state(),
                                        hostAfter.state());
                if (!change.oldRole.equals(change.newRole)) {
                    changes.add(change);
                }
            }
        }
        return changes;
    }

    private static Optional<String> findRoleLabel(Map<HostId, Shape> shapesByHost, HostId host) {
        return Optional.ofNullable(shapesByHost.get(host))
                .flatMap(HostRole::findRoleBox)
                .map(Shape::label);
    }

    private static RoleChange ofFields(
            int stateIndex, HostId host, Object oldState, Object newState) {
        if (oldState instanceof Enum<?> oldConstant && newState instanceof Enum<?> newConstant) {
            return new RoleChange(stateIndex, host, oldConstant.name(), newConstant.name());
        }
        if (oldState.getClass() != newState.getClass() || !(newState instanceof Record)) {
            return new RoleChange(
                    stateIndex,
                    host,
                    oldState.getClass().getSimpleName(),
                    newState.getClass().getSimpleName());
        }
        var oldValues = new StringJoiner(", ");
        var newValues = new StringJoiner(", ");
        for (var field : Records.components(newState.getClass())) {
            if (Records.get(field, oldState) instanceof Enum<?> oldConstant
                    && Records.get(field, newState) instanceof Enum<?> newConstant
                    && !oldConstant.equals(newConstant)) {
                oldValues.add(oldConstant.name());
                newValues.add(newConstant.name());
            }
        }
        return new RoleChange(stateIndex, host, oldValues.toString(), newValues.toString());
    }

    /// Returns a text such as `server1: CANDIDATE → LEADER`.
    public String describe() {
        return "%s: %s → %s".formatted(host, oldRole, newRole);
    }
}
