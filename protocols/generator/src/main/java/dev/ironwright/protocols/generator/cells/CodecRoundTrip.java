package dev.ironwright.protocols.generator.cells;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tests that messages round-trip through the generated codec.
final class CodecRoundTrip {

    private final Optional<Method> encode;
    private final Optional<Method> decode;
    private final Set<Object> testedMessages = new HashSet<>();

    CodecRoundTrip(Target target) {
        var codec = target.codec().map(target::load);
        this.encode = codec.map(type -> method(type, "encode"));
        this.decode = codec.map(type -> method(type, "decode"));
    }

    private static Method method(Class<?> type, String name) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the number of distinct messages tested so far.
    long messageCount() {
        return testedMessages.size();
    }

    /// Describes the first message in the packets that does not round-trip, if any.
    Optional<String> findFailure(List<?> packets) {
        return packets.stream().flatMap(packet -> findFailure(packet).stream()).findFirst();
    }

    private Optional<String> findFailure(Object packet) {
        try {
            var accessor = packet.getClass().getMethod("message");
            var message = accessor.invoke(packet);
            return testedMessages.add(message) ? testMessage(message) : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of("cannot read a sent packet: " + e.getMessage());
        }
    }

    private Optional<String> testMessage(Object message) throws IllegalAccessException {
        if (encode.isEmpty() || decode.isEmpty()) {
            return Optional.of("there is no codec for " + message);
        }
        try {
            var bytes = encode.get().invoke(null, message);
            var decoded = decode.get().invoke(null, bytes);
            return message.equals(decoded)
                    ? Optional.empty()
                    : Optional.of("decoded as " + decoded);
        } catch (InvocationTargetException e) {
            return Optional.of(
                    "the codec threw %s for %s".formatted(e.getTargetException(), message));
        }
    }
}
