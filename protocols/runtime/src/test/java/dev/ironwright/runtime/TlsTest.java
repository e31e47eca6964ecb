package dev.ironwright.runtime;

import static dev.ironwright.runtime.LocalCluster.TIMEOUT;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.ClusterConfiguration.Certificates;
import dev.ironwright.runtime.internal.redis.RedisListener;
import dev.ironwright.runtime.internal.status.ServerLog;
import dev.ironwright.testing.Seeds;
import dev.ironwright.testing.TestCertificates;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.ssl.SSLSocket;

@Tag("integration")
final class TlsTest {

    private static final EchoCode ECHO = new EchoCode();

    @TempDir static Path folder;

    private static Map<String, Certificates> trustedCertificates = Map.of();
    private static Optional<Certificates> client = Optional.empty();
    private static Optional<Certificates> untrustedCertificate = Optional.empty();

    @BeforeAll
    static void sign() throws Exception {
        var authority = new TestCertificates(folder);
        trustedCertificates =
                Map.of(
                        "replica0",
                        certificates(authority.sign("replica0")),
                        "replica1",
                        certificates(authority.sign("replica1")));
        client = Optional.of(certificates(authority.sign("somebody")));
        untrustedCertificate = Optional.of(certificates(authority.selfSign("stranger")));
    }

    private static Certificates certificates(TestCertificates.PemFiles files) {
        return new Certificates(files.certificate(), files.key(), files.authorities());
    }

    private static LocalCluster cluster() throws IOException {
        return new LocalCluster(
                ECHO,
                2,
                Optional.empty(),
                server -> Optional.ofNullable(trustedCertificates.get(server.toString())));
    }

    @Test
    void clientWithCertificateFromTrustedAuthorityIsServed() throws Exception {
        try (var cluster = cluster();
                var tlsClient = Client.connect(ECHO, cluster.configuration(client))) {
            var largeRequest = new byte[1_000_000];
            assertArrayEquals(largeRequest, tlsClient.ask(largeRequest, TIMEOUT));
        }
    }

    @Test
    void clientsOfAnotherAuthorityAreRefused() throws Exception {
        assertRefused(untrustedCertificate, "certificate");
    }

    @Test
    void clientsWithoutTlsAreRefused() throws Exception {
        assertRefused(Optional.empty(), "certificate");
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
            // Retry, because on a busy machine the server may close for a timeout instead.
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
                        return cluster.closedCount(0, "certificate") > 0;
                    });
        }
    }

    @Test
    void redisClientWithoutTlsIsLoggedWithoutItsData() throws Exception {
        var lines = new CopyOnWriteArrayList<String>();
        try (var cluster = cluster()) {
            var base = cluster.configuration(client);
            var configuration =
                    new ClusterConfiguration(
                            base.protocol(),
                            base.name(),
                            base.hosts(),
                            base.parameters(),
                            base.data(),
                            base.tls(),
                            base.open(),
                            base.udp(),
                            base.status(),
                            base.log(),
                            Optional.of(0),
                            base.healthAddress(),
                            base.timers(),
                            base.access(),
                            base.predecessor());
            var log = new ServerLog(cluster.server(0), InstantSource.system(), lines::add);
            try (var _ = RedisListener.open(ECHO, cluster.server(0), configuration, log)) {
                int port = Integer.parseInt(lines.getFirst().replaceFirst(".* on port ", ""));
                try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    socket.getOutputStream().write("SET key secret\r\n".getBytes(UTF_8));
                    LocalCluster.await("a warning", () -> lines.size() > 1);
                }
            }
        }
        assertEquals(
                "Redis connection rejected: the peer does not use TLS; enable it there, with a"
                        + " certificate",
                lines.getLast().replaceFirst(".* WARN  replica0 ", ""));
    }

    private static void assertRefused(Optional<Certificates> certificates, String reason)
            throws Exception {
        try (var cluster = cluster();
                var tlsClient = Client.connect(ECHO, cluster.configuration(certificates))) {
            var answer = tlsClient.ask(new byte[1]);
            LocalCluster.await("a refusal", () -> cluster.closedCount(0, reason) > 0);
            assertEquals(0, cluster.networkStatus(0, "clients"));
            assertEquals(false, answer.isDone());
        }
    }

    @Test
    void serverWhoseCertificateLacksItsNameIsRejected() throws Exception {
        try (var cluster = new LocalCluster(ECHO, 2, Optional.empty(), _ -> client)) {
            LocalCluster.await("a refusal", () -> cluster.closedCount(0, "wrongName") > 0);
            assertEquals(0L, cluster.closedCount(0, "certificate"));
        }
    }

    @Test
    void missingCertificateFileIsNamedInError() {
        var missing = new Certificates(folder.resolve("none.pem"), folder, folder);
        var error =
                assertThrows(
                        IOException.class,
                        () ->
                                new LocalCluster(
                                        ECHO, 2, Optional.empty(), _ -> Optional.of(missing)));
        assertEquals(
                "cannot read the tls.certificate file "
                        + folder.resolve("none.pem")
                        + "; check the path and its permissions",
                error.getMessage());
    }

    @Tag("extended")
    @Test
    void siblingClientsSharingAnIoThreadExchangeLargeMessagesOverTls() throws Exception {
        try (var cluster = cluster()) {
            try (var first = Client.connect(ECHO, cluster.configuration(client))) {
                for (int i = 0; i < 12; i++) {
                    var request = new byte[i < 10 ? 10 : 3_000_000];
                    Seeds.random(i).nextBytes(request);
                    assertArrayEquals(request, first.newSiblingClient().ask(request, TIMEOUT));
                }
            }
            LocalCluster.await(
                    "all clients to leave", () -> cluster.networkStatus(0, "clients").equals(0));
        }
    }

    @Test
    void backupIsAllowedWithAServerCertificateButNotWithAClientCertificate() throws Exception {
        try (var cluster = cluster()) {
            AdminServiceTest.awaitHealthy(cluster.configuration(client));
            try (var outsider = AdminClient.connect(cluster.configuration(client), TIMEOUT);
                    var operator =
                            AdminClient.connect(
                                    cluster.configuration(
                                            Optional.ofNullable(
                                                    trustedCertificates.get("replica1"))),
                                    TIMEOUT)) {
                assertEquals(
                        "replica0: a client certificate does not permit this. Use a server's"
                            + " configuration file, or a certificate named in tls.administrators.",
                        assertThrows(
                                        IOException.class,
                                        () -> outsider.captureServerImages(Map.of()))
                                .getMessage());
                assertEquals(2, operator.captureServerImages(Map.of()).size());
            }
        }
    }
}
