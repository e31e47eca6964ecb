package dev.ironwright.runtime.internal.schema;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Decides how the data of a directory or backup is read, from the types in its properties.
public final class StoredSchema {

    private static final String KEY_PREFIX = "schema ";

    /// The properties of each host class, because a simulation restarts its hosts very often.
    private static final ClassValue<Map<ExportedSchema, Map<String, String>>> PROPERTIES =
            new ClassValue<>() {
                @Override
                protected Map<ExportedSchema, Map<String, String>> computeValue(
                        Class<?> hostClass) {
                    return new ConcurrentHashMap<>();
                }
            };

    /// How the code that wrote the data relates to the code that reads it.
    public enum Writer {
        /// It has the same digest, or one that is declared compatible.
        SAME,
        OTHER,
        /// The data is from a release without digests.
        UNKNOWN
    }

    /// How to read the data.
    ///
    /// @param converter empty if the current codec reads the data as it is
    /// @param changes describes the conversion
    /// @param canReplay whether the messages in the journal keep their meaning
    /// @param knowsTags whether the meaning of the stored messages is known
    public record Reading(
            Optional<Converter> converter,
            List<String> changes,
            boolean canReplay,
            boolean knowsTags) {

        public static final Reading UNCHANGED =
                new Reading(Optional.empty(), List.of(), true, true);

        /// Converts a stored message.
        public byte[] message(byte[] message) throws IOException {
            if (!knowsTags) {
                throw LayoutCheck.error("its queued packets may have other tags");
            }
            return converter.orElseThrow().message(message);
        }
    }

    private final Map<String, String> properties;
    private final Schema stored;
    private final Schema current;
    private final Class<?> hostClass;

    /// @param properties the stored properties
    /// @param first the schema of an earlier export, which applies if it names the stored digest
    public StoredSchema(
            Map<String, String> properties,
            Map<String, String> currentProperties,
            Schema first,
            Class<?> hostClass) {
        this.properties = properties;
        this.hostClass = hostClass;
        var recorded = schemaIn(properties);
        var firstDigest = first.entries().get(Schema.CODE);
        boolean isFromFirst =
                firstDigest != null && firstDigest.equals(properties.get(IdentityKeys.CODE_DIGEST));
        current = schemaIn(currentProperties);
        stored = recorded.isEmpty() && isFromFirst && !current.isEmpty() ? first : recorded;
    }

    /// Returns the properties that describe the types of a host in a new directory.
    public static Map<String, String> propertiesOf(ExportedSchema exported, Class<?> hostClass) {
        return PROPERTIES
                .get(hostClass)
                .computeIfAbsent(exported, _ -> Map.copyOf(describe(exported, hostClass)));
    }

    private static Map<String, String> describe(ExportedSchema exported, Class<?> hostClass) {
        var layouts = TypeLayouts.of(hostClass);
        if (exported.current().isEmpty()) {
            return layouts;
        }
        var properties = new TreeMap<String, String>();
        if (layouts.entrySet().stream().allMatch(it -> describes(exported.current(), it))) {
            exported.current()
                    .entries()
                    .forEach((key, value) -> properties.put(KEY_PREFIX + key, value));
        } else {
            properties.putAll(layouts);
        }
        return properties;
    }

    /// Returns false if a record or enum has other members than in the schema, because it was
    /// edited in the project.
    private static boolean describes(Schema schema, Map.Entry<String, String> layout) {
        var keys = TypeLayouts.candidateKeys(schema, layout.getKey());
        var names = TypeLayouts.memberNames(layout.getValue());
        return keys.isEmpty()
                || keys.stream().anyMatch(key -> key.startsWith(Schema.SEALED))
                || schema.entries().keySet().stream()
                        .map(schema::memberNames)
                        .anyMatch(names::equals);
    }

    /// Returns whether a property describes a type, and is thus replaced by an upgrade.
    public static boolean describesType(String key) {
        return key.startsWith(KEY_PREFIX) || key.startsWith(TypeLayouts.TYPE_KEY_PREFIX);
    }

    private static Schema schemaIn(Map<String, String> properties) {
        var entries = new HashMap<String, String>();
        properties.forEach((key, value) -> {
            if (key.startsWith(KEY_PREFIX)) {
                entries.put(key.substring(KEY_PREFIX.length()), value);
            }
        });
        return new Schema(entries);
    }

    /// Returns whether a stored record or state has a component, such as `Lease.until`.
    public boolean hasComponent(String component) {
        var names = component.split("\\.", 2);
        // The key of a state has the name of its role, which is not capitalized.
        var keyPattern =
                "(?iu)(state|record) ([^<]*[.$])?%s(<.*)?".formatted(Pattern.quote(names[0]));
        return stored.entries().keySet().stream()
                .anyMatch(key ->
                        key.matches(keyPattern) && stored.memberNames(key).contains(names[1]));
    }

    /// Returns how to read the data.
    ///
    /// @param isForced whether the operator asserts that the types were at most renamed
    /// @throws IOException if the data might be misread
    public Reading reading(Writer writer, boolean isForced) throws IOException {
        if (!stored.isEmpty() && !current.isEmpty()) {
            return byName(isForced);
        }
        if (isForced) {
            return Reading.UNCHANGED;
        }
        var layouts = new TreeMap<>(properties);
        layouts.keySet().removeIf(key -> !key.startsWith(TypeLayouts.TYPE_KEY_PREFIX));
        var check = new LayoutCheck(layouts, TypeLayouts.of(hostClass), current);
        if (writer == Writer.OTHER && !stored.isEmpty()) {
            throw new IOException(
                    "the code has changed, and has no schema that matches its classes. Change the"
                        + " types in the model instead of in the project, and export it with this"
                        + " release.");
        }
        check.requireOnlyAppended(writer == Writer.SAME);
        if (writer == Writer.SAME || current.isEmpty()) {
            return Reading.UNCHANGED;
        }
        return writer == Writer.UNKNOWN
                ? assuming(current, true)
                : assuming(check.writerSchema(), check.knowsMessageTags());
    }

    private Reading byName(boolean isForced) throws IOException {
        var changes = new SchemaChanges(stored, current);
        if (changes.rejected().isEmpty()) {
            var converter =
                    changes.isEmpty()
                            ? Optional.<Converter>empty()
                            : Optional.of(new Converter(stored, current));
            return new Reading(converter, changes.accepted(), !changes.movesBytes(), true);
        }
        if (isForced && Renaming.isBetween(stored, current)) {
            return assuming(current, true);
        }
        throw new IOException(
                "the stored data cannot be converted: %s. The data is unchanged. %s"
                        .formatted(
                                String.join("; ", changes.rejected()),
                                isForced
                                        ? "A forced start accepts new names only if nothing is"
                                                + " added, removed or moved."
                                        : "Correct the model, or use the previous code. To rename"
                                                + " or remove something, see \"Schemas\" in the"
                                                + " manual."));
    }

    /// Assumes the writer's schema. The conversion then checks that it accounts for every byte.
    private Reading assuming(Schema assumed, boolean knowsTags) {
        return new Reading(
                Optional.of(new Converter(assumed, current)), List.of(), true, knowsTags);
    }
}
