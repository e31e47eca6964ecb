package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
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
record DirectoryIdentity(long incarnation, Map<String, String> properties) {

    static final String FILE_NAME = "identity";

    private static final String TEMPORARY_NAME = FILE_NAME + ".new";
    private static final String HEADER_LINE = "ironwright 1\n";
    private static final String INCARNATION_PREFIX = "incarnation ";
    private static final String CHECKSUM_PREFIX = "crc32c ";

    /// Properties that [Journal.Replay#begin] checks, because some changes are allowed.
    private static final Pattern UPGRADABLE_PROPERTY =
            Pattern.compile("code|cluster|(parameter|schema|type|upgrade) .*");

    void write(Disk disk) throws IOException {
        writeTemporary(disk);
        publish(disk);
    }

    /// Writes the file under a temporary name. A failure leaves the directory as it was.
    void writeTemporary(Disk disk) throws IOException {
        var text =
                HEADER_LINE
                        + String.format(Locale.ROOT, "%s%016x\n", INCARNATION_PREFIX, incarnation)
                        + properties.entrySet().stream()
                                .map(entry -> entry.getKey() + " = " + entry.getValue() + "\n")
                                .sorted()
                                .collect(Collectors.joining());
        try (var file = disk.create(TEMPORARY_NAME)) {
            file.write(
                    ByteBuffer.wrap(
                            (text + CHECKSUM_PREFIX + checksum(text))
                                    .getBytes(StandardCharsets.UTF_8)));
            file.force();
        } catch (IOException e) {
            AtomicFile.discard(disk, TEMPORARY_NAME, e);
            throw e;
        }
    }

    /// Replaces the identity with the temporary file. After a failure, either may be in effect.
    static void publish(Disk disk) throws IOException {
        try {
            disk.rename(TEMPORARY_NAME, FILE_NAME);
        } catch (IOException e) {
            AtomicFile.discard(disk, TEMPORARY_NAME, e);
            throw e;
        }
        disk.forceNames();
    }

    /// Reads the identity and verifies that the directory belongs to this host.
    ///
    /// @throws IOException if the file is damaged or names another owner
    static DirectoryIdentity read(Disk disk, Map<String, String> expectedProperties)
            throws IOException {
        var fileText = new String(disk.read(FILE_NAME), StandardCharsets.UTF_8);
        int checksumOffset = fileText.lastIndexOf(CHECKSUM_PREFIX);
        if (!fileText.startsWith(HEADER_LINE)
                || checksumOffset < 0
                || !fileText.substring(checksumOffset + CHECKSUM_PREFIX.length())
                        .strip()
                        .equals(checksum(fileText.substring(0, checksumOffset)))) {
            throw new IOException(
                    ("%s/%s is damaged or from another version of Ironwright. Restore"
                                    + " the file, or use the version that wrote it.")
                            .formatted(disk.place(), FILE_NAME));
        }
        var lines = fileText.substring(HEADER_LINE.length(), checksumOffset).lines().toList();
        long incarnation =
                Long.parseUnsignedLong(lines.getFirst().substring(INCARNATION_PREFIX.length()), 16);
        var properties = new TreeMap<String, String>();
        for (var line : lines.subList(1, lines.size())) {
            int separatorIndex = line.indexOf(" = ");
            properties.put(line.substring(0, separatorIndex), line.substring(separatorIndex + 3));
        }
        requireSameOwner(disk, properties, expectedProperties);
        return new DirectoryIdentity(incarnation, properties);
    }

    private static void requireSameOwner(
            Disk disk, Map<String, String> storedProperties, Map<String, String> expectedProperties)
            throws IOException {
        var propertyNames = new TreeSet<>(storedProperties.keySet());
        propertyNames.addAll(expectedProperties.keySet());
        for (var name : propertyNames) {
            // The host and the protocol sort first, so the directory is this server's.
            if (name.equals("servers")
                    && !Objects.equals(storedProperties.get(name), expectedProperties.get(name))) {
                throw new IOException(
                        "the cluster was created with the servers %s, but the configuration lists %s. The list is fixed; restore its host lines. To change it, see \"Adding and removing members\" in the manual."
                                .formatted(
                                        storedProperties.get(name), expectedProperties.get(name)));
            }
            if (!UPGRADABLE_PROPERTY.matcher(name).matches()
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
        return String.format(Locale.ROOT, "%08x", crc.getValue());
    }
}
