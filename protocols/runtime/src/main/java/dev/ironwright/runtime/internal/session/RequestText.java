package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.json.Containers;
import dev.ironwright.runtime.internal.json.ValueReader;
import dev.ironwright.runtime.internal.json.ValueWriter;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts between a request record and its text: the record's name, followed by the components
/// after the number as [JSON values][ValueReader]. A string or enum constant without spaces needs
/// no quotes.
public final class RequestText {

    /// A quoted string, a bracket, or a run of other characters that are all spaces or not.
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\[\\]{}\"]|\\s++|[^\\s\\[\\]{}\"]++");

    private RequestText() {}

    /// Returns the text of a request.
    public static String of(Record request) {
        var components = List.of(request.getClass().getRecordComponents());
        var values =
                components.stream()
                        .skip(1)
                        .map(it -> ValueWriter.toJson(valueOf(it, request), it.getGenericType()));
        return Stream.concat(Stream.of(request.getClass().getSimpleName()), values)
                .collect(Collectors.joining(" "));
    }

    /// Parses a request, and gives it the number 1.
    ///
    /// @param requestType a record, or a sealed interface of records
    /// @throws IllegalArgumentException if the text is not a request
    public static Record parse(String text, Class<?> requestType) {
        var words = words(text);
        var types = concreteTypes(requestType);
        var type =
                types.stream()
                        .filter(it ->
                                !words.isEmpty()
                                        && it.getSimpleName().equalsIgnoreCase(words.getFirst()))
                        .filter(it -> it.getRecordComponents().length == words.size())
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the request is not valid; write one of: %s. In a shell, quote the whole request"
                                                .formatted(usage(types))));
        var components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        for (int i = 1; i < values.length; i++) {
            try {
                values[i] = parseValue(words.get(i), components[i].getGenericType());
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(
                        "%s is not a valid %s; write %s"
                                .formatted(
                                        words.get(i),
                                        components[i].getName(),
                                        describe(components[i].getType())
                                                + detailOf(e, words.get(i))),
                        e);
            }
        }
        return construct(type, 1, values);
    }

    /// Parses JSON, or an unquoted string or enum constant.
    private static @Nullable Object parseValue(String word, Type type) {
        boolean isName =
                type instanceof Class<?> it
                        && (it == String.class || it.isEnum() || namesConstant(word, it));
        var json = isName && !word.startsWith("\"") ? ValueWriter.toJson(word, String.class) : word;
        return ValueReader.fromJson(json, type, ValueReader.Mode.REQUEST, Containers.JDK);
    }

    private static boolean namesConstant(String word, Class<?> type) {
        return type.isSealed() && !word.startsWith("{") && !word.equals("null");
    }

    /// Returns the records of a sealed hierarchy in the order of their declarations, or the type.
    private static List<Class<?>> concreteTypes(Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(it -> concreteTypes(it).stream())
                        .toList()
                : List.of(type);
    }

    /// In a composite value, the reader names the part that does not fit.
    private static String detailOf(RuntimeException error, String word) {
        return word.startsWith("{") || word.startsWith("[") ? " (" + error.getMessage() + ")" : "";
    }

    private static String describe(Class<?> type) {
        return type.isEnum()
                ? "one of "
                        + Arrays.stream(type.getEnumConstants())
                                .map(it -> ((Enum<?>) it).name())
                                .toList()
                : "a JSON value of the type " + type.getSimpleName();
    }

    private static String usage(List<Class<?>> types) {
        var usages = new ArrayList<String>();
        for (var type : types) {
            var usage = new StringBuilder(type.getSimpleName());
            Stream.of(type.getRecordComponents())
                    .skip(1)
                    .forEach(it -> usage.append(" <").append(it.getName()).append('>'));
            usages.add(usage.toString());
        }
        return String.join(", ", usages);
    }

    /// Splits the text at the spaces outside of quotes and brackets.
    private static List<String> words(String text) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        int depth = 0;
        for (var tokens = TOKEN.matcher(text.strip() + " "); tokens.find(); ) {
            var token = tokens.group();
            if (token.isBlank() && depth <= 0) {
                words.add(word.toString());
                word.setLength(0);
            } else {
                depth += "[{".contains(token) ? 1 : "]}".contains(token) ? -1 : 0;
                word.append(token);
            }
        }
        return word.isEmpty() ? words : List.of();
    }

    /// Returns the first component of a request or reply.
    public static long numberOf(Record message) {
        return ((Number) valueOf(message.getClass().getRecordComponents()[0], message)).longValue();
    }

    /// Returns a copy of a request with another number.
    ///
    /// @throws ArithmeticException if the number does not fit the component
    public static Record withNumber(Record request, long number) {
        var components = Stream.of(request.getClass().getRecordComponents());
        return construct(
                request.getClass(), number, components.map(it -> valueOf(it, request)).toArray());
    }

    private static Record construct(Class<?> type, long number, @Nullable Object[] values) {
        var types =
                Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        values[0] = types[0] == int.class ? (Object) Math.toIntExact(number) : (Object) number;
        try {
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return (Record) constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException("the request is not valid: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot construct " + type.getName(), e);
        }
    }

    private static Object valueOf(RecordComponent component, Record message) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }
}
