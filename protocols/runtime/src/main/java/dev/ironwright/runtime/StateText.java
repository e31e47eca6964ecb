package dev.ironwright.runtime;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Formats a host's state like `toString`, but truncates long collections and strings.
public final class StateText {

    private static final int MAX_ELEMENTS = 20;
    private static final int MAX_CHARACTERS = 200;

    private final StringBuilder builder = new StringBuilder();

    private StateText() {}

    /// Returns the formatted value of each record component, by name.
    public static Map<String, String> fields(Record state) {
        var fields = new LinkedHashMap<String, String>();
        for (var component : state.getClass().getRecordComponents()) {
            fields.put(component.getName(), format(readComponent(component, state)));
        }
        return fields;
    }

    private static String format(Object value) {
        var formatter = new StateText();
        formatter.appendValue(value);
        return formatter.builder.toString();
    }

    private void appendValue(Object value) {
        switch (value) {
            case Map<?, ?> map -> appendElements("{", map.entrySet(), "}");
            case Map.Entry<?, ?> entry -> {
                appendValue(entry.getKey());
                builder.append('=');
                appendValue(entry.getValue());
            }
            case Collection<?> collection -> appendElements("[", collection, "]");
            case Optional<?> optional when optional.isPresent() -> {
                builder.append("Optional[");
                appendValue(optional.get());
                builder.append(']');
            }
            case Record record when !hasCustomToString(record) -> appendRecord(record);
            case null, default -> appendTruncated(String.valueOf(value));
        }
    }

    private void appendElements(String prefix, Collection<?> elements, String suffix) {
        builder.append(prefix);
        int shownCount = 0;
        for (var element : elements) {
            if (shownCount == MAX_ELEMENTS) {
                builder.append(", … ").append(elements.size() - shownCount).append(" more");
                break;
            }
            builder.append(shownCount++ == 0 ? "" : ", ");
            appendValue(element);
        }
        builder.append(suffix);
    }

    private void appendRecord(Record value) {
        builder.append(value.getClass().getSimpleName()).append('[');
        var separator = "";
        for (var component : value.getClass().getRecordComponents()) {
            builder.append(separator).append(component.getName()).append('=');
            appendValue(readComponent(component, value));
            separator = ", ";
        }
        builder.append(']');
    }

    private void appendTruncated(String value) {
        builder.append(value, 0, Math.min(MAX_CHARACTERS, value.length()));
        if (value.length() > MAX_CHARACTERS) {
            builder.append("… ").append(value.length() - MAX_CHARACTERS).append(" more");
        }
    }

    /// Returns whether the record declares its own `toString`. A final `toString` is assumed
    /// to be the compiler-generated one.
    private static boolean hasCustomToString(Record value) {
        try {
            return !Modifier.isFinal(value.getClass().getMethod("toString").getModifiers());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("cannot find the record's toString method", e);
        }
    }

    private static Object readComponent(RecordComponent component, Record value) {
        var accessor = component.getAccessor();
        accessor.setAccessible(true);
        try {
            return accessor.invoke(value);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(
                    "cannot read the state component " + component.getName(), e);
        }
    }
}
