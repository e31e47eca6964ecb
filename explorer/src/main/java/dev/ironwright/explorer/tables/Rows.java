package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.Ticks;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.InboxActions.InboxAction;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.explorer.tables.RowMoves.From;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Looks up the transitions of a model's actions by the ids of their inputs, building each
/// [Row] on first use.
///
/// There are seven kinds of input: a host state alone, or with an incoming channel, an inbox,
/// another host's state or the shared variables; and the shared variables alone, or with the
/// states of all hosts of a role.
final class Rows {

    private final Tables tables;
    private final Cells stepCache;
    private final RowMoves moves;
    private final Instance instance;
    private final int[][] localActions;
    private final Deliveries deliveries;
    private final int[][] hostSharedActions;
    private final int[] hostsWithLocalActions;
    private final int[] hostsWithSharedActions;
    final RowMap[] localRows;
    final RowMap[] hostSharedRows;
    final RowMap sharedOnlyRows = new RowMap();

    private final int[] sharedOnlyActions;
    final List<HostsReader> hostsReaders;
    final InboxAction[] readers;
    final List<HostPair> pairs;
    private final RowList rowList;
    private final int tick;

    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    /// @param hostsReaders the readers of the `ReadHosts` actions
    Rows(
            Tables tables,
            Cells stepCache,
            RowList rowList,
            int tick,
            List<HostsReader> hostsReaders) {
        this.tables = tables;
        this.stepCache = stepCache;
        moves = new RowMoves(tables, stepCache);
        this.rowList = rowList;
        this.tick = tick;
        instance = tables.instance();
        localActions = ActionsByHost.of(instance, HostAction.class, tick);
        deliveries = new Deliveries(tables, stepCache, tick);
        hostSharedActions = ActionsByHost.of(instance, HostSharedAction.class, tick);
        hostsWithLocalActions = ActionsByHost.hostsWith(localActions);
        hostsWithSharedActions = ActionsByHost.hostsWith(hostSharedActions);
        localRows = mapForEachHost();
        hostSharedRows = mapForEachHost();
        sharedOnlyActions = actions().filter(i -> action(i) instanceof SharedAction<?>).toArray();
        this.hostsReaders = hostsReaders;
        readers = new InboxActions(tables, tick).all();
        pairs = HostPair.of(instance, tick);
    }

    private RowMap[] mapForEachHost() {
        return IntStream.range(0, tables.hosts())
                .mapToObj(_ -> new RowMap())
                .toArray(RowMap[]::new);
    }

    private IntStream actions() {
        return IntStream.range(0, instance.actions().size())
                .filter(i -> Ticks.of(instance.actions().get(i)) == tick);
    }

    private Action<?> action(int index) {
        return instance.actions().get(index).action();
    }

    Deliveries deliveries() {
        return deliveries;
    }

    int maxRows() {
        int hosts = tables.hosts();
        return (2 + hosts) * hosts + readers.length + pairs.size() + 1 + hostsReaders.size();
    }

    /// See [Tables#rowsOf].
    int of(int[] state, Row[] into) {
        int count = 0;
        for (int host : hostsWithLocalActions) {
            into[count++] = localRow(host, state[host]);
        }
        for (var channel : tables.channels()) {
            var row = deliveries(channel, state);
            if (row != null) {
                into[count++] = row;
            }
        }
        for (var reader : readers) {
            into[count++] = inboxRow(reader, state);
        }
        for (var pair : pairs) {
            into[count++] = pair(pair, state[pair.host()], state[pair.other()]);
        }
        for (int host : hostsWithSharedActions) {
            into[count++] = hostSharedRow(host, state[host], state[tables.sharedSlot()]);
        }
        if (sharedOnlyActions.length > 0) {
            into[count++] = sharedOnlyRow(state[tables.sharedSlot()]);
        }
        for (var hostsReader : hostsReaders) {
            into[count++] = hosts(hostsReader, state[tables.sharedSlot()], hostsReader.id(state));
        }
        return count;
    }

