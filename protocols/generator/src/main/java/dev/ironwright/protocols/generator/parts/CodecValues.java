package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.generator.steps.Names;

import java.lang.reflect.ParameterizedType;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/// Generates the codec's read and write expressions, and tracks the types that need methods.
final class CodecValues {

    private final Layout layout;
    private final Messages messages;
    private final String codec;
    private final String root;
    private final Map<TypeToken<?>, String> methodSuffixes = new LinkedHashMap<>();

    /// @param codec the name of the codec's class
    /// @param root the suffix of the methods that read and write any message
    CodecValues(Layout layout, Messages messages, String codec, String root) {
        this.layout = layout;
        this.messages = messages;
        this.codec = codec;
        this.root = root;
    }

    /// Returns the suffix of the read and write methods of each type seen so far.
    Map<TypeToken<?>, String> methodSuffixes() {
        return Collections.unmodifiableMap(methodSuffixes);
    }

    /// Returns the statement that writes a value, without its semicolon.
    String write(String writerName, String value, Encoding encoding) {
        return switch (encoding) {
            case Encoding.Primitive(var method, var _) ->
                    "%s.%s(%s)".formatted(writerName, method, value);
            case Encoding.EnumValue _ -> "%s.constant(%s)".formatted(writerName, value);
            case Encoding.OptionalValue(var element) ->
                    "%s.optional(%s, %s)".formatted(writerName, value, writer(writerName, element));
            case Encoding.Nullable(var element) ->
                    "%s.optional(%s.ofNullable(%s), %s)"
                            .formatted(
                                    writerName,
                                    layout.javaUtilName("Optional"),
                                    value,
                                    writer(writerName, element));
            case Encoding.CollectionValue(var type, var element) ->
                    "%s.%s(%s, %s)"
                            .formatted(
                                    writerName,
                                    collectionMethod(type),
                                    value,
                                    writer(writerName, element));
            case Encoding.MapValue(var _, var key, var element) ->
                    "%s.map(%s, %s, %s)"
                            .formatted(
                                    writerName,
                                    value,
                                    writer(writerName, key),
                                    writer(writerName, element));
            case Encoding.ModelType(var type) ->
                    "write%s(%s, %s)".formatted(methodSuffix(type), writerName, value);
            case Encoding.SelfSerializing _ -> "%s.string(%s.save())".formatted(writerName, value);
        };
    }

    private String writer(String writerName, Encoding encoding) {
        return switch (encoding) {
            case Encoding.Primitive(var method, var _) -> "ByteWriter::" + method;
            case Encoding.EnumValue _ -> "ByteWriter::constant";
            case Encoding.ModelType(var type) -> codec + "::write" + methodSuffix(type);
            case Encoding.OptionalValue _,
                    Encoding.Nullable _,
                    Encoding.CollectionValue _,
                    Encoding.MapValue _,
                    Encoding.SelfSerializing _ ->
                    writerLambda(nestedParameterName(writerName, "out"), encoding);
        };
    }

    private String writerLambda(String out, Encoding encoding) {
        var each = out.replace("out", "each");
        return "(%s, %s) -> %s".formatted(out, each, write(out, each, encoding));
    }

    /// Returns a name for the parameter of a nested lambda that differs from the enclosing
    /// lambda's parameter `outer`. For example, returns `in2` if `outer` is `in`.
    private static String nestedParameterName(String outer, String name) {
        if (!outer.startsWith(name)) {
            return name;
        }
        var number = outer.substring(name.length());
        return name + (number.isEmpty() ? 2 : Integer.parseInt(number) + 1);
    }

