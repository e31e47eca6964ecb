package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/// Describes the types of a generated host's state and messages. Their encoding is positional, so
/// a reordered record would decode without an error but with the wrong meaning.
public final class StoredTypes {

    static final String PREFIX = "type ";

    private final Class<?> host;
    private final Map<String, String> layouts = new TreeMap<>();

    private StoredTypes(Class<?> host) {
        this.host = host;
    }

    /// Returns a layout for each type. New code can read stored data if each of its layouts
    /// starts with the stored one; a layout that cannot grow is enclosed in parentheses.
    public static Map<String, String> of(Host host) {
        var types = new StoredTypes(host.getClass());
        types.visit(host.getClass().getGenericSuperclass());
        return types.layouts;
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType parameterizedType) {
            visit(parameterizedType.getRawType());
            Arrays.stream(parameterizedType.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> namedClass
                && (namedClass.isRecord() || namedClass.isEnum() || namedClass.isSealed())
                && layouts.putIfAbsent(PREFIX + namedClass.getName(), "") == null) {
            layouts.put(PREFIX + namedClass.getName(), layout(namedClass));
        }
    }

    private String layout(Class<?> type) {
        var text = new StringBuilder();
        if (type.isEnum()) {
            for (var constant : type.getEnumConstants()) {
                text.append(((Enum<?>) constant).name()).append(';');
            }
        } else if (type.isSealed()) {
            for (var each : type.getPermittedSubclasses()) {
                visit(each);
                text.append(each.isInterface() ? layout(each) : each.getSimpleName() + ";");
            }
        } else {
            for (var each : type.getRecordComponents()) {
                visit(each.getGenericType());
                text.append(each.getGenericType().getTypeName()).append(' ');
                text.append(each.getName()).append(';');
            }
            if (!host.equals(type.getDeclaringClass())) {
                return "(" + text + ")";
            }
        }
        return text.toString();
    }
}
