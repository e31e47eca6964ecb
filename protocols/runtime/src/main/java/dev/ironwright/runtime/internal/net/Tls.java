package dev.ironwright.runtime.internal.net;

import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.ClusterConfiguration.Certificates;
import dev.ironwright.runtime.HostName;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/// Configures mutual TLS 1.3. Any certificate from a trusted CA may connect. A server's
/// certificate must also have its name, such as `replica0`, as the common name or a DNS name.
public final class Tls {

    private static final String TLS_VERSION = "TLSv1.3";

    /// The number that X.509 gives DNS names among the alternative names.
    private static final int DNS_NAME_TYPE = 2;

    private final SslContext serverContext;
    private final SslContext clientContext;

    private Tls(SslContext serverContext, SslContext clientContext) {
        this.serverContext = serverContext;
        this.clientContext = clientContext;
    }

    /// Loads the configuration's certificates, or returns empty if it does not use TLS.
    ///
    /// @throws IOException if a certificate or key file cannot be loaded
    public static Optional<Tls> of(ClusterConfiguration configuration) throws IOException {
        return configuration.tls().isPresent()
                ? Optional.of(of(configuration.tls().get()))
                : Optional.empty();
    }

    /// Describes a failed handshake. Plain text from the peer may contain data, and is omitted.
    public static String describeFailure(Throwable failure) {
        return failure instanceof NotSslRecordException
                        || failure.getCause() instanceof NotSslRecordException
                ? "the peer does not use TLS; enable it there, with a certificate"
                : String.valueOf(failure.getMessage());
    }

    private static Tls of(Certificates certificateFiles) throws IOException {
        var certificateFile = requireReadable(certificateFiles.certificate(), "tls.certificate");
        var privateKeyFile = requireReadable(certificateFiles.key(), "tls.key");
        var authoritiesFile = requireReadable(certificateFiles.authorities(), "tls.authorities");
        try {
            var serverContext =
                    SslContextBuilder.forServer(certificateFile, privateKeyFile)
                            .clientAuth(ClientAuth.REQUIRE)
                            .trustManager(authoritiesFile)
                            .sslProvider(SslProvider.JDK)
                            .protocols(TLS_VERSION)
                            .build();
            var clientContext =
                    SslContextBuilder.forClient()
                            .keyManager(certificateFile, privateKeyFile)
                            .trustManager(authoritiesFile)
                            .sslProvider(SslProvider.JDK)
                            .protocols(TLS_VERSION)
                            .endpointIdentificationAlgorithm(null)
                            .build();
            return new Tls(serverContext, clientContext);
        } catch (SSLException | IllegalArgumentException e) {
            throw new IOException(
                    "cannot load the TLS certificate %s, key %s and authorities %s: %s"
                            .formatted(
                                    certificateFile,
                                    privateKeyFile,
                                    authoritiesFile,
                                    e.getMessage()),
                    e);
        }
    }

    private static File requireReadable(Path file, String settingName) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(
                    "cannot read the %s file %s; check the path and its permissions"
                            .formatted(settingName, file));
        }
        return file.toFile();
    }

    SslHandler newServerHandler(Channel channel) {
        return serverContext.newHandler(channel.alloc());
    }

    SslHandler newClientHandler(Channel channel) {
        return clientContext.newHandler(channel.alloc());
    }

    /// Verifies that the certificate of the other side, if there is TLS, names this host.
    public static void checkCertificateName(Channel channel, HostName host)
            throws PeerRejectedException {
        var sslHandler = channel.pipeline().get(SslHandler.class);
        if (sslHandler == null) {
            return;
        }
        try {
            var certificates = sslHandler.engine().getSession().getPeerCertificates();
            var certifiedNames = certifiedNames((X509Certificate) certificates[0]);
            if (!certifiedNames.contains(host.toString())) {
                throw new PeerRejectedException(
                        CloseReason.WRONG_NAME,
                        ("the certificate of %s was issued for %s; use one with the"
                                        + " server's name")
                                .formatted(host, certifiedNames));
            }
        } catch (SSLPeerUnverifiedException e) {
            throw new PeerRejectedException(
                    CloseReason.CERTIFICATE, "the peer presented no TLS certificate", e);
        }
    }

    /// Returns whether the other side has presented a certificate with one of the names.
    static boolean isCertifiedAsAny(Channel channel, Set<String> names) {
        var sslHandler = channel.pipeline().get(SslHandler.class);
        if (sslHandler == null) {
            return false;
        }
        try {
            var certificates = sslHandler.engine().getSession().getPeerCertificates();
            return certifiedNames((X509Certificate) certificates[0]).stream()
                    .anyMatch(names::contains);
        } catch (SSLPeerUnverifiedException | PeerRejectedException _) {
            return false;
        }
    }

    private static List<String> certifiedNames(X509Certificate certificate)
            throws PeerRejectedException {
        try {
            var certifiedNames = new ArrayList<String>();
            for (var nameComponent :
                    new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (nameComponent.getType().equalsIgnoreCase("CN")) {
                    certifiedNames.add(nameComponent.getValue().toString());
                }
            }
            Collection<List<?>> alternativeNames = certificate.getSubjectAlternativeNames();
            if (alternativeNames != null) {
                alternativeNames.stream()
                        .filter(alternativeName -> alternativeName.getFirst().equals(DNS_NAME_TYPE))
                        .forEach(alternativeName ->
                                certifiedNames.add(alternativeName.get(1).toString()));
            }
            return certifiedNames;
        } catch (InvalidNameException | CertificateParsingException e) {
            throw new PeerRejectedException(
                    CloseReason.CERTIFICATE,
                    "cannot parse the names in the peer's TLS certificate",
                    e);
        }
    }
}
