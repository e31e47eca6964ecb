package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.Role;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the codec class, which serializes a protocol's messages and host states.
final class CodecFile {

    /// The suffix of the methods that read and write any message.
    private static final String ROOT = "AnyMessage";

    private final Messages messages;
    private final String codec;
    private final CodecValues values;

    private final List<HostAdapterFile> adapters;

    /// @param adapters the adapters of the roles whose state is persisted
    CodecFile(Layout layout, Messages messages, List<HostAdapterFile> adapters) {
        this.messages = messages;
        this.codec = name(layout);
        this.values = new CodecValues(layout, messages, codec, ROOT);
        this.adapters = adapters;
    }

    /// Returns the suffix of the methods that serialize a role's state.
    static String stateMethodSuffix(Role role) {
        return HostAdapterFile.SAVED + role.host();
    }

    static String name(Layout layout) {
        return layout.model().protocol().name() + "Codec";
    }

    String text() {
        var members = new ArrayList<String>();
        members.add(encodeMethod());
        members.add(decodeMethod());
        members.add(unionWriter(ROOT, messages.root(), cases()));
        members.add(unionReader(ROOT, messages.root(), cases()));
        adapters.forEach(adapter -> members.addAll(stateMethods(adapter)));
        // Generating the methods of one type can add more types to the list.
        for (int i = 0; i < values.methodSuffixes().size(); i++) {
            var method = List.copyOf(values.methodSuffixes().entrySet()).get(i);
            members.addAll(typeMethods(method.getKey(), method.getValue()));
        }
        return """
        /// Encodes each message as a one-byte type tag followed by its components in order.
        ///
        /// Encodings are canonical. Decoding rejects truncated, oversized and out-of-range input
        /// and trailing bytes, and validates lengths before it allocates memory.
        public final class %s {

            private %s() {}

        %s
        }\
        """
                .formatted(
                        codec,
                        codec,
                        members.stream()
                                .map(each -> Indent.allLines(4, each))
                                .collect(Collectors.joining("\n\n")));
    }

    private List<Class<?>> cases() {
        return messages.declaredRoot()
                .map(root -> Unions.cases(root.type()))
                .orElseGet(messages::records);
    }

    private String encodeMethod() {
        return """
        /// Encodes a message.
        public static byte[] encode(%s message) {
            var to = new ByteWriter();
            write%s(to, message);
            return to.bytes();
        }\
        """
                .formatted(messages.root(), ROOT);
    }

    private String decodeMethod() {
        return """
        /// Decodes a message.
        public static %s decode(byte[] bytes) throws MalformedMessageException {
            var from = new ByteReader(bytes);
            try {
                var message = read%s(from);
                from.end();
                return message;
            } catch (RuntimeException e) {
                throw new MalformedMessageException("invalid message: " + e.getMessage(), e);
            }
        }\
        """
                .formatted(messages.root(), ROOT);
    }

    private String unionWriter(String name, String type, List<Class<?>> subtypes) {
        var entries = new ArrayList<String>();
        for (int tag = 0; tag < subtypes.size(); tag++) {
            entries.add(writeCase(subtypes.get(tag), tag));
        }
        return """
        private static void write%s(ByteWriter to, %s value) {
            switch (value) {
        %s
            }
        }\
        """
                .formatted(name, type, Indent.allLines(8, String.join("\n", entries)));
    }

    private String writeCase(Class<?> type, int tag) {
        var typeName = values.shortName(type);
        if (type.isEnum()) {
            return "case %s it -> {\n    to.tag(%d);\n    to.constant(it);\n}"
                    .formatted(typeName, tag);
        }
        var components = Unions.components(TypeToken.of(type));
        if (components.isEmpty()) {
            return "case %s _ -> to.tag(%d);".formatted(typeName, tag);
        }
        var lines = new ArrayList<String>();
        lines.add("case %s it -> {".formatted(typeName));
        lines.add("    to.tag(%d);".formatted(tag));
        components.forEach(component ->
                lines.add(
                        "    "
                                + values.write(
                                        "to", "it." + component.name() + "()", component.wire())
                                + ";"));
        lines.add("}");
        return String.join("\n", lines);
    }

    private String unionReader(String name, String type, List<Class<?>> subtypes) {
        var entries = new ArrayList<String>();
        for (int tag = 0; tag < subtypes.size(); tag++) {
            var each = subtypes.get(tag);
            var value =
                    each.isEnum()
                            ? "from.constant(" + values.shortName(each) + ".class)"
                            : readRecordExpression(TypeToken.of(each));
            entries.add("case %d -> %s;".formatted(tag, value));
        }
        return """
        private static %s read%s(ByteReader from) throws MalformedMessageException {
            int tag = from.tag();
            return switch (tag) {
        %s
                default -> throw from.malformed("unknown %s tag " + tag);
            };
        }\
        """
                .formatted(type, name, Indent.allLines(8, String.join("\n", entries)), type);
    }

