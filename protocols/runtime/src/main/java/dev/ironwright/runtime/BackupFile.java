package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.disk.FolderDisk;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/// Reads and writes backups: a header line, the number of servers, each [ServerImage] with its
/// length, and a CRC-32C of all that.
final class BackupFile {

    private static final byte[] HEADER = "ironwright backup 1\n".getBytes(UTF_8);

    private BackupFile() {}

    /// Creates the file, readable by its owner only. It appears once it is complete and synced.
    static void write(Path file, List<ServerImage> images) throws IOException {
        var directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Files.createDirectories(directory);
        var temporaryFile = Files.createTempFile(directory, "backup", ".part");
        try {
            var checksum = new CRC32C();
            try (var channel = FileChannel.open(temporaryFile, StandardOpenOption.WRITE);
                    var out =
                            new DataOutputStream(
                                    new CheckedOutputStream(
                                            Channels.newOutputStream(channel), checksum))) {
                out.write(HEADER);
                out.writeInt(images.size());
                for (var image : images) {
                    var imageBytes = image.encode();
                    out.writeInt(imageBytes.length);
                    out.write(imageBytes);
                }
                out.writeInt((int) checksum.getValue());
                channel.force(true);
            }
            Files.move(temporaryFile, file);
            FolderDisk.sync(directory);
        } finally {
            Files.deleteIfExists(temporaryFile);
        }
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
