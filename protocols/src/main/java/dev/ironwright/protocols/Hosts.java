package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.collect.SearchableList;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// All hosts with the state type `H`, for a [Claim] that needs them together, as in counting a
/// quorum.
///
/// @param all the hosts, in index order
public record Hosts<H>(List<At<H>> all) implements Iterable<At<H>> {

    public Hosts {
        all = all instanceof SearchableList ? all : List.copyOf(all);
    }

    @Override
    public Iterator<At<H>> iterator() {
        return all.iterator();
    }

    /// Returns the hosts with their states, in index order.
    public Stream<At<H>> stream() {
        return all.stream();
    }

    /// Returns the state of each host, in index order.
    public Stream<H> states() {
        return all.stream().map(At::state);
    }

    /// Returns the state of a host.
    ///
    /// @throws IllegalArgumentException if the host is not in this role
    public H state(HostId host) {
        var candidates =
                all instanceof SearchableList
                        ? stream().filter(it -> it.id().equals(host)).toList()
                        : all;
        for (var hostWithState : candidates) {
            if (hostWithState.id().equals(host)) {
                return hostWithState.state();
            }
        }
        throw new IllegalArgumentException(
                "the host %s is not in this role; use one of %s"
                        .formatted(host, all.stream().map(At::id).toList()));
    }

    /// Returns the number of hosts.
    public int size() {
        return all.size();
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
