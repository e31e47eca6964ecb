package dev.ironwright.explorer.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.reference.Letters;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Compares interned channel contents and packet bit sets with ordinary collections.
class ChannelTest {
    private final Random random = Seeds.random(1);

    @ParameterizedTest
    @EnumSource
    void channelBehavesLikeQueueMultisetOrSetDependingOnNetwork(Network network) {
        var tables = tables(network);
        var inFlight = new ArrayList<Message>();
        var contentIds = new HashMap<Object, Integer>();
        int content = 0;

        synchronized (tables) {
            var channel = tables.channel(0, 1);
            for (int step = 0; step < 1_000; step++) {
                if (network.consumes() && random.nextInt(4) < inFlight.size()) {
                    var received =
                            inFlight.remove(
                                    network.ordered() ? 0 : random.nextInt(inFlight.size()));
                    content = tables.taking(channel, content, channel.message(received));
                } else {
                    var sent = randomMessages(1 + random.nextInt(2), 4);
                    inFlight.addAll(sent);
                    content = tables.sending(channel, content, channel.bundle(sent));
                }

                var expected = contents(inFlight, network);
                var stored =
                        channel.packets(content).stream().<Message>map(Packet::message).toList();
                assertEquals(expected, contents(stored, network));
                assertEquals(
                        network.consumes() ? inFlight.size() : Set.copyOf(inFlight).size(),
                        channel.length(content));
                contentIds.putIfAbsent(expected, content);
                assertEquals(contentIds.get(expected), content, "equal contents share an id");
            }
        }
    }

    /// With 2,000 different messages, the bits run out and further packets are listed.
    @ParameterizedTest
    @ValueSource(ints = {5, 100, 2_000})
    void packetSetDifferenceMatchesHashSets(int distinctMessages) {
        var tables = tables(Network.UNORDERED_DUPLICATING);
        var difference = new PacketSet();

        synchronized (tables) {
            var channel = tables.channel(0, 1);
            for (int round = 0; round < 100; round++) {
                var earlier = randomMessages(random.nextInt(30), distinctMessages);
                var later = new ArrayList<>(earlier.subList(0, earlier.size() / 2));
                later.addAll(randomMessages(random.nextInt(30), distinctMessages));

                difference.clear();
                difference.addDifference(
                        channel, channel.contentOf(later), channel.contentOf(earlier));

                assertEquals(
                        Sets.difference(Set.copyOf(later), Set.copyOf(earlier)),
                        messagesIn(difference, tables.packetNumbers()));
            }
        }
        assertEquals(distinctMessages <= 100, tables.packetNumbers().allHaveBits());
    }

    private static Tables tables(Network network) {
        return new Tables(
                Model.of(Letters.class).within(Map.of(), Optional.of(network)), Optimizations.ON);
    }

    private List<Message> randomMessages(int count, int distinctMessages) {
        return random.ints(count, 0, distinctMessages)
                .<Message>mapToObj(Letters.Letter::new)
                .toList();
    }

    /// Returns the messages as a list for an ordered network, a set for an unordered
    /// duplicating network, and a multiset otherwise.
    private static Object contents(List<Message> messages, Network network) {
        if (network.ordered()) {
            return List.copyOf(messages);
        }
        return network.consumes() ? ImmutableMultiset.copyOf(messages) : Set.copyOf(messages);
    }

    private static Set<Message> messagesIn(PacketSet set, PacketNumbers numbers) {
        var messages = new HashSet<Message>();
        for (int bit = 0; bit < Long.SIZE * set.words(); bit++) {
            if ((set.word(bit / Long.SIZE) & (1L << bit)) != 0) {
                messages.add(numbers.packet(bit).message());
            }
        }
        for (int i = 0; i < set.listed(); i++) {
            messages.add(numbers.packet(set.listed(i)).message());
        }
        return messages;
    }
}
