package dev.ironwright.runtime.internal.machine;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The format of the typed machine in a data directory or backup.
///
/// Generated codecs pass nothing but the saved text to a [MachineBinding]. While they read the
/// data of other code, the binding therefore finds that data's format here.
///
/// @param entries empty if the writer had no typed machine, or was a release before 0.4.0
public record MachineFormat(Map<String, String> entries) {

    public static final String VERSION = "version";

    private static final String KEY_PREFIX = "upgrade machine ";

    /// It is inherited because a deeply nested state is read on a new thread.
    private static final ThreadLocal<MachineFormat> BEING_READ = new InheritableThreadLocal<>();

    /// Decodes stored data.
    public interface Reader {
        void read() throws IOException;
    }

    /// Returns the format in which the code of a server class saves its machine.
    public static MachineFormat of(Class<?> serverClass) {
        var binding = MachineLoader.bindingOf(serverClass);
        return new MachineFormat(binding.map(MachineBinding::format).orElse(Map.of()));
    }

    /// Returns the format in the properties of a directory or backup.
    public static MachineFormat in(Map<String, String> properties) {
        var entries = new TreeMap<String, String>();
        properties.forEach((key, value) -> {
            if (key.startsWith(KEY_PREFIX)) {
                entries.put(key.substring(KEY_PREFIX.length()), value);
            }
        });
        return new MachineFormat(entries);
    }

    /// Returns the format of the data that this thread reads, if other code has written it.
    public static Optional<MachineFormat> beingRead() {
        return Optional.ofNullable(BEING_READ.get());
    }

    public void addTo(Map<String, String> properties) {
        entries.forEach((key, value) -> properties.put(KEY_PREFIX + key, value));
    }

    /// Returns whether a property belongs to a format.
    public static boolean isKey(String key) {
        return key.startsWith(KEY_PREFIX);
    }

    public int version() {
        return Integer.parseInt(entries.getOrDefault(VERSION, "1"));
    }

    /// Runs a reader of data that has this format.
    public void whileReading(Reader reader) throws IOException {
        BEING_READ.set(this);
        try {
            reader.read();
        } finally {
            BEING_READ.remove();
        }
    }

    /// Reads a text that has the given format, or else that of the reader's own code.
    static <T> T reading(Optional<MachineFormat> format, Supplier<T> reader) {
        var outer = BEING_READ.get();
        BEING_READ.set(format.orElse(null));
        try {
            return reader.get();
        } finally {
            BEING_READ.set(outer);
        }
    }
}
