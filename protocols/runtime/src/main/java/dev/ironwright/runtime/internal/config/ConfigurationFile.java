package dev.ironwright.runtime.internal.config;

import static java.util.Comparator.comparingInt;

import dev.ironwright.runtime.BadConfigurationException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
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
/// and surrounding whitespace are ignored.
public final class ConfigurationFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final int MAX_BYTES = 1 << 20;

    private static final Pattern QUOTED_VALUE = Pattern.compile("([\"'])(.*?)\\1\\s*(#.*)?");

    private final Path file;
    private final Map<String, Entry> entries;

    private ConfigurationFile(Path file, Map<String, Entry> entries) {
        this.file = file;
        this.entries = entries;
    }

    /// A configuration value and its line number, starting at 1.
    record Entry(String value, int lineNumber) {}

    public static ConfigurationFile read(Path file) throws BadConfigurationException {
        try (var in = Files.newInputStream(file)) {
            var bytes = ByteBuffer.wrap(in.readNBytes(MAX_BYTES));
            if (in.read() >= 0) {
                throw new BadConfigurationException(
                        "the configuration exceeds the limit of 1 MiB; check the path " + file);
            }
            return parse(file, StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
        } catch (CharacterCodingException e) {
            throw new BadConfigurationException(
                    "the configuration is not valid UTF-8; convert the file " + file, e);
        } catch (IOException e) {
            throw new BadConfigurationException(
                    "cannot read the configuration; check the path and permissions of " + file, e);
        }
    }

    private static ConfigurationFile parse(Path file, String text)
            throws BadConfigurationException {
        var configuration = new ConfigurationFile(file, new LinkedHashMap<>());
        var lines =
                text.replaceFirst("^" + BYTE_ORDER_MARK, "").lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            if (!line.isEmpty() && !line.startsWith("#")) {
                configuration.parseLine(line, i + 1);
            }
        }
        return configuration;
    }

    private void parseLine(String line, int lineNumber) throws BadConfigurationException {
        int equalsIndex = line.indexOf('=');
        if (equalsIndex < 1) {
            throw error(lineNumber, "expected KEY = VALUE, found: " + line);
        }
        var key = line.substring(0, equalsIndex).strip();
        var value = line.substring(equalsIndex + 1).strip();
        if (value.isEmpty()) {
            throw error(lineNumber, "missing value; add one or remove the key " + key);
        }
        var previousEntry = entries.putIfAbsent(key, new Entry(value, lineNumber));
        if (previousEntry != null) {
            throw error(
                    lineNumber,
                    "%s is already set on line %d; remove one of the lines"
                            .formatted(key, previousEntry.lineNumber));
        }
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
        var literalPath = pathIfExists(entry.value);
        var expandedPath = expandPathValue(entry.value);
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

    private static String expandPathValue(String value) {
        var quotedMatcher = QUOTED_VALUE.matcher(value);
        var unquotedValue =
                quotedMatcher.matches()
                        ? quotedMatcher.group(2)
                        : value.replaceFirst("(^|\\s)#.*", "").strip();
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

    private Path resolve(String path) {
        return file.toAbsolutePath().resolveSibling(path).normalize();
    }

    BadConfigurationException error(int lineNumber, String message) {
        return new BadConfigurationException("%s:%d: %s".formatted(file, lineNumber, message));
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
