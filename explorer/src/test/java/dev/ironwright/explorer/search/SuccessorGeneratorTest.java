package dev.ironwright.explorer.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.reference.Letters;
import dev.ironwright.explorer.reference.Letters.Letter;
import dev.ironwright.explorer.reference.Letters.Reader;
import dev.ironwright.explorer.reference.Letters.Sender;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class SuccessorGeneratorTest {

    private static final HostId SENDER = new HostId("sender", 0);
    private static final HostId READER = new HostId("reader", 0);
    private static final At<?> SENT = new At<>(SENDER, new Sender(2));
    private static final At<?> READ = new At<>(READER, new Reader(0));

    private final SuccessorGenerator stepper = new SuccessorGenerator(letters(Network.UNORDERED));

    private static Instance letters(Network network) {
        return Model.of(Letters.class).within(Map.of(), Optional.of(network));
    }

    private static GlobalState state(List<At<?>> hosts, Packet<?>... network) {
        return new GlobalState(hosts, List.of(network), Optional.empty(), Optional.empty());
    }

    private static Packet<?> letter(int number) {
        return new Packet<>(SENDER, READER, new Letter(number));
    }

    @Test
    void successorsAreComputedForUnreachableState() {
        var state = state(List.of(SENT, READ), letter(7), letter(7), letter(5));
        var after = stepper.successors(state).stream().map(Trace.Transition::after).toList();
        assertEquals(
                List.of(
                        state(List.of(SENT, new At<>(READER, new Reader(7))), letter(5), letter(7)),
                        state(
                                List.of(SENT, new At<>(READER, new Reader(5))),
                                letter(7),
                                letter(7))),
                after);
        assertEquals(1, stepper.disabledActions(state).size());
        assertEquals("no more letters", stepper.disabledActions(state).getFirst().reason());
    }

    @Test
    void packetOrderMattersOnlyOnOrderedNetwork() {
        var ordered = new SuccessorGenerator(letters(Network.ORDERED));
        var ascending = state(List.of(SENT, READ), letter(1), letter(2));
        var descending = state(List.of(SENT, READ), letter(2), letter(1));
        assertEquals(
                List.of(state(List.of(SENT, new At<>(READER, new Reader(1))), letter(2))),
                ordered.successors(ascending).stream().map(Trace.Transition::after).toList());
        assertEquals(
                List.of(state(List.of(SENT, new At<>(READER, new Reader(2))), letter(1))),
                ordered.successors(descending).stream().map(Trace.Transition::after).toList());
        assertEquals(stepper.successors(ascending), stepper.successors(descending));
    }

    @Test
    void stateThatDoesNotMatchModelIsRejected() {
        var unknownHost = new HostId("nobody", 3);
        assertRejected(state(List.of(SENT)), "'hosts' is [sender0]");
        assertRejected(state(List.of(READ, SENT)), "'hosts' is [reader0, sender0]");
        assertRejected(
                state(List.of(SENT, new At<>(READER, new Sender(0)))),
                "reader0 has the state Sender[sent=0], but its role requires a Reader");
        assertRejected(
                state(List.of(SENT, READ), new Packet<>(SENDER, unknownHost, new Letter(1))),
                "the packet sender0→nobody3 Letter[number=1]");
        assertRejected(
                new GlobalState(List.of(SENT, READ), List.of(), Optional.of(1), Optional.empty()),
                "'shared' is true, but should be false");
        assertRejected(
                new GlobalState(List.of(SENT, READ), List.of(), Optional.empty(), Optional.of(1)),
                "'ghost' is true, but should be false");
    }

    private void assertRejected(GlobalState state, String expectedMessage) {
        var thrown = assertThrows(IllegalArgumentException.class, () -> stepper.successors(state));
        assertTrue(thrown.getMessage().contains(expectedMessage), thrown::getMessage);
        assertThrows(IllegalArgumentException.class, () -> stepper.disabledActions(state));
    }
}
