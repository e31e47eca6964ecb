package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.TIMEOUT;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

class AdminServiceTest {

    private static final EchoCode ECHO = new EchoCode();

    @TempDir Path folder;

    static void awaitHealthy(ClusterConfiguration configuration) {
        LocalCluster.await(
                "a healthy cluster",
                () -> {
                    try (var admin = AdminClient.connect(configuration, TIMEOUT)) {
                        return new ClusterStatus(configuration, admin, StateComparison.of(admin))
                                .isHealthy();
                    } catch (IOException | InterruptedException e) {
                        throw new AssertionError(e);
                    }
                });
    }

    @Tag("integration")
    @Test
    void backupCaptureFailsIfTheServersPauseHasAlreadyExpired() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2);
                var client = Client.connect(ECHO, cluster.configuration())) {
            awaitHealthy(cluster.configuration());
            try (var admin =
                    new AdminConnection(cluster.configuration(), cluster.server(0), TIMEOUT)) {
                admin.send(new byte[] {AdminService.OP_PAUSE});
                assertEquals(0, admin.receive().length);
                assertEquals(3, client.ask(new byte[3], TIMEOUT).length);
                admin.send(new byte[] {AdminService.OP_CAPTURE});
                assertEquals(
                        "replica0: the pause has expired. Try again.",
                        assertThrows(IOException.class, admin::receive).getMessage());
            }
        }
    }

    @Test
    void damageAtAnyOffsetOfABackupIsRejected() throws IOException {
        var file = folder.resolve("backup");
        var image = new ServerImage(7, Map.of("host", "replica0"), new byte[20]);
        BackupFile.write(file, List.of(image, image));
        assertEquals(image.properties(), BackupFile.read(file).getLast().properties());
        var bytes = Files.readAllBytes(file);
        for (int offset = 0; offset < bytes.length; offset++) {
            var flipped = bytes.clone();
            flipped[offset] ^= 0x41;
            for (var damaged : List.of(flipped, Arrays.copyOf(bytes, offset))) {
                Files.write(file, damaged);
                assertThrows(IllegalArgumentException.class, () -> BackupFile.read(file));
            }
        }
    }
}
