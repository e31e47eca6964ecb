package dev.ironwright.invariants.induction.counterexample;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lists and reads nested record components by dotted paths such as `vote.ballot`.
public final class Fields {

    private Fields() {}

    /// Returns the paths of all leaf components.
    public static List<String> paths(Object value) {
        var paths = new ArrayList<String>();
        collectPaths("", value, paths);
        return paths;
    }

    private static void collectPaths(String prefix, Object value, List<String> paths) {
        for (var component : Records.components(value.getClass())) {
            var path = prefix + component.getName();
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
    public static Optional<Object> at(String path, Object value) {
        Object current = value;
        for (var name : Splitter.on('.').split(path)) {
            var next = component(name, current);
            if (next.isEmpty()) {
                return Optional.empty();
            }
            current = next.get();
        }
        return Optional.of(current);
    }

    private static Optional<Object> component(String name, Object value) {
        if (value instanceof Record) {
            for (var component : Records.components(value.getClass())) {
                if (component.getName().equals(name)) {
                    return Optional.of(Records.get(component, value));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns whether two values have the same type and differ only in the given components.
    static boolean equalExcept(Object one, Object other, Set<String> ignoredPaths) {
        return one.getClass() == other.getClass()
                && paths(one).stream()
                        .filter(path -> !ignoredPaths.contains(path))
                        .allMatch(path -> at(path, one).equals(at(path, other)));
    }
}
