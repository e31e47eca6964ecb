package dev.ironwright.runtime.internal.config;

import static java.util.Comparator.comparingInt;

import dev.ironwright.runtime.BadConfigurationException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses a file of `key = value` lines and `#` comments. A byte order mark, carriage returns
/// and surrounding whitespace, including no-break and zero-width spaces, are ignored.
public final class ConfigurationFile {

    /// Matches a space of any kind. The byte order mark is also a zero-width space.
    private static final Pattern SPACE =
            Pattern.compile("[\\p{javaWhitespace}\\p{Zs}\\u200B\\u2060\\uFEFF]");

    private static final Pattern ASCII_SPACE = Pattern.compile("\\s");

    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private final Map<String, Entry> entries;

    private ConfigurationFile(Path file, Map<String, Entry> entries) {
        this.file = file;
        this.entries = entries;
    }

    /// A configuration value and its line number, starting at 1.
    ///
    /// @param literalValue the value with any no-break or zero-width spaces that surround it
    record Entry(String value, int lineNumber, String literalValue) {

        Entry(String value, int lineNumber) {
            this(value, lineNumber, value);
        }
    }

    public static ConfigurationFile read(Path file) throws BadConfigurationException {
        try (var in = Files.newInputStream(file)) {
            var bytes = ByteBuffer.wrap(in.readNBytes(MAX_BYTES));
            if (in.read() >= 0) {
                throw new BadConfigurationException(
                        "the configuration exceeds the limit of 1 MiB; check the path " + file);
            }
            return parse(file, decode(file, bytes));
        } catch (IOException e) {
            throw new BadConfigurationException(
                    "cannot read the configuration; check the path and permissions of " + file, e);
        }
    }

    /// Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. This is
    /// the checker's rule for all input, repeated here because exports do not include the checker.
    private static String decode(Path file, ByteBuffer bytes) throws BadConfigurationException {
        boolean hasUtf16Mark =
                bytes.remaining() >= Character.BYTES
                        && (bytes.getChar(0) == 0xFEFF || bytes.getChar(0) == 0xFFFE);
        var charset = hasUtf16Mark ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        var decoded = CharBuffer.allocate(bytes.remaining());
        // The decoder stops before the first malformed byte.
        boolean isMalformed = charset.newDecoder().decode(bytes, decoded, true).isError();
        var text = decoded.flip().toString();
        int end = text.contains("\0") ? text.indexOf('\0') : text.length();
        if (isMalformed || end < text.length()) {
            throw new BadConfigurationException(
                    ("%s:%s: the text is neither UTF-8 nor UTF-16 with a byte-order mark; save"
                                    + " the file as UTF-8")
                            .formatted(file, (text.substring(0, end) + ".").lines().count()));
        }
        return text;
    }

    /// Removes leading and trailing whitespace, including Unicode spaces such as the no-break
    /// space.
    static String strip(String text) {
        var asciiSpacedText = SPACE.matcher(text).replaceAll(" ");
        int start = text.length() - asciiSpacedText.stripLeading().length();
        return text.substring(start, start + asciiSpacedText.strip().length());
    }