    private String readRecordExpression(TypeToken<?> record) {
        var diamond = record.getRawType().getTypeParameters().length > 0 ? "<>" : "";
        return Unions.components(record).stream()
                .map(component -> values.read("from", component.wire()))
                .collect(
                        Collectors.joining(
                                ", ",
                                "new " + values.shortName(record.getRawType()) + diamond + "(",
                                ")"));
    }

    /// Generates the methods that write and read a host's persistent state.
    private List<String> stateMethods(HostAdapterFile adapter) {
        var role = adapter.role();
        var type = HostAdapterFile.name(role) + "." + HostAdapterFile.SAVED;
        var state = TypeToken.of(role.state().type());
        var components =
                role.hasFields()
                        ? Unions.components(state)
                        : List.of(
                                new Unions.Component(
                                        role.whole(), Encodings.of(state, role.host())));
        var writeStatements =
                components.stream()
                        .map(p -> values.write("to", "value." + p.name() + "()", p.wire()) + ";")
                        .collect(Collectors.toCollection(ArrayList::new));
        var readExpressions =
                components.stream()
                        .map(component ->
                                component.equals(components.getFirst())
                                        ? values.read("from", component.wire())
                                        : "from.hasMore() ? %s : initial.%s()"
                                                .formatted(
                                                        values.read("from", component.wire()),
                                                        component.name()))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (!adapter.inboxMessageTypes().isEmpty()) {
            var receivedExpression = "value." + HostAdapterFile.receivedComponentName(role);
            writeStatements.add(
                    "%s().write(to, %s::write%s);".formatted(receivedExpression, codec, ROOT));
            readExpressions.add(
                    adapter.receivedClass()
                            + ".Kept.read(from, %s::read%s)".formatted(codec, ROOT));
        }
        return List.of(
                "static void write%s(ByteWriter to, %s value) %s"
                        .formatted(stateMethodSuffix(role), type, Indent.braced(writeStatements)),
                "static %s read%s(ByteReader from, %s initial) throws MalformedMessageException {\n    return new %s(%s);\n}"
                        .formatted(
                                type,
                                stateMethodSuffix(role),
                                type,
                                type,
                                String.join(", ", readExpressions)));
    }

    private List<String> typeMethods(TypeToken<?> type, String name) {
        if (type.getRawType().isSealed()) {
            var subtypes = Unions.cases(type.getRawType());
            return List.of(
                    unionWriter(name, values.shortName(type.getRawType()), subtypes),
                    unionReader(name, values.shortName(type.getRawType()), subtypes));
        }
        if (Unions.isExtended(type.getRawType())) {
            return extendedRecordMethods(type, name);
        }
        var components = Unions.components(type);
        var writeStatements =
                components.isEmpty()
                        ? "    to.tag(0);"
                        : components.stream()
                                .map(p ->
                                        "    "
                                                + values.write(
                                                        "to", "value." + p.name() + "()", p.wire())
                                                + ";")
                                .collect(Collectors.joining("\n"));
        var writer =
                "private static void write%s(ByteWriter to, %s value) {\n%s\n}"
                        .formatted(name, values.genericTypeName(type), writeStatements);
        var tagCheck =
                components.isEmpty()
                        ? "    if (from.tag() != 0) {\n"
                                + "        throw from.malformed(\"invalid encoding of "
                                + name
                                + "\");\n    }\n"
                        : "";
        var reader =
                "private static %s read%s(ByteReader from) throws MalformedMessageException {\n%s    return %s;\n}"
                        .formatted(
                                values.genericTypeName(type),
                                name,
                                tagCheck,
                                readRecordExpression(type));
        return List.of(writer, reader);
    }

    /// Generates the write and read methods of a record whose last component is omitted from
    /// the encoding while it is empty.
    private List<String> extendedRecordMethods(TypeToken<?> type, String name) {
        var components = Unions.components(type);
        var writeStatements = new ArrayList<String>();
        var readExpressions = new ArrayList<String>();
        writeStatements.add(
                "boolean extended = to.extended(!value.%s().isEmpty());"
                        .formatted(components.getLast().name()));
        for (var component : components) {
            writeStatements.add(
                    values.write("to", "value." + component.name() + "()", component.wire()) + ";");
            readExpressions.add(values.read("from", component.wire()));
        }
        writeStatements.add("if (extended) " + writeStatements.removeLast());
        readExpressions.add(
                "extended ? from.nonEmpty(%s) : Map.of()".formatted(readExpressions.removeLast()));
        var text = values.genericTypeName(type);
        var reader =
                List.of(
                        "boolean extended = from.extended();",
                        "return new %s(%s);".formatted(text, String.join(", ", readExpressions)));
        return List.of(
                "private static void write%s(ByteWriter to, %s value) %s"
                        .formatted(name, text, Indent.braced(writeStatements)),
                "private static %s read%s(ByteReader from) throws MalformedMessageException %s"
                        .formatted(text, name, Indent.braced(reader)));
    }
}
