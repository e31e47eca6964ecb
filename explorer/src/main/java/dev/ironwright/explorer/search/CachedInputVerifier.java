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
final class CachedInputVerifier {

    /// One state in this many is checked.
    static final int STATES_PER_CHECK = 64;

    private final Tables transitionTables;
    private final int[] state;
    private final Set<Packet<?>> packetsInFlight = Sets.newIdentityHashSet();

    private CachedInputVerifier(Tables transitionTables, int[] state) {
        this.transitionTables = transitionTables;
        this.state = state;
        var packetSet = new PacketSet();
        transitionTables.packetBits().load(state, packetSet);
        var bitsetPacketNumbers =
                IntStream.range(0, Long.SIZE * packetSet.words())
                        .filter(packetNumber ->
                                (packetSet.word(packetNumber / Long.SIZE) >>> packetNumber & 1)
                                        != 0);
        IntStream.concat(
                        bitsetPacketNumbers,
                        IntStream.range(0, packetSet.listed()).map(packetSet::listed))
                .forEach(packetNumber ->
                        packetsInFlight.add(transitionTables.packetNumbers().packet(packetNumber)));
    }

    /// Returns true if every action evaluation behind the transitions read only values and
    /// packets of the state.
    static boolean inputsMatchState(
            Tables transitionTables, int[] state, EnabledTransitions enabledTransitions) {
        var verifier = new CachedInputVerifier(transitionTables, state);
        return IntStream.range(0, enabledTransitions.groupCount())
                .mapToObj(enabledTransitions::groupAt)
                .filter(Bundle.class::isInstance)
                .flatMap(transitionGroup -> ((Bundle) transitionGroup).allRows().stream())
                .flatMap(transitionRow -> transitionRow.cells.stream())
                .allMatch(verifier::inputMatchesState);
    }

    private boolean inputMatchesState(LocalCell actionResult) {
        var inputKey = actionResult.key();
        if (state[inputKey.host() < 0 ? transitionTables.sharedSlot() : inputKey.host()]
                != inputKey.state()) {
            return false;
        }
        if (inputKey.shared() >= 0 && inputKey.shared() != state[transitionTables.sharedSlot()]) {
            return false;
        }
        return switch (actionResult.action().action()) {
            case HostAction<?> _, SharedAction<?> _ -> true;
            case HostSharedAction<?, ?> _ ->
                    state[transitionTables.sharedSlot()] == (int) inputKey.read();
            case PairAction<?, ?> _ ->
                    state[(int) (inputKey.read() >> Integer.SIZE)] == (int) inputKey.read();
            case Receive<?, ?> _ -> packetsInFlight.contains(actionResult.read());
            case ReadInbox<?, ?> _ ->
                    packetsInFlight.containsAll(((Inbox<?>) actionResult.read()).packets());
            case ReadHosts<?, ?> _ -> hostStatesMatch((Hosts<?>) actionResult.read());
        };
    }

    @SuppressWarnings("ReferenceEquality") // The values are interned.
    private boolean hostStatesMatch(Hosts<?> hosts) {
        for (var hostState : hosts.all()) {
            int hostIndex = transitionTables.instance().indexOf(hostState.id());
            if (hostState.state() != transitionTables.state(hostIndex, state[hostIndex])) {
                return false;
            }
        }
        return true;
    }
}
