package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.schema.MessageSignatures;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Serves one connection of a client that was exported from another version of the model. A
/// message that means the same in both versions gets the receiver's tag. No other is delivered.
public final class ClientTranslation {

    private static final String REMEDY = "use a client from the servers' version of the model";

    /// A failure names its request by the checksum of the frame.
    private record Checksums(int sent, int translated) {}

    private final MessageSignatures client;
    private final MessageSignatures server;
    private final List<String> changedReplies;
    private final Map<Integer, Checksums> lastRequestBySession = new HashMap<>();

    private ClientTranslation(MessageSignatures client, MessageSignatures server) {
        this.client = client;
        this.server = server;
        // A reply that only the client knows is harmless, because the server never sends it.
        changedReplies = client.missingFrom(server, true).stream().filter(server::hasName).toList();
    }

    /// Returns the translation for the signatures in a client's greeting, unless none is needed.
    public static Optional<ClientTranslation> between(String signatures, MessageSignatures server) {
        var client = MessageSignatures.parse(signatures);
        return server.all().isEmpty() || server.equals(client)
                ? Optional.empty()
                : Optional.of(new ClientTranslation(client, server));
    }

    /// Translates a client's frame.
    ///
    /// @throws IOException if the request must fail
    public byte[] toServer(int session, byte[] frame) throws IOException {
        // If the request fails here, its failure must keep its checksum.
        var previous = lastRequestBySession.remove(session);
        var translated = ClientFrames.rewrite(frame, this::request);
        var current =
                new Checksums(RequestFailure.checksum(frame), RequestFailure.checksum(translated));
        // A session's acknowledgement may follow its request.
        boolean isUnchanged = current.sent == current.translated;
        lastRequestBySession.put(session, isUnchanged && previous != null ? previous : current);
        return translated;
    }

    private byte[] request(byte[] message) throws IOException {
        var request =
                client.withTag(Byte.toUnsignedInt(message[0]))
                        .orElseThrow(() ->
                                new IOException(
                                        "the client's version of this request is unknown; "
                                                + REMEDY));
        var match = server.matching(request);
        if (match.isEmpty()) {
            var problem =
                    server.hasName(request.name())
                            ? "the request %s differs between client and server; %s"
                            : "the server has no request %s; %s";
            throw new IOException(problem.formatted(request.name(), REMEDY));
        }
        // Any request may get any reply. None is executed if its reply might then be lost.
        if (!changedReplies.isEmpty()) {
            throw new IOException(
                    "the reply %s differs between client and server; %s"
                            .formatted(changedReplies.getFirst(), REMEDY));
        }
        return withTag(message, match.get());
    }

    /// Translates a server's frame, or replaces it by a failure.
    public byte[] toClient(int session, byte[] frame) {
        if (RequestFailure.isFailure(frame)) {
            var last = lastRequestBySession.get(session);
            return last == null
                    ? frame
                    : RequestFailure.readdress(frame, last.translated, last.sent);
        }
        try {
            return ClientFrames.rewrite(frame, this::reply);
        } catch (IOException e) {
            return UnknownReplyException.encode(String.valueOf(e.getMessage()));
        }
    }

    private byte[] reply(byte[] message) throws IOException {
        var reply =
                server.withTag(Byte.toUnsignedInt(message[0]))
                        .filter(MessageSignatures.Signature::isReply);
        if (reply.isEmpty()) {
            return new byte[0]; // Clients ignore other messages, but a session counts them.
        }
        var match = client.matching(reply.get()).filter(MessageSignatures.Signature::isReply);
        if (match.isEmpty()) {
            throw new IOException(
                    "this client does not know the reply %s; %s"
                            .formatted(reply.get().name(), REMEDY));
        }
        return withTag(message, match.get());
    }

    private static byte[] withTag(byte[] message, MessageSignatures.Signature signature) {
        var copy = message.clone();
        copy[0] = (byte) signature.tag();
        return copy;
    }
}
