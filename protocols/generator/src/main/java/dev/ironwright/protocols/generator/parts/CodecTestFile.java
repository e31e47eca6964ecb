package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes the generated project's test of its codec.
record CodecTestFile(ProjectLayout layout, MessageTypes messageTypes) {

    /// Matches a type name, but not a placeholder such as `@Test@`.
    private static final Pattern SIMPLE_NAME = Pattern.compile("\\b[A-Z]\\w*+(?!@)");

    String className() {
        return CodecFile.className(layout) + "Test";
    }

    String classCode() {
        var sampleValues = new SampleValues(layout);
        var sampleMessagesCode =
                messageTypes.concreteTypes().stream()
                        .flatMap(
                                messageType -> sampleValues.sampleExpressions(messageType).stream())
                        .collect(Collectors.joining(",\n                    "));
        // A model type may have the name of a class that the template uses.
        return Tokens.replaceAll(
                        CLASS_TEMPLATE,
                        SIMPLE_NAME,
                        name ->
                                layout.modelSource().type(name.group()).isPresent()
                                        ? IMPORTS_BY_SIMPLE_NAME.getOrDefault(
                                                name.group(), name.group())
                                        : name.group())
                .replace("@Test@", className())
                .replace("@Codec@", CodecFile.className(layout))
                .replace("@Root@", messageTypes.rootInterfaceName())
                .replace("@values@", sampleMessagesCode);
    }

    /// The JDK and JUnit classes that the test may import, by simple name.
    static final Map<String, String> IMPORTS_BY_SIMPLE_NAME =
            Map.ofEntries(
                    Map.entry("Arrays", "java.util.Arrays"),
                    Map.entry("List", "java.util.List"),
                    Map.entry("Map", "java.util.Map"),
                    Map.entry("Optional", "java.util.Optional"),
                    Map.entry("Random", "java.util.Random"),
                    Map.entry("Set", "java.util.Set"),
                    Map.entry("TreeMap", "java.util.TreeMap"),
                    Map.entry("TreeSet", "java.util.TreeSet"),
                    Map.entry("Test", "org.junit.jupiter.api.Test"),
                    Map.entry("ParameterizedTest", "org.junit.jupiter.params.ParameterizedTest"),
                    Map.entry("MethodSource", "org.junit.jupiter.params.provider.MethodSource"));

    /// Returns the complete source file, including its imports.
    String fileTextWithImports(ImportResolver imports, String headerComment) {
        return imports.fileWithImports(className(), headerComment, classCode())
                .replaceFirst(
                        "\n\n(?=import|///)",
                        """


                        import static org.junit.jupiter.api.Assertions.assertArrayEquals;
                        import static org.junit.jupiter.api.Assertions.assertEquals;
                        import static org.junit.jupiter.api.Assertions.assertNotNull;
                        import static org.junit.jupiter.api.Assertions.assertThrows;

                        """);
    }

    private static final String CLASS_TEMPLATE =
            """
            /// Tests that messages round-trip through the codec and that malformed input is rejected.
            class @Test@ {

                private static final List<@Root@> MESSAGES =
                        List.of(
                                @values@);

                static List<@Root@> messages() {
                    return MESSAGES;
                }

                @ParameterizedTest
                @MethodSource("messages")
                void messageRoundTrips(@Root@ message) throws MalformedMessageException {
                    assertEquals(message, @Codec@.decode(@Codec@.encode(message)));
                }

                @ParameterizedTest
                @MethodSource("messages")
                void trailingByteIsRejected(@Root@ message) {
                    var bytes = @Codec@.encode(message);
                    assertRejected(Arrays.copyOf(bytes, bytes.length + 1));
                }

                @ParameterizedTest
                @MethodSource("messages")
                void truncatedMessageIsRejected(@Root@ message) {
                    var bytes = @Codec@.encode(message);
                    for (int length = 0; length < bytes.length; length++) {
                        assertRejected(Arrays.copyOf(bytes, length));
                    }
                }

                @Test
                void unknownTagIsRejected() {
                    assertRejected(new byte[] {(byte) 0xff});
                }

                @Test
                void oversizedLengthIsRejected() throws MalformedMessageException {
                    var reader = new ByteReader(new byte[] {0x7f, -1, -1, -1, 1, 2, 3});
                    assertThrows(
                            MalformedMessageException.class,
                            () -> reader.list(1, ByteReader::int8));
                }

                @Test
                void acceptedInputIsCanonical() {
                    var random = new Random(1);
                    for (int i = 0; i < 20_000; i++) {
                        var bytes = new byte[random.nextInt(24)];
                        random.nextBytes(bytes);
                        if (bytes.length > 0) {
                            bytes[0] = (byte) random.nextInt(MESSAGES.size());
                        }
                        assertCanonicalOrRejected(bytes);
                    }
                }

                private static void assertCanonicalOrRejected(byte[] bytes) {
                    try {
                        assertArrayEquals(bytes, @Codec@.encode(@Codec@.decode(bytes)));
                    } catch (MalformedMessageException e) {
                        assertNotNull(e.getMessage());
                    }
                }

                private static void assertRejected(byte[] bytes) {
                    assertThrows(MalformedMessageException.class, () -> @Codec@.decode(bytes));
                }
            }\
            """;
}
