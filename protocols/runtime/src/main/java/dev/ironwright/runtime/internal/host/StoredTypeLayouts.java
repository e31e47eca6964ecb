package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/// Describes the types of a generated host's state and messages. Their encoding is positional, so
/// a reordered record would decode without an error but with the wrong meaning.
public final class StoredTypeLayouts {

    static final String TYPE_KEY_PREFIX = "type ";

    private final Class<?> hostClass;
    private final Map<String, String> layoutsByType = new TreeMap<>();

    private StoredTypeLayouts(Class<?> hostClass) {
        this.hostClass = hostClass;
    }

    /// Returns a layout for each type. New code can read stored data if each of its layouts
    /// starts with the stored one; a layout that cannot grow is enclosed in parentheses.
    public static Map<String, String> of(Host host) {
        var layoutCollector = new StoredTypeLayouts(host.getClass());
        layoutCollector.collectLayouts(host.getClass().getGenericSuperclass());
        return layoutCollector.layoutsByType;
    }

    private void collectLayouts(Type type) {
        if (type instanceof ParameterizedType parameterizedType) {
            collectLayouts(parameterizedType.getRawType());
            Arrays.stream(parameterizedType.getActualTypeArguments()).forEach(this::collectLayouts);
        } else if (type instanceof Class<?> namedClass
                && (namedClass.isRecord() || namedClass.isEnum() || namedClass.isSealed())
                && layoutsByType.putIfAbsent(TYPE_KEY_PREFIX + namedClass.getName(), "") == null) {
            layoutsByType.put(TYPE_KEY_PREFIX + namedClass.getName(), describeLayout(namedClass));
        }
    }

    private String describeLayout(Class<?> type) {
        var layoutText = new StringBuilder();
        if (type.isEnum()) {
            for (var constant : type.getEnumConstants()) {
                layoutText.append(((Enum<?>) constant).name()).append(';');
            }
        } else if (type.isSealed()) {
            for (var member : type.getPermittedSubclasses()) {
                collectLayouts(member);
                layoutText.append(
                        member.isInterface()
                                ? describeLayout(member)
                                : member.getSimpleName() + ";");
            }
        } else {
            for (var member : type.getRecordComponents()) {
                collectLayouts(member.getGenericType());
                layoutText.append(member.getGenericType().getTypeName()).append(' ');
                layoutText.append(member.getName()).append(';');
            }
            if (!hostClass.equals(type.getDeclaringClass())) {
                return "(" + layoutText + ")";
            }
        }
        return layoutText.toString();
    }
}
