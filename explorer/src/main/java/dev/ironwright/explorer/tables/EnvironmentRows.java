package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The transition tables for a model with faults or clocks.
///
/// Filters out host actions that a crash, a partition or the clock prevents. Adds three kinds
/// of environment transition: restarts, partitions and ticks; crashes; and packet drops and
/// duplications.
final class EnvironmentRows {

    /// The environment key for drops that consume no fault budget.
    private static final int FREE = -1;

    private final Tables tables;
    private final Environments environments;
    private final Instance instance;
    private final Cells stepCache;
    private final RowList rowList;
    private final List<Rows> hostRows;
    private final Crashes crashes;
    private final RowMap environmentRows = new RowMap();
    private final List<RowMap> crashRows;
    private final boolean lossy;
    private final boolean hasChannelFaults;
    private volatile Sources sources = new Sources(-1, List.of());

    /// The cached list of transition lookups, valid until another channel is created.
    ///
    /// @param channels the number of channels when the list was built
    private record Sources(int channels, List<RowSource> all) {}

    /// @param hostRows the rows of actions that read no clock, and those for each tick
    EnvironmentRows(Tables tables, Cells stepCache, RowList rowList, List<Rows> hostRows) {
        this.tables = tables;
        this.environments = tables.environments();
        this.stepCache = stepCache;
        this.rowList = rowList;
        this.hostRows = List.copyOf(hostRows);
        instance = tables.instance();
        crashes = new Crashes(tables);
        crashRows = instance.hosts().stream().map(_ -> new RowMap()).toList();
        var network = instance.setup().network();
        var faults = instance.setup().faults();
        lossy = network.loses();
        int budget = faults.drops() + faults.duplicates() + faults.partitions();
        hasChannelFaults = lossy || network.consumes() && budget > 0;
    }

    Crashes crashes() {
        return crashes;
    }

    int maxRows() {
        int environmentRowCount = 1 + tables.hosts() + tables.hosts() * tables.hosts();
        return environmentRowCount + hostRows.stream().mapToInt(Rows::maxRows).sum();
    }

    /// See [Tables#rowsOf].
    int of(int[] state, Row[] into) {
        int count = 0;
        for (var source : sources()) {
            var row = source.row(state);
            if (row != null) {
                into[count++] = row;
            }
        }
        return count;
    }

    /// Returns the row sources for the current channels.
    List<RowSource> sources() {
        var cached = sources;
        return cached.channels == tables.channels().length ? cached.all : findSources();
    }

    private List<RowSource> findSources() {
        synchronized (tables) {
            int slot = tables.environmentSlot();
            var rowSources = new ArrayList<RowSource>();
            for (var rows : hostRows) {
                rows.sources()
                        .forEach(it -> rowSources.add(it.within(environments, slot, rows.tick())));
            }
            rowSources.add(new RowSource(new int[] {slot}, state -> environmentRow(state[slot])));
            for (int host : crashes.hosts()) {
                int[] slots = {host, slot};
                rowSources.add(
                        new RowSource(slots, state -> crashRow(host, state[host], state[slot])));
            }
            if (hasChannelFaults) {
                for (var channel : tables.channels()) {
                    int[] slots = {channel.slot(), slot};
                    rowSources.add(new RowSource(slots, state -> channelFaultRow(channel, state)));
                }
            }
            sources = new Sources(tables.channels().length, List.copyOf(rowSources));
            return sources.all;
        }
    }

    private Row environmentRow(int id) {
        var row = rowList.lookup(environmentRows, id, 0);
        return row != null ? row : buildAlone(id);
    }

    private @Nullable Row crashRow(int host, int state, int id) {
        if (!environments.at(id).mayCrash(host)) {
            return null;
        }
        var row = rowList.lookup(crashRows.get(host), state, id);
        return row != null ? row : buildCrash(host, state, id);
    }

    private @Nullable Row channelFaultRow(Channel channel, int[] state) {
        int content = state[channel.slot()];
        int id = state[tables.environmentSlot()];
        boolean dropsAreFree = losesFreely(channel, id);
        boolean usesBudget =
                remainingBudget(id).duplicates() > 0
                        || !dropsAreFree && remainingBudget(id).drops() > 0;
        if (content == 0 || !dropsAreFree && !usesBudget) {
            return null;
        }
        int key = usesBudget ? id : FREE;
        var row = rowList.lookup(channel.disturbed(), content, key + 1);
        return row != null ? row : buildChannelFaults(channel, content, key);
    }

