package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.ClusterConfiguration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The built-in services name their released code digests, and open the data of that code.
///
/// The archive was written by release 27a6e716. Its servers were killed, so each data directory
/// has a journal that must be replayed.
@Tag("integration")
class ReleasedCodeDigestTest {

    static final List<String> SERVICES = List.of("iron-rsl", "iron-kv", "raft-service");
    private static final String ARCHIVE = "released-servers-with-digests.zip";

    @TempDir private Path folder;

    /// Every superseded digest has a row here and an entry in `compatible-code.properties`.
    @ParameterizedTest
    @CsvSource({
        "iron-rsl, e7d63a37603bcf96",
        "iron-kv, c385d1dfd6adf2c5",
        "raft-service, 1447248e3a23c9d8",
        "iron-rsl, d0a7c612e958c472",
        "iron-kv, 8522bdc9b2fdfe47",
        "raft-service, 12231cebd0ee7d5e",
        "iron-rsl, e4b07c3f4a4b7b6c",
        "iron-rsl, d06f35207c4272c4",
        "iron-kv, 40cecb67814a95d1",
        "iron-kv, 3fd6b9a70d910727",
        "raft-service, b893e7118f843a5b"
    })
    void builtInServiceIsDeclaredCompatibleWithItsReleasedCode(
            String service, String releasedDigest) {
        var code = GeneratedSamples.code(service);
        assertEquals(
                code.codeDigest(),
                code.compatibleCodeDigests().get(releasedDigest),
                ("The code of %s has changed. If it behaves as before, put %s first in"
                     + " compatible-code.properties, and keep the old value if it was released.")
                        .formatted(service, code.codeDigest()));
    }

    /// Rewording changes the digest of any sample that can run as a server.
    @ParameterizedTest
    @CsvSource({
        "abd-register, e3afffc0ae1b6816",
        "alternating-bit, 834f5a5298eac4b6",
        "lamport-mutex, 705a5c240b3b4f61",
        "leader-lease, f42ece218266475f",
        "leader-vote, 64a2f01a822684f4",
        "lock, a26c261cb5e581cf",
        "lock-ring, 2dff4f58be22fff4",
        "lock-server, cf6a5dcef3d2ccf2",
        "multi-paxos, 6dc37a632f4581c0",
        "paxos, 94060041ff48cba8",
        "paxos-proof, 4fa3890ff87ffe6b",
        "paxos-votes, f2ce994f56144e24",
        "raft, 07ccb3960f9447ef",
        "raft-election, d132f5511fdf175c",
        "register-paxos, dc402c3abd451e7f",
        "ring-election, 61b4563c6ce6554d",
        "single-copy-register, 660eaea94ec2e199",
        "two-phase-commit, a60a6e3c889f0f91",
        "viewstamped-replication, 90d1f80f36b0784c",
        "viewstamped-replication, 39436bc7ca7a2c45",
        "viewstamped-replication, b44e57b68b95762b",
        "viewstamped-replication:service, 29c8b31bfd2dc03b",
        "viewstamped-replication:service, 2a5e3883a19db470"
    })
    void rewordedSampleIsDeclaredCompatibleWithItsEarlierCode(String sample, String earlierDigest) {
        var code = GeneratedSamples.code(sample);
        assertEquals(
                code.codeDigest(),
                code.compatibleCodeDigests().get(earlierDigest),
                "If " + sample + " behaves as before, update compatible-code.properties.");
    }

    @ParameterizedTest
    @CsvSource({
        "abd-register, 35ddacc7c1c4514b",
        "alternating-bit, d798b3d5c653fbde",
        "iron-kv, 16c5d8861f0ff6a9",
        "iron-rsl, 6eb8dc33861f1d56",
        "kv-core, af505bbc66003edd",
        "lamport-mutex, 0f746169282a0e13",
        "leader-lease, 1215685ddfa75983",
        "leader-vote, beca2d2ef72847af",
        "lock, bf182abb85696a21",
        "lock-ring, 5ed1fddb68641549",
        "lock-server, 06f831c62ee29e43",
        "log-shipping, eefa459e5ec99e7d",
        "multi-paxos, b6d8bd7ec47ea745",
        "paxos, 7155540facd0d1fa",
        "paxos-proof, aaeca29b022d1564",
        "paxos-votes, 1aee660641f82b65",
        "pbft, 5c95baf09df9f566",
        "raft, af5028988b2e82ce",
        "raft-election, aee622e080f73f6b",
        "raft-membership, c3feaa5ec5c4d463",
        "raft-pre-vote, 4f41d32828cd47bc",
        "raft-service, 00fb4ab3ef439a6b",
        "register-paxos, 6456e6629010921e",
        "ring-election, dcd276b3c953df79",
        "single-copy-register, 411e4e1e993e8d48",
        "two-phase-commit, baf55762326d6bf4",
        "view-change, 4ce6c42063e14d0b",
        "viewstamped-replication, 123223828384333f",
        "vr-state-transfer, 2cc0e34ca1ba9539",
        "zyzzyva, 648877a37fe402ca"
    })
    void sampleKeepsOrNamesTheDigestOfTheLatestRelease(String sample, String releasedDigest) {
        var code = GeneratedSamples.code(sample);
        assertEquals(
                code.codeDigest(),
                code.compatibleCodeDigests().getOrDefault(releasedDigest, releasedDigest),
                "If " + sample + " behaves as before, update compatible-code.properties.");
    }

