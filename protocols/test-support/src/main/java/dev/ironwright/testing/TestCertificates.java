package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Creates a test CA and signed certificates with the JDK's keytool.
public final class TestCertificates {

    /// The PEM files of one certificate.
    public record PemFiles(Path certificate, Path key, Path authorities) {}

    private static final String AUTHORITY = "authority";
    private static final String PASSWORD = "changeit";

    private final Path folder;

    public TestCertificates(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        generate(AUTHORITY, "-ext", "bc:c");
    }

    /// Creates a certificate with this common name, signed by the test CA.
    public PemFiles sign(String name) throws Exception {
        generate(name, "-signer", AUTHORITY);
        return files(name);
    }

    /// Creates a self-signed certificate.
    public PemFiles selfSign(String name) throws Exception {
        generate(name);
        return files(name);
    }

    private PemFiles files(String name) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(store().toFile(), PASSWORD.toCharArray());
        var key = store.getKey(name, PASSWORD.toCharArray()).getEncoded();
        return new PemFiles(
                pem(name + ".pem", "CERTIFICATE", store.getCertificate(name).getEncoded()),
                pem(name + ".key", "PRIVATE KEY", key),
                pem("authority.pem", "CERTIFICATE", store.getCertificate(AUTHORITY).getEncoded()));
    }

    private Path pem(String file, String kind, byte[] content) throws IOException {
        var text = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(
                folder.resolve(file),
                "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(kind, text, kind));
    }

    private Path store() {
        return folder.resolve("certificates.p12");
    }

    private void generate(String name, String... more) throws IOException, InterruptedException {
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var command = new ArrayList<>(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair"));
        command.addAll(List.of("-alias", name, "-dname", "CN=" + name));
        command.addAll(List.of("-keyalg", "EC", "-validity", "2"));
        command.addAll(List.of("-keystore", store().toString(), "-storepass", PASSWORD));
        command.addAll(List.of(more));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