    /// Returns the expression that reads a value.
    String read(String readerName, Encoding encoding) {
        return switch (encoding) {
            case Encoding.Primitive(var method, var _) -> "%s.%s()".formatted(readerName, method);
            case Encoding.EnumValue(var type) ->
                    "%s.constant(%s.class)".formatted(readerName, shortName(type));
            case Encoding.OptionalValue(var element) ->
                    "%s.optional(%s)".formatted(readerName, reader(readerName, element));
            case Encoding.Nullable(var element) ->
                    "%s.optional(%s).orElse(null)"
                            .formatted(readerName, reader(readerName, element));
            case Encoding.CollectionValue(var type, var element) ->
                    readCollection(readerName, type, element);
            case Encoding.MapValue(var type, var key, var value) ->
                    convertCollection(
                            type,
                            "%s.map(%d, %s, %s)"
                                    .formatted(
                                            readerName,
                                            key.minSize() + value.minSize(),
                                            reader(readerName, key),
                                            reader(readerName, value)));
            case Encoding.ModelType(var type) ->
                    Unions.isRecursive(type)
                            ? "%s.nested(%s::read%s)"
                                    .formatted(readerName, codec, methodSuffix(type))
                            : "read%s(%s)".formatted(methodSuffix(type), readerName);
            case Encoding.SelfSerializing(var type) ->
                    "%s.restored(%s.string())".formatted(shortName(type), readerName);
        };
    }

    private String readCollection(String readerName, Class<?> type, Encoding element) {
        return convertCollection(
                type,
                "%s.%s(%d, %s)"
                        .formatted(
                                readerName,
                                collectionMethod(type),
                                element.minSize(),
                                reader(readerName, element)));
    }

    private static String collectionMethod(Class<?> type) {
        return Encoding.isSet(type) ? "set" : "list";
    }

    private String convertCollection(Class<?> type, String value) {
        if (type.getName().startsWith("com.google.common.collect.")) {
            return type.getSimpleName() + ".copyOf(" + value + ")";
        }
        if (SortedSet.class.isAssignableFrom(type)) {
            return "new " + layout.javaUtilName("TreeSet") + "<>(" + value + ")";
        }
        return SortedMap.class.isAssignableFrom(type)
                ? "new " + layout.javaUtilName("TreeMap") + "<>(" + value + ")"
                : value;
    }

    private String reader(String readerName, Encoding encoding) {
        return switch (encoding) {
            case Encoding.Primitive(var method, var _) -> "ByteReader::" + method;
            case Encoding.ModelType(var type) when !Unions.isRecursive(type) ->
                    codec + "::read" + methodSuffix(type);
            case Encoding.EnumValue _,
                    Encoding.OptionalValue _,
                    Encoding.Nullable _,
                    Encoding.CollectionValue _,
                    Encoding.MapValue _,
                    Encoding.SelfSerializing _,
                    Encoding.ModelType _ ->
                    nestedParameterName(readerName, "in")
                            + " -> "
                            + read(nestedParameterName(readerName, "in"), encoding);
        };
    }

    /// Returns the suffix of a type's read and write methods, and registers the type so that
    /// those methods are generated later.
    private String methodSuffix(TypeToken<?> type) {
        var typeName = shortName(type.getRawType());
        if (typeName.equals(messages.root())) {
            return root;
        }
        return methodSuffixes.computeIfAbsent(
                type, _ -> unusedSuffix(typeName.replace(".", ""), type));
    }

    private String unusedSuffix(String name, TypeToken<?> type) {
        var arguments =
                typeArguments(type).stream()
                        .map(each -> each.getRawType().getSimpleName())
                        .collect(Collectors.joining());
        return Names.pick(Set.copyOf(methodSuffixes.values()), name + arguments);
    }

    private static List<? extends TypeToken<?>> typeArguments(TypeToken<?> type) {
        return type.getType() instanceof ParameterizedType generic
                ? Arrays.stream(generic.getActualTypeArguments()).map(TypeToken::of).toList()
                : List.of();
    }

    String genericTypeName(TypeToken<?> type) {
        var arguments = typeArguments(type);
        return shortName(type.getRawType())
                + (arguments.isEmpty()
                        ? ""
                        : arguments.stream()
                                .map(this::genericTypeName)
                                .collect(Collectors.joining(", ", "<", ">")));
    }

    /// Returns the shortest name by which the codec's file can refer to the class.
    String shortName(Class<?> type) {
        return layout.qualified(type)
                .map(name -> name.substring(layout.base().length() + 1))
                .map(name ->
                        layout.model().type(type.getSimpleName()).isPresent()
                                        && layout.roles().stream()
                                                .noneMatch(r -> r.state().type() == type)
                                ? type.getSimpleName()
                                : name)
                .orElse(type.getSimpleName());
    }
}