    @ParameterizedTest
    @FieldSource("SERVICES")
    void releasedJournalsAreReplayed(String service) throws Exception {
        ServerRecoveryTest.extractArchive(ARCHIVE, folder);
        assertStoredResponses(service, folder.resolve(service + "/cluster.conf"), "expected.tsv");
    }

    @ParameterizedTest
    @FieldSource("SERVICES")
    void releasedBackupIsRestored(String service) throws Exception {
        ServerRecoveryTest.extractArchive(ARCHIVE, folder);
        var serviceFolder = folder.resolve(service);
        Files.move(serviceFolder.resolve("data"), serviceFolder.resolve("lost-data"));
        var configFile = serviceFolder.resolve("cluster.conf");
        var backupFile = serviceFolder.resolve("cluster.backup");
        assertTrue(
                ClusterCommands.run(
                        GeneratedSamples.code(service),
                        List.of(
                                "restore",
                                backupFile.toString(),
                                "--config",
                                configFile.toString()),
                        new PrintStream(OutputStream.nullOutputStream())));
        assertStoredResponses(service, configFile, "backup-expected.tsv");
    }

    /// The digests of users' machines, packages and variants stay only if these do.
    @ParameterizedTest
    @CsvSource({"iron-kv, 16c5d8861f0ff6a9", "iron-rsl, 6eb8dc33861f1d56"})
    void refactoredServiceKeepsItsReleasedDigest(String service, String releasedDigest) {
        assertEquals(
                releasedDigest,
                GeneratedSamples.code(service).codeDigest(),
                "See docs/internals/stored-formats.md.");
    }

    @Test
    void editedCopyOfASampleDoesNotInheritItsCompatibility() throws IOException {
        var source =
                Loader.sources("lock").files().stream()
                        .map(file ->
                                new SourceFile(
                                        file.name(),
                                        file.text().replace("self.epoch + 1", "self.epoch + 2")))
                        .toList();
        var code =
                GeneratedServers.compile(Generator.generate(Loader.compile(source)), folder).code();
        assertFalse(code.compatibleCodeDigests().containsValue(code.codeDigest()));
    }

    /// Release cee13771 wrote this archive while it was stalled as in `catch-up-stalls.scenario`,
    /// after two increments. In the journal of replica 2, a timeout that now expires does not.
    @Test
    void stalledIronRslClusterReplaysItsJournalAndRecovers() throws Exception {
        ServerRecoveryTest.extractArchive("stalled-iron-rsl.zip", folder);
        var code = GeneratedSamples.code("iron-rsl");
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.run(10_000); // Advances the clock beyond the journals' time.
            cluster.startWithout(1, code, code.parameters());
            cluster.run(3000);
            assertEquals("4", cluster.ask("increment"));
        }
    }

    /// Checks the responses after the upgrade, and again after a crash of the new code.
    private static void assertStoredResponses(String service, Path configFile, String tableName)
            throws Exception {
        var code = GeneratedSamples.code(service);
        var config = ClusterConfiguration.read(configFile, code);
        try (var cluster =
                new SteppedCluster(config.data().orElseThrow(), code, config.servers().size())) {
            for (int start = 0; start < 2; start++) {
                cluster.start(code, config.parameters());
                for (var line : Files.readAllLines(configFile.resolveSibling(tableName))) {
                    var columns = line.split("\t", 2);
                    assertEquals(columns[1], cluster.ask(columns[0]));
                }
                assertFalse(cluster.reports().contains("is rejected"), cluster.reports());
                var identity =
                        config.data()
                                .orElseThrow()
                                .resolve(config.servers().getFirst() + "/identity");
                assertTrue(Files.readString(identity).contains("schema messages = "));
                cluster.kill();
            }
        }
    }
}
