package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.tables.Journal.Question;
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
    private final Cells cells;
    private final RowList list;
    private final List<Rows> ofHosts;
    private final Crashes crashes;
    private final RowMap alone = new RowMap();
    private final List<RowMap> crashRows;
    private final boolean loses;
    private final boolean hasChannelFaults;
    private volatile Sources sources = new Sources(-1, List.of());

    /// The cached list of transition lookups, valid until another channel is created.
    ///
    /// @param channels the number of channels when the list was built
    private record Sources(int channels, List<RowSource> all) {}

    /// @param ofHosts the rows of actions that read no clock, and those for each tick
    EnvironmentRows(Tables tables, Cells cells, RowList list, List<Rows> ofHosts) {
        this.tables = tables;
        this.environments = tables.environments();
        this.cells = cells;
        this.list = list;
        this.ofHosts = List.copyOf(ofHosts);
        instance = tables.instance();
        crashes = new Crashes(tables);
        crashRows = instance.hosts().stream().map(_ -> new RowMap()).toList();
        var network = instance.setup().network();
        var faults = instance.setup().faults();
        loses = network.loses();
        int budget = faults.drops() + faults.duplicates() + faults.partitions();
        hasChannelFaults = loses || network.consumes() && budget > 0;
    }

    Crashes crashes() {
        return crashes;
    }

    int atMost() {
        int own = 1 + tables.hosts() + tables.hosts() * tables.hosts();
        return own + ofHosts.stream().mapToInt(Rows::atMost).sum();
    }

    /// See [Tables#rowsOf].
    int of(int[] state, Row[] into) {
        int n = 0;
        for (var source : sources()) {
            var row = source.row(state);
            if (row != null) {
                into[n++] = row;
            }
        }
        return n;
    }

    /// Returns the row sources for the current channels.
    List<RowSource> sources() {
        var known = sources;
        return known.channels == tables.channels().length ? known.all : findSources();
    }

    private List<RowSource> findSources() {
        synchronized (tables) {
            int slot = tables.environmentSlot();
            var all = new ArrayList<RowSource>();
            for (var rows : ofHosts) {
                rows.sources().forEach(it -> all.add(it.within(environments, slot, rows.tick())));
            }
            all.add(new RowSource(new int[] {slot}, state -> alone(state[slot])));
            for (int host : crashes.hosts()) {
                int[] slots = {host, slot};
                all.add(new RowSource(slots, state -> crash(host, state[host], state[slot])));
            }
            if (hasChannelFaults) {
                for (var channel : tables.channels()) {
                    int[] slots = {channel.slot(), slot};
                    all.add(new RowSource(slots, state -> disturbed(channel, state)));
                }
            }
            sources = new Sources(tables.channels().length, List.copyOf(all));
            return sources.all;
        }
    }

    private Row alone(int id) {
        var row = list.found(alone, id, 0);
        return row != null ? row : buildAlone(id);
    }

    private @Nullable Row crash(int host, int state, int id) {
        if (!environments.at(id).mayCrash(host)) {
            return null;
        }
        var row = list.found(crashRows.get(host), state, id);
        return row != null ? row : buildCrash(host, state, id);
    }

    private @Nullable Row disturbed(Channel channel, int[] state) {
        int content = state[channel.slot()];
        int id = state[tables.environmentSlot()];
        boolean free = losesFreely(channel, id);
        boolean spends = left(id).duplicates() > 0 || !free && left(id).drops() > 0;
        if (content == 0 || !free && !spends) {
            return null;
        }
        int key = spends ? id : FREE;
        var row = list.found(channel.disturbed(), content, key + 1);
        return row != null ? row : buildChannelFaults(channel, content, key);
    }

    /// Returns true if drops consume no budget, because the network is lossy or the channel is
    /// partitioned.
    private boolean losesFreely(Channel channel, int id) {
        return loses || id == FREE || !environments.at(id).connects(channel.from(), channel.to());
    }

    Row buildAlone(int id) {
        synchronized (tables) {
            var known = list.found(alone, id, 0);
            if (known != null) {
                return known;
            }
            var row = builder(-1, -1);
            for (var next : environments.after(environments.value(id))) {
                int after = environments.id(next.after());
                row.add(Row.Target.of(-1, -1, after), change(id, after), event(next.step()));
            }
            var built = list.put(alone, id, 0, row);
            return ofHosts.getFirst().journaled(Question.ENVIRONMENT, id, 0, 0, built);
        }
    }

    Row buildCrash(int host, int state, int id) {
        synchronized (tables) {
            var known = list.found(crashRows.get(host), state, id);
            if (known != null) {
                return known;
            }
            var row = builder(host, -1);
            var name = instance.hosts().get(host);
            var states = tables.states(host);
            var survivors = crashes.survivors(host, state);
            var now = environments.value(id);
            int after = environments.id(Environments.crashed(now, name));
            for (int next : survivors) {
                row.add(
                        Row.Target.of(next, -1, after),
                        states.word(next) - states.word(state) + change(id, after),
                        event(new Step.Crash(name)));
            }
            var built = list.put(crashRows.get(host), state, id, row);
            return ofHosts.getFirst().journaled(Question.CRASH, host, state, id, built);
        }
    }

    Row buildChannelFaults(Channel channel, int content, int id) {
        synchronized (tables) {
            var known = list.found(channel.disturbed(), content, id + 1);
            if (known != null) {
                return known;
            }
            var row = builder(-1, channel.slot());
            var packets = channel.content(content);
            var network = instance.setup().network();
            for (int place = 0; place < packets.length(); place++) {
                if (isDistinct(packets, place, network)) {
                    addFaults(row, channel, content, place, id);
                }
            }
            var built = list.put(channel.disturbed(), content, id + 1, row);
            return ofHosts.getFirst()
                    .journaled(Question.CHANNEL_FAULTS, channel.slot(), content, id, built);
        }
    }

    /// Returns false if the packet repeats the previous one in an unordered channel.
    static boolean isDistinct(ImmutableIntArray packets, int place, Network network) {
        return network.ordered() || place == 0 || packets.get(place) != packets.get(place - 1);
    }

    private void addFaults(Row.Builder row, Channel channel, int content, int place, int id) {
        var packet = channel.packet(channel.content(content).get(place));
        int position = instance.setup().network().ordered() ? place : 0;
        boolean free = losesFreely(channel, id);
        if (free || left(id).drops() > 0) {
            int after = free ? -1 : environments.id(Environments.dropped(now(id)));
            int rest = channel.without(content, place);
            long change =
                    channel.word(rest) - channel.word(content) + (free ? 0 : change(id, after));
            row.add(Row.Target.of(-1, rest, after), change, event(new Step.Drop(packet, position)));
        }
        if (id != FREE && left(id).duplicates() > 0) {
            int after = environments.id(Environments.doubled(now(id)));
            int more = channel.twice(content, place);
            row.add(
                    Row.Target.of(-1, more, after),
                    channel.word(more) - channel.word(content) + change(id, after),
                    event(new Step.Duplicate(packet, position)));
        }
    }

    private Environment now(int id) {
        return environments.value(id);
    }

    private Environment.Budget left(int id) {
        return now(id).left();
    }

    private long change(int before, int after) {
        return environments.word(after) - environments.word(before);
    }

    private Event event(Step.Environmental step) {
        return new Event(cells.nextEvent(), -1, step);
    }

    private Row.Builder builder(int host, int channel) {
        var builder = new Row.Builder(host, channel, tables.sharedSlot());
        return tables.hasGhost() ? builder.observed() : builder;
    }
}