    /// Returns the clock value that these actions read, or [Ticks#ANY].
    int tick() {
        return tick;
    }

    /// Returns the sources of the rows of [#of], in the same order.
    List<RowSource> sources() {
        var rowSources = new ArrayList<RowSource>();
        for (int host : hostsWithLocalActions) {
            var source = new RowSource(new int[] {host}, state -> localRow(host, state[host]));
            rowSources.add(source.by(host).reading(new StepInput.Own(localActions[host])));
        }
        for (var channel : tables.channels()) {
            if (tick == Ticks.ANY || deliveries.hasReceiveActions(channel.to())) {
                rowSources.add(source(channel));
            }
        }
        for (var reader : readers) {
            var source = new RowSource(inboxSlots(reader), state -> inboxRow(reader, state));
            var input = new StepInput.Inbox(new int[] {reader.action()}, reader.reader());
            rowSources.add(source.by(reader.host()).reading(input));
        }
        for (var pair : pairs) {
            int[] slots = {pair.host(), pair.other()};
            var source =
                    new RowSource(
                            slots, state -> pair(pair, state[pair.host()], state[pair.other()]));
            var input = new StepInput.Other(pair.actions(), pair.other());
            rowSources.add(source.by(pair.host()).with(pair.other()).reading(input));
        }
        addSharedSources(rowSources);
        return rowSources;
    }

    private RowSource source(Channel channel) {
        int[] slots = {channel.to(), channel.slot()};
        var source =
                new RowSource(slots, state -> deliveries(channel, state))
                        .by(channel.to())
                        .from(channel.from());
        return deliveries.includeLosses()
                ? source
                : source.reading(
                        new StepInput.Delivery(
                                deliveries.actions(channel.to()),
                                channel,
                                (state, message) -> packet(channel, state, message)));
    }

    private void addSharedSources(List<RowSource> rowSources) {
        int shared = tables.sharedSlot();
        for (int host : hostsWithSharedActions) {
            int[] slots = {host, shared};
            var source =
                    new RowSource(slots, state -> hostSharedRow(host, state[host], state[shared]));
            rowSources.add(
                    source.by(host).reading(new StepInput.Other(hostSharedActions[host], shared)));
        }
        if (sharedOnlyActions.length > 0) {
            var source = new RowSource(new int[] {shared}, state -> sharedOnlyRow(state[shared]));
            rowSources.add(source.reading(new StepInput.Own(sharedOnlyActions)));
        }
        for (var hostsReader : hostsReaders) {
            int[] slots =
                    IntStream.concat(IntStream.of(hostsReader.hosts()), IntStream.of(shared))
                            .toArray();
            var source =
                    new RowSource(
                            slots,
                            state -> hosts(hostsReader, state[shared], hostsReader.id(state)));
            int[] action = {hostsReader.action()};
            rowSources.add(source.reading(new StepInput.AllHosts(action, hostsReader.hosts())));
        }
    }

    private int[] inboxSlots(InboxAction reader) {
        var channels = Stream.of(tables.channels()).filter(reader.reader()::covers);
        return IntStream.concat(IntStream.of(reader.host()), channels.mapToInt(Channel::slot))
                .toArray();
    }

    private @Nullable Row deliveries(Channel channel, int[] state) {
        int content = channel.whatMatters(state[channel.slot()]);
        return content == 0 ? null : channel(channel, state[channel.to()], content);
    }

    private Row inboxRow(InboxAction reader, int[] state) {
        return inbox(reader, state[reader.host()], reader.reader().inbox(state));
    }

    private Row localRow(int host, int state) {
        var row = rowList.lookup(localRows[host], state, 0);
        return row != null ? row : buildOwn(host, state);
    }

    private Row channel(Channel channel, int state, int content) {
        var row = rowList.lookup(rows(channel), state, content);
        return row != null ? row : buildChannel(channel, state, content);
    }

