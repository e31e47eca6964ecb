package dev.ironwright.invariants.conform;

import com.google.common.collect.Iterators;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A packet as a log line describes it, possibly in part.
///
/// @param peer the sender of a received packet, or the destination of a sent one
/// @param exact the received packet, if the line describes all of it
record LoggedPacket(
        JsonObject json,
        Optional<HostId> peer,
        Predicate<Message> message,
        Optional<Packet<?>> exact) {

    boolean matches(HostId otherHost, Message otherMessage) {
        return peer.map(otherHost::equals).orElse(true) && message.test(otherMessage);
    }

    /// Returns whether the logged packets correspond one to one to the sent packets.
    ///
    /// @param isOrdered whether the packets for each destination must be in the same order
    static boolean matchAll(List<LoggedPacket> logged, List<Packet<?>> sent, boolean isOrdered) {
        if (logged.size() != sent.size()) {
            return false;
        }
        if (!isOrdered) {
            var assigned = new HashMap<Integer, LoggedPacket>();
            return logged.stream().allMatch(it -> it.assign(sent, assigned, new HashSet<>()));
        }
        var remaining = new ArrayList<>(sent);
        for (var packet : logged) {
            int index =
                    Iterators.indexOf(
                            remaining.iterator(),
                            it -> packet.peer.equals(Optional.of(it.destination())));
            if (index < 0 || !packet.message.test(remaining.remove(index).message())) {
                return false;
            }
        }
        return true;
    }

    /// Extends a bipartite matching along an augmenting path.
    private boolean assign(
            List<Packet<?>> sent, Map<Integer, LoggedPacket> assigned, Set<Integer> visited) {
        for (int offset = 0; offset < sent.size(); offset++) {
            int index = (assigned.size() + offset) % sent.size();
            if (matches(sent.get(index).destination(), sent.get(index).message())
                    && visited.add(index)) {
                var rival = assigned.get(index);
                if (rival == null || rival.assign(sent, assigned, visited)) {
                    assigned.put(index, this);
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
