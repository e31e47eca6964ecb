package dev.ironwright.protocols.mutator;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The categories of mutation.
public enum Kind {
    /// A guard, or a part of its condition, is dropped.
    GUARD("guard"),
    /// A comparison is off by one, or a quorum is too small.
    QUORUM("quorum"),
    /// A field of the next state keeps its old value.
    UPDATE("update"),
    /// A message is omitted or sent twice.
    SEND("send");

    private final String label;

    Kind(String label) {
        this.label = label;
    }

    /// Its name in reports and on the command line.
    public String label() {
        return label;
    }

    /// The kind with this name.
    public static Optional<Kind> named(String label) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
    }

    /// The names of all kinds.
    public static List<String> labels() {
        return Arrays.stream(values()).map(Kind::label).toList();
    }
}
