package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

final class ClusterConfigurationTest {

    private static final HostName FIRST = new HostName("replica", 0);
    private static final HostName SECOND = new HostName("replica", 1);

    @TempDir Path folder;

    private ClusterConfiguration read(String text) throws IOException, BadConfigurationException {
        var file = folder.resolve("cluster.conf");
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        return ClusterConfiguration.read(file, new EchoCode());
    }

    @Test
    void invalidParameterIsReportedWithItsLineNumber() {
        var text = "host.replica0 = 127.0.0.1:7400\nset.others = 7\n";
        var error = assertThrows(BadConfigurationException.class, () -> read(text));
        assertEquals(
                folder.resolve("cluster.conf") + ":2: out of range: others=7", error.getMessage());
    }

    @Test
    void administratorsMayBeSeparatedByNoBreakSpaces() throws Exception {
        var text = "host.replica0 = 127.0.0.1:7400\nset.others = 0\ntls.administrators = a,\u00A0b";
        assertEquals(Set.of("a", "b"), read(text).access().administrators());
    }

    @Test
    void addressMayBeQuotedOrHaveATrailingComment() throws Exception {
        var text = "set.others = 0\nhost.replica0 = %s\nstatus = %s";
        var plain = read(text.formatted("[::1]:7400", "7500"));
        assertEquals(plain, read(text.formatted("[::1]:7400 # rack: 2", "7500 # was 0.0.0.0:1")));
        assertEquals(plain, read(text.formatted("\"[::1]:7400\"\u00A0# a", "'7500'")));
        assertEquals(
                read(text.formatted("[::1]:7400", "127.0.0.1:7500")),
                read(text.formatted("'[::1]:7400'", "\"127.0.0.1:7500\" # b")));
        for (var value : List.of("\"[::1]:7400", "[::1]:7400#a", "# none")) {
            assertThrows(
                    BadConfigurationException.class,
                    () -> read(text.formatted(value, "7500")),
                    value);
        }
    }

    private Path data(String value) throws Exception {
        return read("host.replica0 = 127.0.0.1:7400\nset.others = 0\ndata = " + value)
                .data()
                .orElseThrow();
    }

    @Test
    void dataPathMayBeQuotedHaveATrailingCommentOrStartWithTilde() throws Exception {
        assertEquals(folder.resolve("data"), data("data  # fast disk"));
        assertEquals(folder.resolve("disk #2"), data("\"disk #2\" # fast"));
        assertEquals(folder.resolve("a#b"), data("a#b"));
        assertEquals(Path.of(System.getProperty("user.home"), "data"), data("'~/data'"));
        for (var value : List.of("# none", "\"open", "~other/data")) {
            assertThrows(BadConfigurationException.class, () -> data(value), value);
        }
    }

    @Test
    void dataIsDurableUnlessTheFileSaysNone() throws Exception {
        var server = "host.replica0 = 127.0.0.1:7400\nset.others = 0\n";
        assertEquals(Optional.of(folder.resolve("data")), read(server).data());
        for (var value : List.of("none", "None", "none  # a test")) {
            assertEquals(Optional.empty(), read(server + "data = " + value).data(), value);
        }
        assertEquals(folder.resolve("none"), data("./none"));
        assertEquals(Files.createDirectory(folder.resolve("none")), data("none"));
    }

    @Test
    void hashSignIsPartOfTheDataPathIfOnlyThatDirectoryExists() throws Exception {
        var literal = Files.createDirectory(folder.resolve("data # note"));
        assertEquals(literal, data("data # note"));
        Files.createDirectory(folder.resolve("data"));
        assertThrows(BadConfigurationException.class, () -> data("data # note"));
    }