    private Row packet(Channel channel, int state, int message) {
        var row = rowList.lookup(packetRows(channel), state, message);
        return row != null ? row : buildPacket(channel, state, message);
    }

    private RowMap packetRows(Channel channel) {
        return channel.packetRows(tick);
    }

    private Row inbox(InboxAction reader, int state, int inbox) {
        var row = rowList.lookup(reader.rows(), state, inbox);
        return row != null ? row : buildInbox(reader, state, inbox);
    }

    private Row pair(HostPair pair, int state, int partnerState) {
        var row = rowList.lookup(pair.rows(), state, partnerState);
        return row != null ? row : buildPair(pair, state, partnerState);
    }

    private Row hostSharedRow(int host, int state, int shared) {
        var row = rowList.lookup(hostSharedRows[host], state, shared);
        return row != null ? row : buildSharing(host, state, shared);
    }

    private Row sharedOnlyRow(int shared) {
        var row = rowList.lookup(sharedOnlyRows, shared, 0);
        return row != null ? row : buildAlone(shared);
    }

    private Row hosts(HostsReader hostsReader, int shared, int states) {
        var row = rowList.lookup(hostsReader.rows(), shared, states);
        return row != null ? row : buildHosts(hostsReader, shared, states);
    }

    private RowMap rows(Channel channel) {
        return channel.rows(tick);
    }

    // Checks again under the lock, because building a row twice would consume event ids that
    // the journal depends on.

    Row buildOwn(int host, int state) {
        synchronized (tables) {
            var cached = rowList.lookup(localRows[host], state, 0);
            if (cached != null) {
                return cached;
            }
            var row = builder(host, -1);
            var ownState = tables.states(host).value(state);
            for (int action : localActions[host]) {
                var key = new LocalCell.Key(action, host, state, -1);
                moves.add(
                        row,
                        new From(state, -1, -1, 0),
                        stepCache.reached(key, ownState, ownState));
            }
            return recordInJournal(
                    EntryKind.OWN, host, state, 0, rowList.put(localRows[host], state, 0, row));
        }
    }

    Row buildPair(HostPair pair, int state, int partnerState) {
        synchronized (tables) {
            var cached = rowList.lookup(pair.rows(), state, partnerState);
            if (cached != null) {
                return cached;
            }
            var row = builder(pair.host(), -1, pair.other());
            var ownState = tables.states(pair.host()).value(state);
            var partnerInput =
                    new At<>(
                            instance.hosts().get(pair.other()),
                            tables.states(pair.other()).value(partnerState));
            for (int action : pair.actions()) {
                var key =
                        new LocalCell.Key(
                                action,
                                pair.host(),
                                state,
                                HostPair.key(pair.other(), partnerState));
                moves.add(
                        row,
                        new From(state, -1, partnerState, 0),
                        stepCache.reached(key, ownState, partnerInput));
            }
            var storedRow = rowList.put(pair.rows(), state, partnerState, row);
            return recordInJournal(EntryKind.PAIR, pair.index(), state, partnerState, storedRow);
        }
    }

    Row buildSharing(int host, int state, int shared) {
        synchronized (tables) {
            var cached = rowList.lookup(hostSharedRows[host], state, shared);
            if (cached != null) {
                return cached;
            }
            var row = builder(host, -1);
            var ownState = tables.states(host).value(state);
            var sharedValue = tables.shared(shared);
            for (int action : hostSharedActions[host]) {
                var key = new LocalCell.Key(action, host, state, shared);
                moves.add(
                        row,
                        new From(state, -1, shared, 0),
                        stepCache.reached(key, ownState, sharedValue));
            }
            var storedRow = rowList.put(hostSharedRows[host], state, shared, row);
            return recordInJournal(EntryKind.SHARING, host, state, shared, storedRow);
        }
    }

