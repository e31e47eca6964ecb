package dev.ironwright.runtime.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes what the bytes of a generated codec mean. Each entry lists members in encoding order:
///
/// ```
/// messages = Write, Count, Size
/// requests = Write, Count
/// replies = Size
/// state store = list<Note> log
/// record Note = string text, Level level default:LOW
/// enum Level = LOW, HIGH
/// sealed Request = Write, Count
/// removed record Note = author
/// ```
///
/// Data directories store these entries, so their syntax is a released format.
public record Schema(Map<String, String> entries) {

    public static final Schema NONE = new Schema(Map.of());

    public static final String MESSAGES = "messages";
    public static final String REQUESTS = "requests";
    public static final String REPLIES = "replies";

    /// The digest of the code, in the schema of an export whose servers did not store it.
    public static final String CODE = "code";

    public static final String STATE = "state ";
    public static final String RECORD = "record ";
    public static final String ENUM = "enum ";
    public static final String SEALED = "sealed ";

    /// Precedes the key of a record or state, and lists the components whose values may be discarded.
    public static final String REMOVED = "removed ";

    public static final String SEPARATOR = ", ";

    /// A component of a record or of a host's state.
    ///
    /// @param isAdded whether it is a map that is omitted while it is empty
    /// @param defaultText the text of its `@Default`
    public record Field(String type, String name, boolean isAdded, Optional<String> defaultText) {

        private static final String ADDED = "added";
        private static final String DEFAULT = "default:";

        static Field parse(String text) {
            var words = List.of(text.split(" ", -1));
            var defaultText =
                    Optional.of(words.getLast())
                            .filter(word -> word.startsWith(DEFAULT))
                            .map(word ->
                                    URLDecoder.decode(word.substring(DEFAULT.length()), UTF_8));
            return new Field(
                    words.get(0), words.get(1), words.lastIndexOf(ADDED) == 2, defaultText);
        }

        /// Returns the member's text, which has no quote, backslash or line break.
        public String text() {
            return encoding()
                    + defaultText
                            .map(it -> " " + DEFAULT + URLEncoder.encode(it, UTF_8))
                            .orElse("");
        }

        /// Returns the text without the default, which does not affect the bytes.
        String encoding() {
            return type + " " + name + (isAdded ? " " + ADDED : "");
        }
    }

    public Schema {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /// Parses lines of the form `KEY = MEMBERS`. An indented line continues the previous one.
    ///
    /// @throws IllegalArgumentException if a line has another form
    public static Schema parse(List<String> lines) {
        var entries = new HashMap<String, String>();
        for (var line : String.join("\n", lines).replaceAll("\n +", " ").lines().toList()) {
            var parts = line.split(" =", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("invalid line in a schema: " + line);
            }
            entries.put(parts[0], parts[1].strip());
        }
        return new Schema(entries);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public Schema with(String key, String value) {
        var extended = new HashMap<>(entries);
        extended.put(key, value);
        return new Schema(extended);
    }

    public boolean has(String key) {
        return entries.containsKey(key);
    }

    List<String> members(String key) {
        var text = entries.getOrDefault(key, "");
        return text.isEmpty() ? List.of() : List.of(text.split(SEPARATOR, -1));
    }

    List<Field> fields(String key) {
        assert hasFields(key) : key;
        return members(key).stream().map(Field::parse).toList();
    }

    List<String> memberNames(String key) {
        return hasFields(key) ? fields(key).stream().map(Field::name).toList() : members(key);
    }

    /// Returns the members without anything that does not affect the bytes.
    List<String> encodings(String key) {
        return hasFields(key) ? fields(key).stream().map(Field::encoding).toList() : members(key);
    }

    /// Returns the key of a type's entry, or empty for a scalar or container.
    Optional<String> keyOf(String type) {
        return Stream.of(
                        RECORD + type,
                        ENUM + type,
                        SEALED + type,
                        type.equals(MESSAGES) ? type : "")
                .filter(this::has)
                .findFirst();
    }

    static boolean hasFields(String key) {
        return key.startsWith(RECORD) || key.startsWith(STATE);
    }

    /// Returns the name of the type or role that an entry describes.
    static String nameOf(String key) {
        return key.substring(key.indexOf(' ') + 1);
    }

    /// Returns a type's name without its enclosing types and its arguments.
    static String simpleName(String type) {
        return type.replaceFirst("<.*", "").replaceFirst(".*[.$]", "");
    }
}
