package dev.ironwright.invariants.induction.counterexample;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lists and reads nested record components by dotted paths such as `vote.ballot`.
public final class RecordPaths {

    private RecordPaths() {}

    /// Returns the paths of all leaf components.
    public static List<String> leafPaths(Object value) {
        var paths = new ArrayList<String>();
        collectPaths("", value, paths);
        return paths;
    }

    private static void collectPaths(String pathPrefix, Object value, List<String> paths) {
        for (var component : Records.components(value.getClass())) {
            var path = pathPrefix + component.getName();
            var componentValue = Records.get(component, value);
            if (component.getType() == componentValue.getClass() && isExpandable(componentValue)) {
                collectPaths(path + ".", componentValue, paths);
            } else {
                paths.add(path);
            }
        }
    }

    /// Returns whether a value is a record whose components are examined individually.
    static boolean isExpandable(Object value) {
        return value instanceof Record
                && !(value instanceof HostId)
                && !Records.components(value.getClass()).isEmpty();
    }

    /// Returns the value at a path, if the path exists.
    public static Optional<Object> valueAt(String path, Object value) {
        Object currentValue = value;
        for (var componentName : Splitter.on('.').split(path)) {
            var nextValue = componentValue(componentName, currentValue);
            if (nextValue.isEmpty()) {
                return Optional.empty();
            }
            currentValue = nextValue.get();
        }
        return Optional.of(currentValue);
    }

    private static Optional<Object> componentValue(String componentName, Object value) {
        if (value instanceof Record) {
            for (var component : Records.components(value.getClass())) {
                if (component.getName().equals(componentName)) {
                    return Optional.of(Records.get(component, value));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns whether two values have the same type and differ only in the given components.
    static boolean equalExcept(Object firstRecord, Object secondRecord, Set<String> ignoredPaths) {
        return firstRecord.getClass() == secondRecord.getClass()
                && leafPaths(firstRecord).stream()
                        .filter(path -> !ignoredPaths.contains(path))
                        .allMatch(path ->
                                valueAt(path, firstRecord).equals(valueAt(path, secondRecord)));
    }
}