    /// Parses a text. The file is the base of relative paths, and is named in errors.
    public static ConfigurationFile parse(Path file, String text) throws BadConfigurationException {
        var configuration = new ConfigurationFile(file, new LinkedHashMap<>());
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var line = strip(lines.get(i));
            if (!line.isEmpty() && !line.startsWith("#")) {
                configuration.parseLine(lines.get(i), i + 1);
            }
        }
        return configuration;
    }

    private void parseLine(String line, int lineNumber) throws BadConfigurationException {
        int equalsIndex = line.indexOf('=');
        var key = strip(line.substring(0, Math.max(0, equalsIndex)));
        if (key.isEmpty()) {
            throw error(lineNumber, "expected KEY = VALUE, found: " + strip(line));
        }
        var literalValue = line.substring(equalsIndex + 1).strip();
        var value = strip(literalValue);
        if (value.isEmpty()) {
            throw error(lineNumber, "missing value; add one or remove the key " + key);
        }
        var previousEntry = entries.putIfAbsent(key, new Entry(value, lineNumber, literalValue));
        if (previousEntry != null) {
            throw error(
                    lineNumber,
                    "%s is already set on line %s; remove one of the lines"
                            .formatted(key, previousEntry.lineNumber));
        }
    }

    /// Returns the values of the keys that start with a prefix, by the rest of the key.
    public Map<String, String> valuesUnder(String prefix) {
        var values = new LinkedHashMap<String, String>();
        entries.forEach((key, entry) -> {
            if (key.startsWith(prefix)) {
                values.put(key.substring(prefix.length()), entry.value);
            }
        });
        return values;
    }

    Map<String, Entry> entries() {
        return entries;
    }

    Optional<Entry> entry(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    /// Returns the path that a key names, relative to this file. The value may be quoted, start
    /// with `~/`, or end with a comment. A path that exists under the literal value is still used.
    Optional<Path> readPath(String key) throws BadConfigurationException {
        var entry = entries.get(key);
        if (entry == null) {
            return Optional.empty();
        }
        var expandedPath = expandPathValue(entry.value, SPACE);
        // Earlier versions made no-break spaces part of the name, and may have stored data there.
        var earlierExpandedPath = expandPathValue(entry.literalValue, ASCII_SPACE);
        var literalPath =
                pathIfExists(entry.literalValue)
                        .or(() ->
                                earlierExpandedPath.equals(expandedPath)
                                        ? Optional.empty()
                                        : pathIfExists(earlierExpandedPath))
                        .or(() -> pathIfExists(entry.value));
        if (literalPath.isPresent()) {
            var interpretedPath =
                    pathIfExists(expandedPath)
                            .filter(path ->
                                    !expandedPath.isEmpty() && !path.equals(literalPath.get()));
            if (interpretedPath.isPresent()) {
                throw error(
                        entry.lineNumber,
                        "%s is ambiguous: both %s and %s exist. Move the unused one away."
                                .formatted(key, literalPath.get(), interpretedPath.get()));
            }
            return literalPath;
        }
        if (expandedPath.isEmpty() || "\"'~".indexOf(expandedPath.charAt(0)) >= 0) {
            throw error(
                    entry.lineNumber,
                    "invalid path: %s. Write PATH, \"PATH\" or ~/PATH.".formatted(entry.value));
        }
        try {
            return Optional.of(resolve(expandedPath));
        } catch (InvalidPathException e) {
            throw error(
                    entry.lineNumber,
                    "invalid path: %s. Choose another name.".formatted(e.getReason()));
        }
    }

    /// Removes the quotes around a value, and a comment after it.
    static String unquoted(String value) {
        return strip(unquoted(value, SPACE));
    }

    private static String unquoted(String value, Pattern space) {
        var quotedMatcher = Pattern.compile("([\"'])(.*?)\\1" + space + "*(#.*)?").matcher(value);
        return quotedMatcher.matches()
                ? quotedMatcher.group(2)
                : value.replaceFirst("(^|(?<!%s)%<s++)#.*".formatted(space), "").strip();
    }

    private static String expandPathValue(String value, Pattern space) {
        var unquotedValue = unquoted(value, space);
        return unquotedValue.matches("~([/\\\\].*)?")
                ? System.getProperty("user.home") + unquotedValue.substring(1)
                : unquotedValue;
    }

    private Optional<Path> pathIfExists(String path) {
        try {
            return Optional.of(resolve(path)).filter(Files::exists);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    Path resolve(String path) {
        return file.toAbsolutePath().resolveSibling(path).normalize();
    }

    BadConfigurationException error(int lineNumber, String message) {
        return new BadConfigurationException("%s:%s: %s".formatted(file, lineNumber, message));
    }

    BadConfigurationException error(String message) {
        return new BadConfigurationException("%s: %s".formatted(file, message));
    }

    /// Returns an error for an unknown word, which suggests the most similar known one.
    BadConfigurationException unknownWordError(
            int lineNumber,
            String nameCategory,
            String unknownName,
            Collection<String> knownNames) {
        var closestName =
                knownNames.stream()
                        .min(comparingInt(knownName -> editDistance(unknownName, knownName)));
        var suggestion = closestName.map(", did you mean %s?"::formatted).orElse("");
        return error(
                lineNumber, "unknown %s %s%s".formatted(nameCategory, unknownName, suggestion));
    }

    /// Returns the Levenshtein distance.
    private static int editDistance(String firstText, String secondText) {
        var distanceRow = new int[secondText.length() + 1];
        for (int j = 0; j < distanceRow.length; j++) {
            distanceRow[j] = j;
        }
        for (int i = 1; i <= firstText.length(); i++) {
            int diagonalDistance = distanceRow[0];
            distanceRow[0] = i;
            for (int j = 1; j < distanceRow.length; j++) {
                int substitutionCost =
                        diagonalDistance
                                + (firstText.charAt(i - 1) == secondText.charAt(j - 1) ? 0 : 1);
                diagonalDistance = distanceRow[j];
                distanceRow[j] =
                        Math.min(
                                substitutionCost, 1 + Math.min(distanceRow[j], distanceRow[j - 1]));
            }
        }
        return distanceRow[secondText.length()];
    }
}
