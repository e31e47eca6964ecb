package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.CompatibleCode;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the server method that reports [CompatibleCode] to the runtime.
final class CompatibleCodeText {

    private CompatibleCodeText() {}

    static Optional<String> methodCode(Class<?> protocolClass) {
        var declaration = protocolClass.getAnnotation(CompatibleCode.class);
        if (declaration == null) {
            return Optional.empty();
        }
        var currentLiteral = digestLiteral(declaration.current(), protocolClass);
        var entriesCode =
                Arrays.stream(declaration.earlier())
                        .distinct()
                        .map(digest ->
                                "Map.entry(%s, %s)"
                                        .formatted(
                                                digestLiteral(digest, protocolClass),
                                                currentLiteral))
                        .collect(Collectors.joining(", "));
        return Optional.of(
                """
                @Override
                public Map<String, String> compatibleCodeDigests() {
                    return Map.ofEntries(%s);
                }\
                """
                        .formatted(entriesCode));
    }

    private static String digestLiteral(String digest, Class<?> protocolClass) {
        if (!digest.matches("[0-9a-f]{16}")) {
            throw new Ungeneratable(
                    ("@CompatibleCode of %s names \"%s\", which is not a code digest; copy the 16"
                                    + " characters after \"code =\" in a server's identity file")
                            .formatted(protocolClass.getSimpleName(), digest));
        }
        return '"' + digest + '"';
    }
}
