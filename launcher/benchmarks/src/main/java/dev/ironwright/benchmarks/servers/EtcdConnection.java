package dev.ironwright.benchmarks.servers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/// Repeats one gRPC `Put` with precomputed HTTP/2 frames. A general gRPC client would take CPU
/// time from etcd, which `redis-benchmark` does not take from the other systems.
final class EtcdConnection implements AutoCloseable {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    /// A length-prefixed `PutRequest` with the key and the value size of `redis-benchmark`.
    private static final byte[] PUT =
            "\0\0\0\0\027\012\020key:__rand_int__\022\003xxx".getBytes(US_ASCII);

    private static final String[] FIELDS = {
        ":method",
        "POST",
        ":scheme",
        "http",
        ":path",
        "/etcdserverpb.KV/Put",
        ":authority",
        "localhost",
        "content-type",
        "application/grpc",
        "te",
        "trailers"
    };

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private int stream = -1;

    EtcdConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(10_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        frame(SETTINGS, 0, 0, new byte[0]);
        frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
    }

    /// Returns once etcd has acknowledged the write.
    void put() throws IOException {
        stream += 2;
        frame(HEADERS, END_HEADERS, stream, headers());
        frame(DATA, END_STREAM, stream, PUT);
        out.flush();
        boolean responded = false;
        while (true) {
            int head = in.readInt();
            int type = head & 0xFF;
            int flags = in.readByte();
            in.skipNBytes(Integer.BYTES);
            var payload = in.readNBytes(head >>> 8);
            responded |= type == DATA;
            if ((type == SETTINGS || type == PING) && flags != ACK) {
                frame(type, ACK, 0, type == PING ? payload : new byte[0]);
            } else if (type == HEADERS && (flags & END_STREAM) != 0) {
                break;
            }
        }
        if (!responded) {
            throw new IOException("etcd rejected a write");
        }
    }

    /// Returns the HPACK-encoded request headers. The first request adds the fields to the
    /// dynamic table, and later requests refer to them by index.
    private byte[] headers() {
        var block = new ByteArrayOutputStream();
        for (int i = 0; i < FIELDS.length; i += 2) {
            block.write(stream == 1 ? 0x40 : 0x80 + 61 + (FIELDS.length - i) / 2);
            for (int fieldIndex = i; stream == 1 && fieldIndex < i + 2; fieldIndex++) {
                block.write(FIELDS[fieldIndex].length());
                block.writeBytes(FIELDS[fieldIndex].getBytes(US_ASCII));
            }
        }
        return block.toByteArray();
    }

    private void frame(int type, int flags, int id, byte[] payload) throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.write(flags);
        out.writeInt(id);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
