package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

class ReplayDigestsTest {

    @Test
    void messagesThatShareAnArrayHaveTheDigestOfSeparateCopies() {
        var random = Seeds.random(1);
        var hosts =
                List.of(
                        new HostName("node", 0),
                        new HostName("node", 1),
                        new HostName("client", 7));
        var servers = Set.copyOf(hosts.subList(0, 2));
        var contents = List.of(new byte[0], new byte[] {1, 2}, new byte[] {3, 4});
        var messages = new ArrayList<Host.Sent>();
        var separate = new ReplayDigests();
        for (int i = 0; i < 1000; i++) {
            var destination = hosts.get(random.nextInt(hosts.size()));
            var bytes = contents.get(random.nextInt(contents.size()));
            messages.add(new Host.Sent(destination, bytes));
            separate.addToOutputDigest(List.of(new Host.Sent(destination, bytes.clone())), servers);
        }
        var shared = new ReplayDigests();
        shared.addToOutputDigest(messages, servers);
        assertEquals(separate.takeOutputDigest(), shared.takeOutputDigest());
    }

    @Test
    void outputIsHashedUnlessItIsIgnored() {
        var digests = new ReplayDigests();
        var messages = List.of(new Host.Sent(new HostName("client", 1), new byte[] {1}));
        digests.addToOutputDigest(messages, Set.of());
        assertNotEquals(0, digests.takeOutputDigest());
        digests.ignoreOutput();
        digests.addToOutputDigest(messages, Set.of());
        assertEquals(0, digests.takeOutputDigest());
    }
}