    @Test
    void acceptsByteOrderMarkCrlfAndExtraWhitespace() throws Exception {
        var configuration =
                read(
                        """
                        \uFEFF# three servers

                          host.replica1 = 127.0.0.1:7401 \s
                        host.replica0=[::1]:7400\t
                        set.others = 0
                        cluster = höhle
                        data = here
                        status = 7500\
                        """
                                .replace("\n", "\r\n"));
        assertEquals("höhle", configuration.name());
        assertEquals(List.of(FIRST, SECOND), configuration.servers());
        assertEquals(7401, configuration.address(SECOND).getPort());
        assertEquals(Map.of("others", "0"), configuration.parameters());
        assertEquals(Optional.of(folder.resolve("here")), configuration.data());
        assertEquals(7501, configuration.statusPort(SECOND));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hots.replica0 = 127.0.0.1:1    | ':1: unknown key hots.replica0, did you mean host.replica0?'
                    host.replika0 = 127.0.0.1:1    | ':1: unknown server role replika, did you mean replica?'
                    host.replica = 127.0.0.1:1     | ':1: expected a role and a number, as in host.replica0, but found host.replica'
                    host.replica0 = 127.0.0.1      | ':1: expected ADDRESS:PORT, as in 127.0.0.1:7400, but found 127.0.0.1'
                    host.replica0 = 127.0.0.1:0    | ':1: expected ADDRESS:PORT, as in 127.0.0.1:7400, but found 127.0.0.1:0'
                    host.replica0 = 127.0.0.1:70000| ':1: expected ADDRESS:PORT, as in 127.0.0.1:7400, but found 127.0.0.1:70000'
                    host.replica1 = 127.0.0.1:1    | ': a server is missing; add host.replica0 = ADDRESS:PORT'
                    set.other = 1                  | ':1: unknown parameter other, did you mean others?'
                    status = here                  | ':1: expected a port number, but found status = here'
                    open = yes                     | ':1: expected true or false, but found open = yes'
                    transport = quic               | ':1: expected udp or tcp, but found transport = quic'
                    tls.key = key.pem              | ': TLS needs all of tls.certificate, tls.key and tls.authorities'
                    replica0                       | ':1: expected KEY = VALUE, found: replica0'
                    data =                         | ':1: missing value; add one or remove the key data'
                    """)
    void invalidLineIsRejectedWithSpecificMessage(String line, String expected) {
        var error = assertThrows(BadConfigurationException.class, () -> read(line));
        assertEquals(folder.resolve("cluster.conf") + expected, error.getMessage());
    }

    @Test
    void duplicateKeyIsReportedWithBothLineNumbers() {
        var duplicateKeyError =
                assertThrows(
                        BadConfigurationException.class,
                        () -> read("\nset.others = 1\nset.others = 2"));
        assertEquals(
                folder.resolve("cluster.conf")
                        + ":3: set.others is already set on line 2; remove one of the lines",
                duplicateKeyError.getMessage());
    }

    @Test
    void nonLoopbackAddressWithoutTlsIsRejectedUnlessOpenIsTrue() throws Exception {
        var publicAddressConfig = "host.replica0 = 0.0.0.0:7400\nset.others = 0\n";
        var error = assertThrows(BadConfigurationException.class, () -> read(publicAddressConfig));
        assertEquals(
                folder.resolve("cluster.conf")
                        + ":1: other machines can connect to replica0 without authentication;"
                        + " configure TLS, or allow this with open = true",
                error.getMessage());
        assertEquals(List.of(FIRST), read(publicAddressConfig + "open = true").servers());
    }

    @Test
    void udpIsRejectedWithTlsOrOnANonLoopbackAddressUnlessOpenIsTrue() throws Exception {
        var file = folder.resolve("cluster.conf");
        var udp = "transport = udp\nhost.replica0 = 0.0.0.0:7400\nset.others = 0\n";
        var publicAddressConfig = assertThrows(BadConfigurationException.class, () -> read(udp));
        assertEquals(
                file
                        + ":2: other machines can connect to replica0 without authentication; use"
                        + " TCP with TLS, or allow this with open = true",
                publicAddressConfig.getMessage());
        assertTrue(read(udp + "open = true").udp());
        var files = "tls.key = k\ntls.certificate = c\ntls.authorities = a\n";
        var both = assertThrows(BadConfigurationException.class, () -> read(udp + files));
        assertEquals(
                file
                        + ":1: TLS is not supported over UDP; remove transport = udp or the tls.*"
                        + " settings",
                both.getMessage());
    }

    @Test
    void fileWithInvalidUtf8IsRejected() throws Exception {
        var file = Files.write(folder.resolve("picture"), new byte[] {(byte) 0xff, (byte) 0xd8});
        var error =
                assertThrows(
                        BadConfigurationException.class,
                        () -> ClusterConfiguration.read(file, new EchoCode()));
        assertEquals(
                file
                        + ":1: the text is neither UTF-8 nor UTF-16 with a byte-order mark; save"
                        + " the file as UTF-8",
                error.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0", "\u202F", "\u2007", "\u3000", "\u200B", "\uFEFF"})
    void unicodeSpacesAroundKeysValuesAndCommentsAreIgnored(String space) throws Exception {
        var text = "_# note\n_\n_host.replica0_=_127.0.0.1:7400_\nset.others_=_0_\ncluster =_a_b_";
        var configuration = read(text.replace("_", space));
        assertEquals(7400, configuration.address(FIRST).getPort());
        assertEquals(Map.of("others", "0"), configuration.parameters());
        assertEquals("a" + space + "b", configuration.name());
        for (var value : List.of("_a_b_", "a_b__# disk", "a_b_ # disk", "_\"a_b\"_# disk")) {
            assertEquals(folder.resolve("a" + space + "b"), data(value.replace("_", space)), value);
        }
    }

    @Test
    void existingDataDirectoryEndingInNoBreakSpaceIsStillUsed() throws Exception {
        var existingDirectory = Files.createDirectory(folder.resolve("data\u00A0"));
        assertEquals(existingDirectory, data("data\u00A0"));
        assertEquals(existingDirectory, data("data\u00A0 # disk"));
        Files.createDirectory(folder.resolve("data"));
        assertThrows(BadConfigurationException.class, () -> data("data\u00A0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithByteOrderMarkIsAccepted(Charset encoding) throws Exception {
        var text = "\uFEFFhost.replica0 = 127.0.0.1:7400\nset.others = 0\ncluster = höhle";
        var file = Files.write(folder.resolve("cluster.conf"), text.getBytes(encoding));
        assertEquals("höhle", ClusterConfiguration.read(file, new EchoCode()).name());
    }

    @Test
    void flagValuesAreAcceptedInAnyCase() throws Exception {
        var publicServer = "host.replica0 = 0.0.0.0:7400\nset.others = 0\n";
        assertTrue(read(publicServer + "open = True\ntransport = UDP").udp());
        var error =
                assertThrows(
                        BadConfigurationException.class, () -> read(publicServer + "open = FALSE"));
        assertTrue(error.getMessage().contains("open = true"), error.getMessage());
    }
}
