package dev.ironwright.runtime.internal.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

import java.nio.ByteBuffer;

/// Writes replies in a connection's protocol version, RESP2 or RESP3. Does not flush.
final class ReplyWriter {

    private static final ByteBuf OK =
            Unpooled.unreleasableBuffer(
                    Unpooled.wrappedBuffer(
                            ByteBuffer.allocateDirect(5).put("+OK\r\n".getBytes(UTF_8)).flip()));

    private final Channel channel;
    private boolean usesResp3;

    ReplyWriter(Channel channel) {
        this.channel = channel;
    }

    boolean usesResp3() {
        return usesResp3;
    }

    void useResp3(boolean isEnabled) {
        usesResp3 = isEnabled;
    }

    void line(String text) {
        writeWithCrlf(text.replace('\r', ' ').replace('\n', ' ').getBytes(UTF_8));
    }

    /// Writes the most frequent reply without allocating a buffer.
    void ok() {
        write(OK.duplicate());
    }

    void error(String error) {
        line("-" + error);
    }

    void nil() {
        line(usesResp3 ? "_" : "$-1");
    }

    void bulkString(byte[] value) {
        line("$" + value.length);
        writeWithCrlf(value);
    }

    void bulkStrings(String... values) {
        for (var value : values) {
            bulkString(value.getBytes(UTF_8));
        }
    }

    void verbatimString(String text) {
        var bytes = (usesResp3 ? "txt:" + text : text).getBytes(UTF_8);
        line((usesResp3 ? "=" : "$") + bytes.length);
        writeWithCrlf(bytes);
    }

    void mapHeader(int entryCount) {
        line(usesResp3 ? "%" + entryCount : "*" + 2 * entryCount);
    }

    /// Reads one RESP2 value from the service's reply, and writes it.
    void forward(ByteBuf reply) {
        var header = readLine(reply);
        if (header.equals("$-1")) {
            nil();
            return;
        }
        line(header);
        if (header.startsWith("$")) {
            int length = Integer.parseInt(header.substring(1)) + 2;
            write(channel.alloc().ioBuffer(length).writeBytes(reply, length));
        } else if (header.startsWith("*")) {
            for (int count = Integer.parseInt(header.substring(1)); count > 0; count--) {
                forward(reply);
            }
        }
    }

    static String readLine(ByteBuf reply) {
        var line = reply.readCharSequence(reply.bytesBefore((byte) '\r'), UTF_8).toString();
        reply.skipBytes(2);
        return line;
    }

    private void writeWithCrlf(byte[] bytes) {
        var buffer = channel.alloc().ioBuffer(bytes.length + 2);
        write(buffer.writeBytes(bytes).writeByte('\r').writeByte('\n'));
    }

    private void write(ByteBuf bytes) {
        var _ = channel.write(bytes, channel.voidPromise());
    }
}
