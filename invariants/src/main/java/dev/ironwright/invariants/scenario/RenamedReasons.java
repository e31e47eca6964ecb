package dev.ironwright.invariants.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/// Translates the `skip` reasons that scenarios quote from earlier releases of a built-in model.
///
/// The model's package lists them in a resource, as lines of the form `earlier -> current`.
final class RenamedReasons {

    private static final String RESOURCE_NAME = "renamed-reasons.txt";

    private RenamedReasons() {}

    /// Returns the wordings that replaced a reason, in the protocol or in the interfaces from
    /// which it inherits actions.
    static Stream<String> currentWordings(Class<?> protocolClass, String earlierReason) {
        var prefix = earlierReason + " -> ";
        return withInterfaces(protocolClass)
                .flatMap(type -> readResource(type).lines())
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }

    private static Stream<Class<?>> withInterfaces(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Arrays.stream(type.getInterfaces()).flatMap(RenamedReasons::withInterfaces));
    }

    private static String readResource(Class<?> type) {
        try (var in = type.getResourceAsStream(RESOURCE_NAME)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
