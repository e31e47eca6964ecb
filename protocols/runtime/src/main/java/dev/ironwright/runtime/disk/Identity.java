package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/// The checksummed text file `identity`, which records the server that owns a data directory.
///
/// ```
/// ironwright 1
/// incarnation 4be1c8a3905f7d21
/// host = replica0
/// parameter batch = 32
/// crc32c 8d1f03aa
/// ```
///
/// It is written last, so its presence shows that the directory is fully initialized.
record Identity(long incarnation, Map<String, String> properties) {

    static final String FILE = "identity";

    private static final String HEADER_LINE = "ironwright 1\n";
    private static final String INCARNATION = "incarnation ";
    private static final String CHECKSUM_PREFIX = "crc32c ";

    /// Properties that [Journal.Replay#begin] checks, because some changes are allowed.
    private static final Pattern VERSIONED =
            Pattern.compile("code|cluster|(parameter|type|upgrade) .*");

    void write(Disk disk) throws IOException {
        var text =
                HEADER_LINE
                        + "%s%016x\n".formatted(INCARNATION, incarnation)
                        + properties.entrySet().stream()
                                .map(entry -> entry.getKey() + " = " + entry.getValue() + "\n")
                                .sorted()
                                .collect(Collectors.joining());
        try (var file = disk.create(FILE + ".new")) {
            file.write(
                    ByteBuffer.wrap(
                            (text + CHECKSUM_PREFIX + checksum(text))
                                    .getBytes(StandardCharsets.UTF_8)));
            file.force();
        }
        disk.rename(FILE + ".new", FILE);
        disk.forceNames();
    }

    /// Reads the identity and verifies that the directory belongs to this host.
    ///
    /// @throws IOException if the file is damaged or names another owner
    static Identity read(Disk disk, Map<String, String> expectedProperties) throws IOException {
        var file = new String(disk.read(FILE), StandardCharsets.UTF_8);
        int end = file.lastIndexOf(CHECKSUM_PREFIX);
        if (!file.startsWith(HEADER_LINE)
                || end < 0
                || !file.substring(end + CHECKSUM_PREFIX.length())
                        .strip()
                        .equals(checksum(file.substring(0, end)))) {
            throw new IOException(
                    ("%s/%s is damaged or from another version of Ironwright. Restore"
                                    + " the file, or use the version that wrote it.")
                            .formatted(disk.place(), FILE));
        }
        var lines = file.substring(HEADER_LINE.length(), end).lines().toList();
        long incarnation =
                Long.parseUnsignedLong(lines.getFirst().substring(INCARNATION.length()), 16);
        var properties = new TreeMap<String, String>();
        for (var line : lines.subList(1, lines.size())) {
            int separator = line.indexOf(" = ");
            properties.put(line.substring(0, separator), line.substring(separator + 3));
        }
        compare(disk, properties, expectedProperties);
        return new Identity(incarnation, properties);
    }

    private static void compare(
            Disk disk, Map<String, String> storedProperties, Map<String, String> expectedProperties)
            throws IOException {
        var names = new TreeSet<>(storedProperties.keySet());
        names.addAll(expectedProperties.keySet());
        for (var name : names) {
            if (!VERSIONED.matcher(name).matches()
                    && !Objects.equals(storedProperties.get(name), expectedProperties.get(name))) {
                throw new IOException(
                        ("the data directory %s belongs to another host or protocol: its %s setting"
                             + " is %s, not %s. Start the server with its own directory.")
                                .formatted(
                                        disk.place(),
                                        name,
                                        storedProperties.get(name),
                                        expectedProperties.get(name)));
            }
        }
    }

    private static String checksum(String text) {
        var crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return "%08x".formatted(crc.getValue());
    }
}
