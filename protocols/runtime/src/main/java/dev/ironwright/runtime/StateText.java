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

    private final StringBuilder text = new StringBuilder();

    private StateText() {}

    /// Returns the formatted value of each record component, by name.
    public static Map<String, String> fields(Record state) {
        var fields = new LinkedHashMap<String, String>();
        for (var component : state.getClass().getRecordComponents()) {
            fields.put(component.getName(), of(get(component, state)));
        }
        return fields;
    }

    private static String of(Object value) {
        var text = new StateText();
        text.add(value);
        return text.text.toString();
    }

    private void add(Object value) {
        switch (value) {
            case Map<?, ?> map -> addElements("{", map.entrySet(), "}");
            case Map.Entry<?, ?> entry -> {
                add(entry.getKey());
                text.append('=');
                add(entry.getValue());
            }
            case Collection<?> collection -> addElements("[", collection, "]");
            case Optional<?> optional when optional.isPresent() -> {
                text.append("Optional[");
                add(optional.get());
                text.append(']');
            }
            case Record record when !hasCustomToString(record) -> addRecord(record);
            default -> addTruncated(String.valueOf(value));
        }
    }

    private void addElements(String prefix, Collection<?> elements, String suffix) {
        text.append(prefix);
        int shownCount = 0;
        for (var element : elements) {
            if (shownCount == MAX_ELEMENTS) {
                text.append(", … ").append(elements.size() - shownCount).append(" more");
                break;
            }
            text.append(shownCount++ == 0 ? "" : ", ");
            add(element);
        }
        text.append(suffix);
    }

    private void addRecord(Record value) {
        text.append(value.getClass().getSimpleName()).append('[');
        var separator = "";
        for (var component : value.getClass().getRecordComponents()) {
            text.append(separator).append(component.getName()).append('=');
            add(get(component, value));
            separator = ", ";
        }
        text.append(']');
    }

    private void addTruncated(String value) {
        text.append(value, 0, Math.min(MAX_CHARACTERS, value.length()));
        if (value.length() > MAX_CHARACTERS) {
            text.append("… ").append(value.length() - MAX_CHARACTERS).append(" more");
        }
    }

    /// Returns whether the record overrides `toString`. The implicit method is final, while a
    /// custom one rarely is.
    private static boolean hasCustomToString(Record value) {
        try {
            return !Modifier.isFinal(value.getClass().getMethod("toString").getModifiers());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("cannot find the record's toString method", e);
        }
    }

    private static Object get(RecordComponent component, Record value) {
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
