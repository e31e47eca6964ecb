package dev.ironwright.invariants.induction.formula;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The value of one part of shared variables that are split: either the elements that parallel
/// lists or maps have at one key, or all components that are not split.
///
/// @param key the index or key; [#NO_KEY] for the components that are not split
/// @param values one value for each component of the group
public record SharedPart(Group group, Object key, List<Object> values) {
    public static final Object NO_KEY = "";

    /// Components of the shared record that are stored together.
    ///
    /// @param isKeyed whether they are lists or maps, with one part for each key
    public record Group(Class<?> recordClass, List<RecordComponent> components, boolean isKeyed) {

        /// Returns the parts of a record, for the keys that all components of this group have.
        public List<SharedPart> partsOf(Object shared) {
            var values = components.stream().map(it -> Records.get(it, shared)).toList();
            if (!isKeyed) {
                return List.of(new SharedPart(this, NO_KEY, values));
            }
            var parts = new ArrayList<SharedPart>();
            for (var key : keysOf(values.getFirst())) {
                var elements = new ArrayList<>(values.size());
                for (var container : values) {
                    if (container instanceof Map<?, ?> map) {
                        Optional.ofNullable(map.get(key)).ifPresent(elements::add);
                    } else if (container instanceof List<?> list
                            && key instanceof Integer index
                            && index >= 0
                            && index < list.size()) {
                        elements.add(list.get(index));
                    }
                }
                if (elements.size() == values.size()) {
                    parts.add(new SharedPart(this, key, elements));
                }
            }
            return parts;
        }

        /// Returns the type of the value that a part has for a component.
        public Type valueType(RecordComponent component) {
            if (!isKeyed) {
                return component.getGenericType();
            }
            return TypeToken.of(component.getGenericType())
                    .resolveType(
                            isMap(component)
                                    ? Map.class.getTypeParameters()[1]
                                    : List.class.getTypeParameters()[0])
                    .getType();
        }

        @Override
        public String toString() {
            var names = components.stream().map(RecordComponent::getName).toList();
            return names.size() == 1 ? names.getFirst() : "(" + String.join(", ", names) + ")";
        }
    }

    public static boolean isMap(RecordComponent component) {
        return Map.class.isAssignableFrom(component.getType());
    }

    /// Returns the keys of a map, or the indexes of a list.
    public static List<?> keysOf(Object container) {
        return container instanceof Map<?, ?> map
                ? List.copyOf(map.keySet())
                : Values.range(0, ((List<?>) container).size() - 1);
    }

    /// Returns the name of the part in reports, such as `shared.servers[1]`.
    public String name() {
        return "shared." + group + (group.isKeyed ? "[" + key + "]" : "");
    }

    /// Returns the only value, or the list of all values.
    public Object displayValue() {
        return values.size() == 1 ? values.getFirst() : values;
    }

    @Override
    public String toString() {
        return name() + " = " + displayValue();
    }
}
