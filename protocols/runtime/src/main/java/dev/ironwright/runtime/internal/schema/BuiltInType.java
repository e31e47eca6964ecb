package dev.ironwright.runtime.internal.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// A type that needs no entry in a [Schema]: a scalar such as `int32`, or a container such as
/// `map<string,Note>`. An unknown container is encoded as a list, with one part in each entry for
/// each argument.
public record BuiltInType(String name, List<String> arguments) {

    private static final Map<String, Integer> INTEGER_BYTES =
            Map.of("int8", 1, "int16", Short.BYTES, "int32", Integer.BYTES, "int64", Long.BYTES);

    private static final Set<String> CONTAINERS =
            Set.of("optional", "nullable", "list", "set", "map");

    public static BuiltInType parse(String type) {
        int open = type.indexOf('<');
        if (open < 0) {
            return new BuiltInType(type, List.of());
        }
        var arguments = new ArrayList<String>();
        int depth = 0;
        int start = open + 1;
        for (int i = start; i < type.length(); i++) {
            char c = type.charAt(i);
            if (depth == 0 && (c == ',' || c == '>')) {
                arguments.add(type.substring(start, i));
                start = i + 1;
            } else if (c == '<') {
                depth++;
            } else if (c == '>') {
                depth--;
            }
        }
        return new BuiltInType(type.substring(0, open), arguments);
    }

    /// Returns whether the new type is the old one, except that integers in it may be wider.
    static boolean widens(String oldType, String newType) {
        var from = parse(oldType);
        var to = parse(newType);
        if (from.integerBytes() > 0) {
            return from.integerBytes() <= to.integerBytes();
        }
        // The arguments of a generic record are part of its name.
        boolean isContainer = CONTAINERS.contains(from.name) && from.name.equals(to.name);
        return oldType.equals(newType)
                || (isContainer
                        && IntStream.range(0, from.arguments.size())
                                .allMatch(i -> widens(from.arguments.get(i), to.arguments.get(i))));
    }

    /// Returns the size of an integer type, or 0 for any other.
    int integerBytes() {
        return INTEGER_BYTES.getOrDefault(name, 0);
    }

    /// Returns whether this names a class that saves itself as text, unless a schema declares it.
    boolean savesItself() {
        return isScalar() && !Character.isLowerCase(name.charAt(0));
    }

    boolean isScalar() {
        return arguments.isEmpty();
    }

    public boolean isOptional() {
        return name.equals("optional") || name.equals("nullable");
    }

    /// Returns whether the first parts of the entries may have to be distinct, as in a library's
    /// container.
    boolean hasKeys() {
        return isSorted() || name.contains(".");
    }

    /// Returns whether the entries are encoded in the order of their first part's bytes.
    boolean isSorted() {
        return name.equals("set") || name.equals("map");
    }
}
