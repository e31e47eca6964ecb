package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.session.RequestText;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/// Numbers the requests of a protocol whose clients exchange records, and matches the replies.
/// The first component of each record is the number. An instance serves one session.
///
/// A typed client passes an encoded request, and gets the encoded reply. Any other payload is a
/// request as text, such as `Put "key" 3`, and gets the reply's `toString()`.
///
/// @param <M> the protocol's message type
public final class RecordWording<M> implements NumberedSession.Wording {

    /// Starts a payload that is an encoded request. It does not occur in UTF-8.
    private static final byte ENCODED = (byte) 0xFF;

    private final Class<? extends M> requestType;
    private final Class<? extends M> replyType;
    private final Function<M, byte[]> encoder;
    private final Decoder<M> decoder;
    private boolean isText;

    /// Decodes a message, or throws if it is malformed.
    public interface Decoder<M> {
        M decode(byte[] message) throws Exception;
    }

    public RecordWording(
            Class<? extends M> requestType,
            Class<? extends M> replyType,
            Function<M, byte[]> encoder,
            Decoder<M> decoder) {
        this.requestType = requestType;
        this.replyType = replyType;
        this.encoder = encoder;
        this.decoder = decoder;
    }

    /// Returns the payload with which a [Client] sends an encoded request, under a new number.
    public static byte[] payloadOf(byte[] encodedRequest) {
        var payload = new byte[1 + encodedRequest.length];
        payload[0] = ENCODED;
        System.arraycopy(encodedRequest, 0, payload, 1, encodedRequest.length);
        return payload;
    }

    @Override
    public byte[] request(long number, byte[] payload) {
        isText = payload.length == 0 || payload[0] != ENCODED;
        var request =
                isText
                        ? RequestText.parse(new String(payload, UTF_8), requestType)
                        : decode(Arrays.copyOfRange(payload, 1, payload.length), requestType)
                                .orElseThrow(() ->
                                        new IllegalArgumentException("the request is malformed"));
        var numbered = requestType.cast(RequestText.withNumber((Record) request, number));
        try {
            return encoder.apply(numbered);
        } catch (NullPointerException e) {
            throw new IllegalArgumentException(
                    "the request has a missing or unknown value: " + request, e);
        }
    }

    @Override
    public Optional<NumberedSession.Answer> answer(byte[] message) {
        return decode(message, replyType)
                .map(reply ->
                        new NumberedSession.Answer(
                                RequestText.numberOf((Record) reply),
                                isText ? reply.toString().getBytes(UTF_8) : message));
    }

    private Optional<M> decode(byte[] message, Class<? extends M> type) {
        try {
            return Optional.of(decoder.decode(message)).filter(type::isInstance);
        } catch (Exception _) {
            return Optional.empty();
        }
    }
}
