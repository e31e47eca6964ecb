package dev.ironwright.workbench.window;

import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javafx.stage.Stage;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/// Writes screenshots to `target/screenshots`.
final class Pictures {

    private static final Path FOLDER = Path.of("target", "screenshots");

    private Pictures() {}

    /// Takes a snapshot in a temporary scene, suppressing the CSS warnings that the move
    /// causes.
    static Image enlarged(Stage stage, double width, double height) {
        return StyleWarnings.silently(() -> {
            var root = stage.getScene().getRoot();
            stage.getScene().setRoot(new Group());
            var large = new Scene(root, width, height);
            large.snapshot(null);
            var snapshot = large.snapshot(null);
            large.setRoot(new Group());
            stage.getScene().setRoot(root);
            return snapshot;
        });
    }

    static void write(Image image, String name) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        var pixels = new int[width * height];
        image.getPixelReader()
                .getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        try {
            Files.createDirectories(FOLDER);
            Files.write(FOLDER.resolve(name + ".png"), png(width, height, pixels));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Encodes pixels as an opaque PNG image. This is done by hand because `ImageIO` takes
    /// eight times as long.
    private static byte[] png(int width, int height, int[] pixels) throws IOException {
        var lines = ByteBuffer.allocate(height * (3 * width + 1));
        for (int index = 0; index < pixels.length; index++) {
            if (index % width == 0) {
                lines.put((byte) 0);
            }
            lines.put((byte) (pixels[index] >> 16))
                    .put((byte) (pixels[index] >> 8))
                    .put((byte) pixels[index]);
        }
        var packed = new ByteArrayOutputStream();
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try (var out = new DeflaterOutputStream(packed, deflater)) {
            out.write(lines.array());
        } finally {
            deflater.end();
        }
        var size = ByteBuffer.allocate(13).putInt(width).putInt(height);
        var file = new ByteArrayOutputStream();
        var out = new DataOutputStream(file);
        out.writeLong(0x89504E470D0A1A0AL);
        writeChunk(out, "IHDR", size.put(new byte[] {8, 2, 0, 0, 0}).array());
        writeChunk(out, "IDAT", packed.toByteArray());
        writeChunk(out, "IEND", new byte[0]);
        return file.toByteArray();
    }

    private static void writeChunk(DataOutputStream out, String type, byte[] data)
            throws IOException {
        var checksum = new CRC32();
        checksum.update(type.getBytes(StandardCharsets.US_ASCII));
        checksum.update(data);
        out.writeInt(data.length);
        out.writeBytes(type);
        out.write(data);
        out.writeInt((int) checksum.getValue());
    }
}
