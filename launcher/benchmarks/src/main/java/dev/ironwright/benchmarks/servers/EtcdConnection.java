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

    private static final int DATA_FRAME = 0;
    private static final int HEADERS_FRAME = 1;
    private static final int SETTINGS_FRAME = 4;
    private static final int PING_FRAME = 6;
    private static final int WINDOW_UPDATE_FRAME = 8;
    private static final int END_STREAM_FLAG = 1;
    private static final int ACK_FLAG = 1;
    private static final int END_HEADERS_FLAG = 4;

    /// A length-prefixed `PutRequest` with the key and the value size of `redis-benchmark`.
    private static final byte[] PUT_REQUEST_BYTES =
            "\0\0\0\0\027\012\020key:__rand_int__\022\003xxx".getBytes(US_ASCII);

    private static final String[] HEADER_FIELDS = {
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
    private int streamId = -1;

    EtcdConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(10_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        writeFrame(SETTINGS_FRAME, 0, 0, new byte[0]);
        writeFrame(WINDOW_UPDATE_FRAME, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
    }

    /// Returns once etcd has acknowledged the write.
    void sendPutAndAwait() throws IOException {
        streamId += 2;
        writeFrame(HEADERS_FRAME, END_HEADERS_FLAG, streamId, encodeHeaders());
        writeFrame(DATA_FRAME, END_STREAM_FLAG, streamId, PUT_REQUEST_BYTES);
        out.flush();
        boolean hasResponse = false;
        while (true) {
            int lengthAndType = in.readInt();
            int frameType = lengthAndType & 0xFF;
            int frameFlags = in.readByte();
            in.skipNBytes(Integer.BYTES);
            var payload = in.readNBytes(lengthAndType >>> 8);
            hasResponse |= frameType == DATA_FRAME;
            if ((frameType == SETTINGS_FRAME || frameType == PING_FRAME)
                    && frameFlags != ACK_FLAG) {
                writeFrame(frameType, ACK_FLAG, 0, frameType == PING_FRAME ? payload : new byte[0]);
            } else if (frameType == HEADERS_FRAME && (frameFlags & END_STREAM_FLAG) != 0) {
                break;
            }
        }
        if (!hasResponse) {
            throw new IOException("etcd rejected a write");
        }
    }

    /// Returns the HPACK-encoded request headers. The first request adds the fields to the
    /// dynamic table, and later requests refer to them by index.
    private byte[] encodeHeaders() {
        var headerBlock = new ByteArrayOutputStream();
        for (int i = 0; i < HEADER_FIELDS.length; i += 2) {
            headerBlock.write(streamId == 1 ? 0x40 : 0x80 + 61 + (HEADER_FIELDS.length - i) / 2);
            for (int fieldIndex = i; streamId == 1 && fieldIndex < i + 2; fieldIndex++) {
                headerBlock.write(HEADER_FIELDS[fieldIndex].length());
                headerBlock.writeBytes(HEADER_FIELDS[fieldIndex].getBytes(US_ASCII));
            }
        }
        return headerBlock.toByteArray();
    }

    private void writeFrame(int frameType, int frameFlags, int frameStreamId, byte[] payload)
            throws IOException {
        out.writeInt(payload.length << 8 | frameType);
        out.write(frameFlags);
        out.writeInt(frameStreamId);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
