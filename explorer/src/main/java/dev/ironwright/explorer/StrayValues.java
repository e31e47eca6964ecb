package dev.ironwright.explorer;

import dev.ironwright.protocols.HostId;

import java.util.List;

/// The values in a search's states and packets that contradict the model's declarations.
///
/// @param unknownHosts the ids that belong to no host, sorted by name
/// @param excesses one value for each component that leaves its `@Range` or `@AtMost`
public record StrayValues(List<HostId> unknownHosts, List<Excess> excesses) {

    public static final StrayValues NONE = new StrayValues(List.of(), List.of());

    /// A value outside its declared domain.
    ///
    /// @param component a name such as `Host.term`
    /// @param description a phrase that continues that name
    public record Excess(String component, String description) {}

    public StrayValues {
        unknownHosts = List.copyOf(unknownHosts);
        excesses = List.copyOf(excesses);
    }
}
