package dev.ironwright.workbench.services;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A key-value store for user preferences that persist across restarts.
public interface Settings {

    Optional<String> get(String key);

    void put(String key, String value);

    /// The folder that they are in, for other things to be remembered; empty when there is none.
    default Optional<Path> folder() {
        return Optional.empty();
    }

    /// A list that was remembered with [#putList]; empty when there is none.
    default List<String> getList(String key) {
        return get(key).map(text -> text.lines().toList()).orElse(List.of());
    }

    /// Remembers values without line breaks.
    default void putList(String key, List<String> values) {
        put(key, String.join("\n", values));
    }

    /// Remembers until the program ends.
    static Settings inMemory() {
        Map<String, String> values = new HashMap<>();
        return new Settings() {
            @Override
            public Optional<String> get(String key) {
                return Optional.ofNullable(values.get(key));
            }

            @Override
            public void put(String key, String value) {
                values.put(key, value);
            }
        };
    }
}
