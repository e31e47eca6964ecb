package dev.ironwright.runtime.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.testing.Seeds;

import io.netty.buffer.Unpooled;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Tests the framing, greeting and value encoding of connections with seeded random data.
class WirePropertiesTest {

    private static final int SEEDS = 1_000;
    private static final int LIMIT = 100_000;

    private static byte[] bytes(Random random, int bound) {
        var bytes = new byte[random.nextInt(bound)];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void framesAreReassembledWhereverTheByteStreamIsSplit() throws PeerRejectedException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = Seeds.random(seed);
            var stream = Unpooled.buffer();
            var sent = new ArrayList<Map.Entry<Integer, ByteBuffer>>();
            int bound = seed % 50 == 0 ? LIMIT : 20;
            for (int frames = random.nextInt(1, 6); frames > 0; frames--) {
                var body = bytes(random, bound);
                sent.add(Map.entry(random.nextInt(), ByteBuffer.wrap(body)));
                stream.writeInt(body.length).writeInt(sent.getLast().getKey()).writeBytes(body);
            }
            var reader = new FrameReader(LIMIT);
            var received = new ArrayList<Map.Entry<Integer, ByteBuffer>>();
            while (stream.isReadable()) {
                var segment =
                        stream.readSlice(Math.min(stream.readableBytes(), random.nextInt(bound)));
                for (var body = reader.readFrame(segment);
                        body != null;
                        body = reader.readFrame(segment)) {
                    received.add(Map.entry(reader.clientId(), ByteBuffer.wrap(body)));
                }
            }
            assertEquals(sent, received, "seed " + seed);
        }
    }

    @Test
    void invalidFrameLengthIsRejectedBeforeTheBodyIsRead() throws PeerRejectedException {
        var random = Seeds.random(0);
        for (int round = 0; round < SEEDS; round++) {
            int length = random.nextInt() >> random.nextInt(20);
            var head = Unpooled.buffer().writeInt(length).writeInt(0);
            var reader = new FrameReader(LIMIT);
            if (length < 0 || length > LIMIT) {
                assertThrows(PeerRejectedException.class, () -> reader.readFrame(head));
            } else if (length > 0) {
                assertNull(reader.readFrame(head));
            }
        }
    }

    @Test
    void greetingRoundTripsAndCorruptedOneIsRejectedOrHasValidFields()
            throws PeerRejectedException {
        int rejectedCount = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = Seeds.random(seed);
            var cluster =
                    new Greeting.ClusterIdentity(
                            "é=" + seed, "echo", "[replica0]", Map.of("size", "=" + seed));
            var host = new HostName("client", random.nextInt(1 << 30));
            var greeting =
                    new Greeting(
                            cluster,
                            host,
                            random.nextInt(1, Greeting.MAX_SESSIONS),
                            random.nextLong());
            var bytes = greeting.encode();
            assertEquals(greeting, Greeting.read(bytes));
            bytes[random.nextInt(bytes.length)] = (byte) "\n=-9\0é".charAt(random.nextInt(6));
            try {
                var read = Greeting.read(bytes);
                assertTrue(
                        read.sessionCount() >= 1 && read.sessionCount() <= Greeting.MAX_SESSIONS,
                        "seed " + seed);
                assertTrue(
                        read.sender().index() >= 0
                                && read.sender().index() + read.sessionCount() > 0);
            } catch (PeerRejectedException _) {
                rejectedCount++;
            }
        }
        assertTrue(rejectedCount > 0 && rejectedCount < SEEDS, "rejected " + rejectedCount);
    }

    private static List<Object> values(byte[] bytes) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        return List.of(
                in.readVarLong(),
                ByteBuffer.wrap(in.readBytes()),
                in.readHostName(),
                in.readFixedInt(),
                in.readLong());
    }

    @Test
    void valuesRoundTripAndEveryTruncationIsRejected() throws IOException {
        for (int seed = 0; seed < SEEDS / 5; seed++) {
            var random = Seeds.random(seed);
            long number = random.nextLong() >>> random.nextInt(64);
            var content = bytes(random, 200);
            var name = new HostName("rôle", random.nextInt(Integer.MAX_VALUE));
            var bytes =
                    new ByteWriter(0)
                            .putVarLong(number)
                            .putBytes(content)
                            .putHostName(name)
                            .putInt(-seed)
                            .putLong(~number)
                            .finish();
            assertEquals(
                    List.of(number, ByteBuffer.wrap(content), name, -seed, ~number), values(bytes));
            for (int length = 0; length < bytes.length; length++) {
                var truncated = Arrays.copyOf(bytes, length);
                assertThrows(IOException.class, () -> values(truncated), "seed " + seed);
            }
        }
    }

    @Test
    void decodingRandomBytesEitherSucceedsOrThrowsIoException() {
        int rejectedCount = 0;
        for (int seed = 0; seed < 5 * SEEDS; seed++) {
            var bytes = bytes(Seeds.random(seed), 400);
            try {
                assertTrue(((ByteBuffer) values(bytes).get(1)).remaining() < bytes.length);
            } catch (IOException _) {
                rejectedCount++;
            }
        }
        assertTrue(rejectedCount > 0 && rejectedCount < 5 * SEEDS, "rejected " + rejectedCount);
    }
}
