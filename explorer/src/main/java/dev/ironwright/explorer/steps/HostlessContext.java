package dev.ironwright.explorer.steps;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// The placeholder `Local` context passed to actions in a model that has only shared variables
/// and no hosts.
public record HostlessContext(Instance instance) implements Local {

    @Override
    public HostId self() {
        return new HostId("shared", 0);
    }

    @Override
    public List<HostId> hosts() {
        return instance.hosts();
    }

    @Override
    public List<HostId> hosts(Class<?> roleClass) {
        throw new IllegalArgumentException(
                "the model has no hosts, so it has no role " + roleClass.getSimpleName());
    }

    @Override
    public List<HostId> role() {
        return List.of();
    }
}
