package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.PATIENCE;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.runtime.ClusterConfiguration.Certificates;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import javax.net.ssl.SSLSocket;

final class TlsTest {

    private static final EchoCode ECHO = new EchoCode();

    @TempDir static Path folder;

    private static Map<String, Certificates> signed = Map.of();
    private static Optional<Certificates> client = Optional.empty();
    private static Optional<Certificates> stranger = Optional.empty();

    @BeforeAll
    static void sign() throws Exception {
        var authority = new TestCertificates(folder);
        signed =
                Map.of(
                        "replica0",
                        authority.sign("replica0"),
                        "replica1",
                        authority.sign("replica1"));
        client = Optional.of(authority.sign("somebody"));
        stranger = Optional.of(authority.forge("stranger"));
    }

    private static LocalCluster cluster() throws IOException {
        return new LocalCluster(
                ECHO,
                2,
                Optional.empty(),
                server -> Optional.ofNullable(signed.get(server.toString())));
    }

    @Test
    void serversAndClientsOfOneAuthorityTalk() throws Exception {
        try (var cluster = cluster();
                var asking = Client.connect(ECHO, cluster.configuration(client))) {
            var large = new byte[1_000_000];
            assertArrayEquals(large, asking.ask(large, PATIENCE));
        }
    }

    @Test
    void clientsOfAnotherAuthorityAreRefused() throws Exception {
        isRefused(stranger, "certificate");
    }

    @Test
    void clientsWithoutTlsAreRefused() throws Exception {
        isRefused(Optional.empty(), "certificate");
    }

    @Test
    void clientsWithoutCertificateAreRefused() throws Exception {
        var trusting =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .trustManager(client.orElseThrow().authorities().toFile())
                                .build();
        try (var cluster = cluster()) {
            var address = cluster.running(0).address();
            var sockets = trusting.context().getSocketFactory();
            // A server may also lose its patience with a client that has had no time for long.
            LocalCluster.await(
                    "a refusal",
                    () -> {
                        try (var socket =
                                (SSLSocket)
                                        sockets.createSocket(
                                                address.getAddress(), address.getPort())) {
                            socket.startHandshake();
                            assertEquals(-1, socket.getInputStream().read());
                        } catch (IOException _) {
                            // The connection was closed, as it should be.
                        }
                        return cluster.closed(0, "certificate") > 0;
                    });
        }
    }

    private static void isRefused(Optional<Certificates> certificates, String reason)
            throws Exception {
        try (var cluster = cluster();
                var asking = Client.connect(ECHO, cluster.configuration(certificates))) {
            var answer = asking.ask(new byte[1]);
            LocalCluster.await("a refusal", () -> cluster.closed(0, reason) > 0);
            assertEquals(0, cluster.network(0, "clients"));
            assertEquals(false, answer.isDone());
        }
    }

    @Test
    void aServerNeedsACertificateWithItsName() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2, Optional.empty(), _ -> client)) {
            LocalCluster.await("a refusal", () -> cluster.closed(0, "wrongName") > 0);
            assertEquals(0L, cluster.closed(0, "certificate"));
        }
    }

    @Test
    void aMissingFileIsNamed() {
        var missing = new Certificates(folder.resolve("none.pem"), folder, folder);
        var wrong =
                assertThrows(
                        IOException.class,
                        () ->
                                new LocalCluster(
                                        ECHO, 2, Optional.empty(), _ -> Optional.of(missing)));
        assertEquals(
                "cannot read the tls.certificate file "
                        + folder.resolve("none.pem")
                        + "; check the path and its permissions",
                wrong.getMessage());
    }

    @Test
    void clientsOnTheIoThreadExchangeLargeMessages() throws Exception {
        try (var cluster = cluster()) {
            try (var first = Client.connect(ECHO, cluster.configuration(client))) {
                for (int i = 0; i < 12; i++) {
                    var request = new byte[i < 10 ? 10 : 3_000_000];
                    new Random(i).nextBytes(request);
                    assertArrayEquals(request, first.beside().ask(request, PATIENCE));
                }
            }
            LocalCluster.await(
                    "all clients to leave", () -> cluster.network(0, "clients").equals(0));
        }
    }

    @Test
    void onlyAServerCertificatePermitsABackup() throws Exception {
        try (var cluster = cluster()) {
            AdminServiceTest.awaitHealthy(cluster.configuration(client));
            try (var outsider = AdminClient.connect(cluster.configuration(client), PATIENCE);
                    var operator =
                            AdminClient.connect(
                                    cluster.configuration(
                                            Optional.ofNullable(signed.get("replica1"))),
                                    PATIENCE)) {
                assertEquals(
                        "replica0: a client certificate does not permit this. Use a server's"
                                + " configuration file.",
                        assertThrows(IOException.class, () -> outsider.capture(Map.of()))
                                .getMessage());
                assertEquals(2, operator.capture(Map.of()).size());
            }
        }
    }
}
