package dev.ironwright.explorer.search;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

import java.util.Set;
import java.util.stream.IntStream;

/// Verifies, for assertions, that the cached rows found for a state were evaluated on that
/// state's values.
///
/// The tables already evaluate each input twice, so a hit with the right input equals a new
/// evaluation. This check runs no model code and assigns no ids, so it changes no count.
final class RowInputs {

    /// One state in this many is checked.
    static final int CHECKED_ONE_IN = 64;

    private final Tables tables;
    private final int[] state;
    private final Set<Packet<?>> inFlight = Sets.newIdentityHashSet();

    private RowInputs(Tables tables, int[] state) {
        this.tables = tables;
        this.state = state;
        var packets = new PacketSet();
        tables.packetBits().load(state, packets);
        var withBits =
                IntStream.range(0, Long.SIZE * packets.words())
                        .filter(bit -> (packets.word(bit / Long.SIZE) >>> bit & 1) != 0);
        IntStream.concat(withBits, IntStream.range(0, packets.listed()).map(packets::listed))
                .forEach(number -> inFlight.add(tables.packetNumbers().packet(number)));
    }

    /// Returns true if every action evaluation behind the transitions read only values and
    /// packets of the state.
    static boolean match(Tables tables, int[] state, EnabledMoves enabled) {
        var inputs = new RowInputs(tables, state);
        return IntStream.range(0, enabled.count())
                .mapToObj(enabled::get)
                .filter(Bundle.class::isInstance)
                .flatMap(bundle -> ((Bundle) bundle).allRows().stream())
                .flatMap(row -> row.cells.stream())
                .allMatch(inputs::matches);
    }

    private boolean matches(LocalCell stepResult) {
        var key = stepResult.key();
        if (state[key.host() < 0 ? tables.sharedSlot() : key.host()] != key.state()) {
            return false;
        }
        return switch (stepResult.action().action()) {
            case HostAction<?> _, SharedAction<?> _ -> true;
            case HostSharedAction<?, ?> _ -> state[tables.sharedSlot()] == (int) key.read();
            case PairAction<?, ?> _ ->
                    state[(int) (key.read() >> Integer.SIZE)] == (int) key.read();
            case Receive<?, ?> _ -> inFlight.contains(stepResult.read());
            case ReadInbox<?, ?> _ ->
                    inFlight.containsAll(((Inbox<?>) stepResult.read()).packets());
            case ReadHosts<?, ?> _ -> matchesHosts((Hosts<?>) stepResult.read());
        };
    }

    @SuppressWarnings("ReferenceEquality") // The values are interned.
    private boolean matchesHosts(Hosts<?> hosts) {
        for (var hostState : hosts.all()) {
            int host = tables.instance().indexOf(hostState.id());
            if (hostState.state() != tables.state(host, state[host])) {
                return false;
            }
        }
        return true;
    }
}
