package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.environment.Ticks;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.RowUse;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Instance.BoundAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Combines all transition tables of a model: those of untimed actions, those for each clock
/// value, and those of faults and clock ticks.
public final class AllRows {

    private final Tables tables;
    private final RowList rowList;
    private final Rows untimedRows;
    private final List<Rows> byTick = new ArrayList<>();
    private final List<HostsReader> hostsReaders;
    private final @Nullable EnvironmentRows environment;
    private final @Nullable FullChannels fullChannels;

    AllRows(Tables tables, Cells stepCache, int evictionInterval) {
        this.tables = tables;
        var capacity = Capacity.of(tables.instance().setup());
        fullChannels = capacity.isPresent() ? new FullChannels(tables, capacity.getAsInt()) : null;
        rowList = new RowList(stepCache, evictionInterval);
        var clocks = tables.instance().setup().faults().clocks();
        int ticks = clocks.map(each -> each.last() + 1).orElse(0);
        hostsReaders = HostsReader.of(tables);
        untimedRows = new Rows(tables, stepCache, rowList, Ticks.ANY, hostsReaders);
        byTick.add(untimedRows);
        for (int tick = 0; tick < ticks; tick++) {
            byTick.add(new Rows(tables, stepCache, rowList, tick, List.of()));
        }
        environment =
                tables.hasEnvironment()
                        ? new EnvironmentRows(tables, stepCache, rowList, byTick)
                        : null;
    }

    /// Returns the rows of actions that read no clock.
    Rows untimed() {
        return untimedRows;
    }

    /// Returns the reader for a `ReadHosts` action.
    HostsReader hostsReader(int action) {
        return hostsReaders.stream().filter(it -> it.action() == action).findFirst().orElseThrow();
    }

    /// Returns the outcome of every crash evaluated so far.
    public List<HostCrash> crashes() {
        synchronized (tables) {
            return environment == null ? List.of() : environment.crashes().all();
        }
    }

    /// Verifies that crashes treat interchangeable hosts and values alike.
    void checkCrashes(List<Equivariance.Exchange> exchanges) {
        if (environment != null) {
            environment.crashes().checkSymmetry(exchanges);
        }
    }

    int maxRows() {
        return environment == null ? untimedRows.maxRows() : environment.maxRows();
    }

    /// See [Tables#rowsOf].
    int of(int[] state, Row[] into) {
        int count = environment == null ? untimedRows.of(state, into) : environment.of(state, into);
        if (fullChannels != null) {
            for (int rowIndex = 0; rowIndex < count; rowIndex++) {
                into[rowIndex] = fullChannels.restrict(into[rowIndex], state);
            }
        }
        return count;
    }

    /// See [Tables#rowSources].
    List<RowSource> sources() {
        var rowSources = environment == null ? untimedRows.sources() : environment.sources();
        return fullChannels == null
                ? rowSources
                : rowSources.stream().map(fullChannels::restrict).toList();
    }

    /// Returns true if some action of the host can receive the message.
    boolean receives(int host, Message message) {
        return byTick.stream().anyMatch(each -> each.deliveries().receives(host, message));
    }

    /// Returns the receive actions of a host.
    public List<BoundAction> receiving(int host) {
        return byTick.stream().flatMap(each -> each.deliveries().receiving(host).stream()).toList();
    }

    /// Returns the rows of faults and clocks. The model must have an environment.
    EnvironmentRows environment() {
        return Objects.requireNonNull(environment);
    }

    /// Replays a journal entry.
    void replay(Journal.Entry entry) {
        new RowRebuilder(tables, byTick.get(entry.tick() + 1), rowList).replay(entry);
    }

    /// Returns the name of the inbox action that a journal entry refers to.
    String inboxAction(Journal.Entry entry) {
        return byTick.get(entry.tick() + 1).inboxAction(entry.a());
    }

    int size() {
        return rowList.size();
    }

    /// Returns the coverage that each use of a row contributes.
    RowUse use(int id) {
        return rowList.use(id);
    }

    boolean isEvicted(int id) {
        return rowList.isEvicted(id);
    }

    /// Rebuilds the evicted rows.
    void restoreEvicted() {
        byTick.forEach(each -> new RowRebuilder(tables, each, rowList).restoreEvicted());
    }
}
