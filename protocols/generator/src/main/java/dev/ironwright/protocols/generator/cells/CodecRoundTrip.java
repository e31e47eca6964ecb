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

    private final Optional<Method> encodeMethod;
    private final Optional<Method> decodeMethod;
    private final Set<Object> testedMessages = new HashSet<>();

    CodecRoundTrip(Target target) {
        var codecClass = target.codec().map(target::loadClass);
        this.encodeMethod = codecClass.map(codecType -> findMethod(codecType, "encode"));
        this.decodeMethod = codecClass.map(codecType -> findMethod(codecType, "decode"));
    }

    private static Method findMethod(Class<?> codecType, String name) {
        return Arrays.stream(codecType.getMethods())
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
            var messageAccessor = packet.getClass().getMethod("message");
            var message = messageAccessor.invoke(packet);
            return testedMessages.add(message) ? testMessage(message) : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of("cannot read a sent packet: " + e.getMessage());
        }
    }

    private Optional<String> testMessage(Object message) throws IllegalAccessException {
        if (encodeMethod.isEmpty() || decodeMethod.isEmpty()) {
            return Optional.of("there is no codec for " + message);
        }
        try {
            var bytes = encodeMethod.get().invoke(null, message);
            var decodedMessage = decodeMethod.get().invoke(null, bytes);
            return message.equals(decodedMessage)
                    ? Optional.empty()
                    : Optional.of("decoded as " + decodedMessage);
        } catch (InvocationTargetException e) {
            return Optional.of(
                    "the codec threw %s for %s".formatted(e.getTargetException(), message));
        }
    }
}
