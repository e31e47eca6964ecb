package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/// Detects actions that mutate their input states, messages or shared variables, by hashing
/// those values again. The caller must hold the lock on the tables.
final class UnchangedValues {

    private final Tables tables;

    /// The slots and ids already checked.
    private final Set<Long> checkedKeys = new HashSet<>();

    UnchangedValues(Tables tables) {
        this.tables = tables;
    }

    /// Returns true if all inputs of a cell still have their original hashes.
    boolean of(LocalCell stepResult) {
        assert Thread.holdsLock(tables);
        var key = stepResult.key();
        int inputId = (int) key.read();
        return switch (stepResult.action().action()) {
            case SharedAction<?> _ ->
                    unchanged(tables.sharedSlot(), tables.sharedValues(), key.state());
            case ReadHosts<?, ?> _ ->
                    unchanged(tables.sharedSlot(), tables.sharedValues(), key.state())
                            && hostsUnchanged(tables.rowTable().hostsReader(key.action()), inputId);
            case HostAction<?> _, ReadInbox<?, ?> _ -> hostUnchanged(key);
            case PairAction<?, ?> _ -> {
                int partnerHost = tables.cellTable().otherHost(key);
                yield hostUnchanged(key)
                        && unchanged(partnerHost, tables.states(partnerHost), inputId);
            }
            case HostSharedAction<?, ?> _ ->
                    hostUnchanged(key)
                            && unchanged(tables.sharedSlot(), tables.sharedValues(), inputId);
            case Receive<?, ?> _ -> {
                var channel = tables.channelAt((int) (key.read() >> Integer.SIZE));
                yield hostUnchanged(key) && unchanged(channel.slot(), channel.messages(), inputId);
            }
        };
    }

    private boolean hostUnchanged(LocalCell.Key key) {
        return unchanged(key.host(), tables.states(key.host()), key.state());
    }

    private boolean hostsUnchanged(HostsReader hostsReader, int states) {
        var hosts = hostsReader.hosts();
        return IntStream.range(0, hosts.length)
                .allMatch(index ->
                        unchanged(
                                hosts[index],
                                tables.states(hosts[index]),
                                hostsReader.state(states, index)));
    }

    private boolean unchanged(int slot, Interner values, int id) {
        return !checkedKeys.add((long) slot << Integer.SIZE | id) || values.unchanged(id);
    }
}
