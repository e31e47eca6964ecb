package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.disk.AtomicFile;
import dev.ironwright.runtime.disk.Disk;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Reads and writes backups: a header line, the number of servers, each [ServerImage] with its
/// length, and a CRC-32C of all that.
final class BackupFile {

    private static final byte[] HEADER = "ironwright backup 1\n".getBytes(UTF_8);

    private BackupFile() {}

    /// Creates the file, readable by its owner only. It appears once it is complete and synced.
    static void write(Path file, List<ServerImage> images) throws IOException {
        AtomicFile.create(
                file,
                output -> {
                    var checksum = new CRC32C();
                    append(output, checksum, HEADER);
                    append(output, checksum, encodeInt(images.size()));
                    for (var image : images) {
                        var imageBytes = image.encode();
                        append(output, checksum, encodeInt(imageBytes.length));
                        append(output, checksum, imageBytes);
                    }
                    output.write(ByteBuffer.wrap(encodeInt((int) checksum.getValue())));
                });
    }

    private static void append(Disk.Output output, CRC32C checksum, byte[] bytes)
            throws IOException {
        checksum.update(bytes);
        output.write(ByteBuffer.wrap(bytes));
    }

    private static byte[] encodeInt(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    /// @throws IllegalArgumentException if the file is missing, damaged or not a backup
    static List<ServerImage> read(Path file) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new IllegalArgumentException("no such file: " + file);
        }
        var checksum = new CRC32C();
        var serializedImages = new ArrayList<byte[]>();
        try (var in =
                new DataInputStream(new CheckedInputStream(Files.newInputStream(file), checksum))) {
            if (!Arrays.equals(HEADER, in.readNBytes(HEADER.length))) {
                throw new IllegalArgumentException(
                        file + " is not a backup. Name a file that the backup command wrote.");
            }
            for (int remainingImageCount = in.readInt();
                    remainingImageCount > 0;
                    remainingImageCount--) {
                int imageLength = in.readInt();
                if (imageLength <= 0) {
                    throw damagedFileError(file);
                }
                serializedImages.add(in.readNBytes(imageLength));
            }
            int expectedChecksum = (int) checksum.getValue();
            if (in.readInt() != expectedChecksum || in.read() >= 0 || serializedImages.isEmpty()) {
                throw damagedFileError(file);
            }
        } catch (EOFException _) {
            throw damagedFileError(file);
        }
        var images = new ArrayList<ServerImage>();
        for (var serializedImage : serializedImages) {
            images.add(ServerImage.decode(serializedImage));
        }
        return images;
    }

    private static IllegalArgumentException damagedFileError(Path file) {
        return new IllegalArgumentException(
                file + " is damaged or truncated. Use another copy of the backup.");
    }
}