    Row buildAlone(int shared) {
        synchronized (tables) {
            var cached = rowList.lookup(sharedOnlyRows, shared, 0);
            if (cached != null) {
                return cached;
            }
            var row = builder(-1, -1);
            var ownState = tables.shared(shared);
            for (int action : sharedOnlyActions) {
                var key = new LocalCell.Key(action, -1, shared, -1);
                moves.add(
                        row,
                        new From(-1, -1, shared, 0),
                        stepCache.reached(key, ownState, ownState));
            }
            return recordInJournal(
                    EntryKind.ALONE, shared, 0, 0, rowList.put(sharedOnlyRows, shared, 0, row));
        }
    }

    Row buildHosts(HostsReader hostsReader, int shared, int states) {
        synchronized (tables) {
            var cached = rowList.lookup(hostsReader.rows(), shared, states);
            if (cached != null) {
                return cached;
            }
            var row = builder(-1, -1);
            var key = new LocalCell.Key(hostsReader.action(), -1, shared, states);
            var stepResult =
                    stepCache.reached(key, tables.shared(shared), hostsReader.value(states));
            moves.add(row, new From(-1, -1, shared, 0), stepResult);
            var storedRow = rowList.put(hostsReader.rows(), shared, states, row);
            return recordInJournal(
                    EntryKind.HOSTS, hostsReader.action(), shared, states, storedRow);
        }
    }

    Row buildInbox(InboxAction reader, int state, int inbox) {
        synchronized (tables) {
            var cached = rowList.lookup(reader.rows(), state, inbox);
            if (cached != null) {
                return cached;
            }
            var row = builder(reader.host(), -1).overInbox();
            var ownState = tables.states(reader.host()).value(state);
            var key = new LocalCell.Key(reader.action(), reader.host(), state, inbox);
            moves.add(
                    row,
                    new From(state, -1, -1, 0),
                    stepCache.reached(key, ownState, reader.reader().value(inbox)));
            var storedRow = rowList.put(reader.rows(), state, inbox, row);
            return recordInJournal(EntryKind.INBOX, reader.index(), state, inbox, storedRow);
        }
    }

    Row buildChannel(Channel channel, int state, int content) {
        synchronized (tables) {
            var cached = rowList.lookup(rows(channel), state, content);
            if (cached != null) {
                return cached;
            }
            var row = builder(channel.to(), channel.slot());
            deliveries.add(row, channel, state, content);
            var storedRow = rowList.put(rows(channel), state, content, row);
            return recordInJournal(EntryKind.CHANNEL, channel.slot(), state, content, storedRow);
        }
    }

    Row buildPacket(Channel channel, int state, int message) {
        synchronized (tables) {
            var cached = rowList.lookup(packetRows(channel), state, message);
            if (cached != null) {
                return cached;
            }
            var row = builder(channel.to(), channel.slot());
            deliveries.addPacket(row, channel, state, message);
            var storedRow = rowList.put(packetRows(channel), state, message, row);
            return recordInJournal(EntryKind.PACKET, channel.slot(), state, message, storedRow);
        }
    }

    private Row.Builder builder(int host, int channel) {
        return builder(host, channel, tables.sharedSlot());
    }

    private Row.Builder builder(int host, int channel, int otherSlot) {
        var builder = new Row.Builder(host, channel, otherSlot);
        return tables.hasGhost() ? builder.observed() : builder;
    }

    /// Journals a new row, unless it was rebuilt after eviction.
    Row recordInJournal(EntryKind entryKind, int a, int b, int c, Row row) {
        assert Thread.holdsLock(tables);
        if (row.again) {
            tables.journal().skip();
        } else if (tables.journal().isOn()) {
            if (tables.hasGhost()) {
                tables.ghosts().indexEvents(row.events);
            }
            tables.journal().at(tick).record(entryKind, a, b, c, row.word());
        }
        return row;
    }

    /// Returns the name of the inbox action with this index.
    String inboxAction(int reader) {
        return instance.actions().get(readers[reader].action()).type().name();
    }
}
