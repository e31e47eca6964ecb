package dev.ironwright.runtime.internal.schema;

import java.util.ArrayList;
import java.util.List;

/// A type that needs no entry in a [Schema]: a scalar such as `int32`, or a container such as
/// `map<string,Note>`. An unknown container is encoded as a list, with one part in each entry for
/// each argument.
record BuiltInType(String name, List<String> arguments) {

    static BuiltInType parse(String type) {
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

    boolean isScalar() {
        return arguments.isEmpty();
    }

    boolean isOptional() {
        return name.equals("optional") || name.equals("nullable");
    }

    /// Returns whether the entries are encoded in the order of their first part's bytes.
    boolean isSorted() {
        return name.equals("set") || name.equals("map");
    }
}
