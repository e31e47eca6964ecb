package dev.ironwright.runtime.internal.schema;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Describes a host's types by reflection. Code without a [Schema] stores these layouts instead.
/// They reveal most changes, but they lack the tags, so they cannot convert data.
final class TypeLayouts {

    static final String TYPE_KEY_PREFIX = "type ";

    private static final Pattern MEMBER_NAME = Pattern.compile("([^ ;]+);");

    private final Class<?> hostClass;
    private final Map<String, String> layoutsByType = new TreeMap<>();

    private TypeLayouts(Class<?> hostClass) {
        this.hostClass = hostClass;
    }

    /// Returns a layout for each type. New code can read stored data if each of its layouts
    /// starts with the stored one; a layout that cannot grow is enclosed in parentheses.
    static Map<String, String> of(Class<?> hostClass) {
        var layoutCollector = new TypeLayouts(hostClass);
        layoutCollector.collectLayouts(hostClass.getGenericSuperclass());
        return layoutCollector.layoutsByType;
    }

    /// Returns the names of a layout's components, constants or cases.
    static List<String> memberNames(String layout) {
        return MEMBER_NAME.matcher(layout).results().map(it -> it.group(1)).toList();
    }

    /// Returns the keys of the schema's entries that may describe a layout's type.
    static List<String> candidateKeys(Schema schema, String layoutKey) {
        var name = Schema.simpleName(layoutKey);
        boolean isState = layoutKey.matches(".*\\.Running[^.]+\\$Saved");
        return schema.entries().keySet().stream()
                .filter(key ->
                        isState
                                ? key.startsWith(Schema.STATE)
                                : Schema.simpleName(Schema.nameOf(key)).equals(name))
                .toList();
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
