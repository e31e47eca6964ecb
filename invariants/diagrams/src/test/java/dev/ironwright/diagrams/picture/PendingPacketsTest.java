package dev.ironwright.diagrams.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests that a packet counts as pending only while its delivery would change the state.
class PendingPacketsTest {

    /// Hosts that learn the latest number, and act when two have voted.
    static final class Board implements Protocol<Board.Limits> {
        record Limits(@Default("3") int hosts) {}

        record Host(int latest, boolean elected) {}

        record News(int number) implements Message {}

        record Vote() implements Message {}

        record Read() implements Receive<Host, News> {
            @Override
            public Outcome<Host> step(Host self, Packet<News> in, Local at) {
                int number = in.message().number;
                if (number < 0) {
                    throw new IllegalArgumentException("no such news");
                }
                return to(new Host(Math.max(number, self.latest), self.elected));
            }
        }

        record Elect() implements ReadInbox<Host, Vote> {
            @Override
            public Outcome<Host> step(Host self, Inbox<Vote> in, Local at) {
                return in.packets().size() < 2 ? skip("too few") : to(new Host(self.latest, true));
            }
        }

        @Override
        public Setup setup(Limits bounds) {
            return new Setup()
                    .hosts(Host.class, bounds.hosts, at -> Outcome.to(new Host(0, false)))
                    .faults(new Faults().crashes(Host.class, 1, self -> self));
        }
    }

    private static final Instance INSTANCE =
            Model.of(Board.class).within(Map.of(), Optional.empty());

    private static Packet<?> packet(int from, Message message) {
        return new Packet<>(INSTANCE.hosts().get(from), INSTANCE.hosts().getFirst(), message);
    }

    private static Set<Packet<?>> pending(Board.Host host, boolean down, Packet<?>... network) {
        return new PendingPackets(INSTANCE).advanceTo(state(host, down, network));
    }

    private static GlobalState state(Board.Host host, boolean down, Packet<?>... network) {
        var initialEnvironment = Environment.initial(INSTANCE.setup().faults(), INSTANCE.hosts());
        var downHosts = down ? Set.of(INSTANCE.hosts().getFirst()) : Set.<HostId>of();
        return new GlobalState(
                INSTANCE.hosts().stream().<At<?>>map(id -> new At<>(id, host)).toList(),
                List.of(network),
                Optional.empty(),
                Optional.empty(),
                Optional.of(
                        new Environment(
                                initialEnvironment.left(),
                                downHosts,
                                Set.of(),
                                initialEnvironment.clocks())));
    }

    @Test
    void packetIsNotPendingWhenItsDeliveryWouldChangeNothing() {
        var old = packet(1, new Board.News(3));
        var fresh = packet(1, new Board.News(5));
        assertEquals(Set.of(fresh), pending(new Board.Host(4, false), false, old, fresh));
        assertEquals(Set.of(), pending(new Board.Host(5, false), false, old, fresh));
    }

    @Test
    void packetToCrashedHostIsPending() {
        var fresh = packet(1, new Board.News(5));
        assertEquals(Set.of(fresh), pending(new Board.Host(4, false), true, fresh));
    }

    @Test
    void votesArePendingUntilTheyAreCounted() {
        var one = packet(1, new Board.Vote());
        var other = packet(2, new Board.Vote());
        assertEquals(Set.of(one, other), pending(new Board.Host(0, false), false, one, other));
        assertEquals(Set.of(), pending(new Board.Host(0, true), false, one, other));
    }

    @Test
    void aVoteIsPendingWhileItWaitsForAQuorum() {
        var one = packet(1, new Board.Vote());
        var other = packet(2, new Board.Vote());
        var stale = packet(1, new Board.News(0));
        var waiting = new Board.Host(0, false);
        var pending = new PendingPackets(INSTANCE);
        assertEquals(Set.of(), pending.advanceTo(state(waiting, false)));
        assertEquals(Set.of(one), pending.advanceTo(state(waiting, false, one, stale)));
        assertEquals(
                Set.of(one, other), pending.advanceTo(state(waiting, false, one, stale, other)));
        assertEquals(
                Set.of(),
                pending.advanceTo(state(new Board.Host(0, true), false, one, stale, other)));
    }

    @Test
    void allPacketsArePendingWhenAStepThrows() {
        var broken = packet(1, new Board.News(-1));
        var old = packet(1, new Board.News(3));
        assertEquals(Set.of(broken, old), pending(new Board.Host(4, false), false, broken, old));
    }
}
