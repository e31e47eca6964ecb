package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.generator.parts.SampleValues.Sample;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Builds sample lists, sets and maps for the generated codec test.
final class SampleCollections {

    private final ProjectLayout layout;

    SampleCollections(ProjectLayout layout) {
        this.layout = layout;
    }

    Sample sampleCollection(Class<?> type, List<Sample> elementSamples) {
        var isSet = Set.class.isAssignableFrom(type);
        var elementExpressions = new LinkedHashSet<String>();
        var elementValues = new ArrayList<Object>();
        for (var element : elementSamples) {
            if (!isSet || !elementValues.contains(element.value())) {
                elementValues.add(element.value());
                elementExpressions.add(element.expression());
            }
        }
        var argumentsText = String.join(", ", elementExpressions);
        if (SortedSet.class.isAssignableFrom(type) && !isGuavaType(type)) {
            return new Sample(
                    new TreeSet<>(elementValues),
                    "new %s<>(%s.of(%s))"
                            .formatted(
                                    layout.javaUtilName("TreeSet"),
                                    layout.javaUtilName("List"),
                                    argumentsText));
        }
        return new Sample(
                immutableCollection(type, elementValues),
                factoryCallPrefix(type, isSet ? "Set" : "List") + argumentsText + ")");
    }

    Sample sampleMap(Class<?> type, List<Sample> keySamples, List<Sample> valueSamples) {
        var map = new LinkedHashMap<Object, Object>();
        var entryExpressions = new ArrayList<String>();
        for (int i = 0; i < Math.min(keySamples.size(), valueSamples.size()); i++) {
            if (map.putIfAbsent(keySamples.get(i).value(), valueSamples.get(i).value()) == null) {
                entryExpressions.add(
                        keySamples.get(i).expression() + ", " + valueSamples.get(i).expression());
            }
        }
        var argumentsText = String.join(", ", entryExpressions);
        if (SortedMap.class.isAssignableFrom(type) && !isGuavaType(type)) {
            return new Sample(
                    new TreeMap<>(map),
                    "new %s<>(%s.of(%s))"
                            .formatted(
                                    layout.javaUtilName("TreeMap"),
                                    layout.javaUtilName("Map"),
                                    argumentsText));
        }
        return new Sample(
                immutableMap(type, map), factoryCallPrefix(type, "Map") + argumentsText + ")");
    }

    private static boolean isGuavaType(Class<?> type) {
        return type.getName().startsWith("com.google.common.collect.");
    }

    private String factoryCallPrefix(Class<?> type, String jdkTypeName) {
        return isGuavaType(type)
                ? type.getSimpleName() + ".of("
                : layout.javaUtilName(jdkTypeName) + ".of(";
    }

    private static Object immutableCollection(Class<?> type, List<Object> values) {
        if (type == ImmutableSortedSet.class) {
            return ImmutableSortedSet.copyOf(new TreeSet<>(values));
        }
        if (isGuavaType(type)) {
            return Set.class.isAssignableFrom(type)
                    ? ImmutableSet.copyOf(values)
                    : ImmutableList.copyOf(values);
        }
        return Set.class.isAssignableFrom(type) ? Set.copyOf(values) : List.copyOf(values);
    }

    private static Object immutableMap(Class<?> type, Map<Object, Object> values) {
        if (type == ImmutableSortedMap.class) {
            return ImmutableSortedMap.copyOf(new TreeMap<>(values));
        }
        return isGuavaType(type) ? ImmutableMap.copyOf(values) : Map.copyOf(values);
    }
}
