package dev.ironwright.explorer.analysis;

import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// Provides thread-safe access to the host states, packets and crashes that a search has
/// encountered.
public final class ReachedValues {

    private final Tables tables;

    public ReachedValues(Tables tables) {
        this.tables = tables;
    }

    /// Returns the fingerprint delta between two contents of a channel.
    public long change(Channel channel, int before, int after) {
        return channel.word(after) - channel.word(before);
    }

    /// See [Channel#packets].
    public List<Packet<?>> packets(Channel channel, int content) {
        synchronized (tables) {
            return channel.packets(content);
        }
    }

    /// Returns every state that a host has been in, by id.
    public List<Object> everIn(int host) {
        synchronized (tables) {
            return tables.states(host).values();
        }
    }

    /// Returns the outcome of every crash evaluated so far.
    public List<HostCrash> crashes() {
        synchronized (tables) {
            return tables.rowTable().crashes();
        }
    }

    /// Returns every packet that has been sent.
    public List<Packet<?>> everSent() {
        synchronized (tables) {
            return Arrays.stream(tables.channels())
                    .flatMap(each -> each.everSent().stream())
                    .toList();
        }
    }

    /// Returns the id of a content restricted to the packets that match.
    public int contentOnly(Channel channel, int content, Predicate<Packet<?>> packetFilter) {
        synchronized (tables) {
            return channel.contentOf(
                    channel.packets(content).stream()
                            .filter(packetFilter)
                            .<Message>map(Packet::message)
                            .toList());
        }
    }
}