    /// Returns true if dropping a packet from this channel does not count against the fault
    /// budget, because the network is lossy or a partition cuts the channel.
    private boolean losesFreely(Channel channel, int id) {
        return lossy || id == FREE || !environments.at(id).connects(channel.from(), channel.to());
    }

    Row buildAlone(int id) {
        synchronized (tables) {
            var cached = rowList.lookup(environmentRows, id, 0);
            if (cached != null) {
                return cached;
            }
            var row = builder(-1, -1);
            for (var next : environments.after(environments.value(id))) {
                int after = environments.id(next.after());
                row.add(Row.Target.of(-1, -1, after), change(id, after), event(next.step()));
            }
            var storedRow = rowList.put(environmentRows, id, 0, row);
            return hostRows.getFirst().recordInJournal(EntryKind.ENVIRONMENT, id, 0, 0, storedRow);
        }
    }

    Row buildCrash(int host, int state, int id) {
        synchronized (tables) {
            var cached = rowList.lookup(crashRows.get(host), state, id);
            if (cached != null) {
                return cached;
            }
            var row = builder(host, -1);
            var name = instance.hosts().get(host);
            var states = tables.states(host);
            var survivors = crashes.survivors(host, state);
            var current = environments.value(id);
            int after = environments.id(Environments.crashed(current, name));
            for (int next : survivors) {
                row.add(
                        Row.Target.of(next, -1, after),
                        states.word(next) - states.word(state) + change(id, after),
                        event(new Step.Crash(name)));
            }
            var storedRow = rowList.put(crashRows.get(host), state, id, row);
            return hostRows.getFirst().recordInJournal(EntryKind.CRASH, host, state, id, storedRow);
        }
    }

    Row buildChannelFaults(Channel channel, int content, int id) {
        synchronized (tables) {
            var cached = rowList.lookup(channel.disturbed(), content, id + 1);
            if (cached != null) {
                return cached;
            }
            var row = builder(-1, channel.slot());
            var packets = channel.content(content);
            var network = instance.setup().network();
            for (int index = 0; index < packets.length(); index++) {
                if (isDistinct(packets, index, network)) {
                    addFaults(row, channel, content, index, id);
                }
            }
            var storedRow = rowList.put(channel.disturbed(), content, id + 1, row);
            return hostRows.getFirst()
                    .recordInJournal(
                            EntryKind.CHANNEL_FAULTS, channel.slot(), content, id, storedRow);
        }
    }

    /// Returns false if the packet repeats the previous one in an unordered channel.
    static boolean isDistinct(ImmutableIntArray packets, int index, Network network) {
        return network.ordered() || index == 0 || packets.get(index) != packets.get(index - 1);
    }

    private void addFaults(Row.Builder row, Channel channel, int content, int index, int id) {
        var packet = channel.packet(channel.content(content).get(index));
        int position = instance.setup().network().ordered() ? index : 0;
        boolean dropsAreFree = losesFreely(channel, id);
        if (dropsAreFree || remainingBudget(id).drops() > 0) {
            int after = dropsAreFree ? -1 : environments.id(Environments.dropped(environment(id)));
            int remainingContent = channel.without(content, index);
            long change =
                    channel.word(remainingContent)
                            - channel.word(content)
                            + (dropsAreFree ? 0 : change(id, after));
            row.add(
                    Row.Target.of(-1, remainingContent, after),
                    change,
                    event(new Step.Drop(packet, position)));
        }
        if (id != FREE && remainingBudget(id).duplicates() > 0) {
            int after = environments.id(Environments.doubled(environment(id)));
            int withDuplicate = channel.twice(content, index);
            row.add(
                    Row.Target.of(-1, withDuplicate, after),
                    channel.word(withDuplicate) - channel.word(content) + change(id, after),
                    event(new Step.Duplicate(packet, position)));
        }
    }

    private Environment environment(int id) {
        return environments.value(id);
    }

    private Environment.Budget remainingBudget(int id) {
        return environment(id).left();
    }

    private long change(int before, int after) {
        return environments.word(after) - environments.word(before);
    }

    private Event event(Step.Environmental step) {
        return new Event(stepCache.nextEvent(), -1, step);
    }

    private Row.Builder builder(int host, int channel) {
        var builder = new Row.Builder(host, channel, tables.sharedSlot());
        return tables.hasGhost() ? builder.observed() : builder;
    }
}
