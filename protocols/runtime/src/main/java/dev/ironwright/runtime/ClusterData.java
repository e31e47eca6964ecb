package dev.ironwright.runtime;

import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostState;
import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.host.Upgrade;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Backs up a cluster, and creates data directories from a backup or from the other servers.
record ClusterData(HostCode code, ClusterConfiguration configuration) {

    /// Writes a backup, in which unreachable servers are rebuilt from the others.
    void backup(AdminClient admin, Path file) throws IOException, InterruptedException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IllegalArgumentException(file + " already exists. Choose another name.");
        }
        var absentServers = admin.unreachable.keySet();
        if (admin.statuses.isEmpty() || !absentServers.stream().allMatch(this::isReplicated)) {
            throw new IOException(
                    "the backup would be incomplete. Start these servers: "
                            + String.join("; ", admin.unreachable.values()));
        }
        var images = withRebuiltImages(admin.capture(Map.of()), newIncarnations(absentServers));
        // Restores of different backups differ even if they use the same token.
        assignIncarnations(images, List.copyOf(newIncarnations(configuration.servers()).values()));
        BackupFile.write(file, images);
    }

    private static void assignIncarnations(List<ServerImage> images, List<Long> incarnations)
            throws IOException {
        for (int i = 0; i < images.size(); i++) {
            images.set(i, images.get(i).withIncarnations(i, incarnations));
        }
    }

    /// Creates directories whose cluster identity depends on the backup and the token, so that
    /// they cannot mix with the original servers or with those of another restore.
    void restore(Path file, List<HostName> servers, String token) throws IOException {
        checkEmpty(servers);
        var images = new ArrayList<>(BackupFile.read(file));
        images.replaceAll(image -> image.with("cluster", configuration.name()));
        checkCompatible(configuration.servers().getFirst(), images.getFirst());
        assignIncarnations(
                images,
                images.stream()
                        .map(image ->
                                (image.incarnation() + " " + token)
                                        .getBytes(StandardCharsets.UTF_8))
                        .map(name -> UUID.nameUUIDFromBytes(name).getLeastSignificantBits())
                        .toList());
        install(images, servers);
    }

    void replace(AdminClient admin, List<HostName> lostServers)
            throws IOException, InterruptedException {
        for (var server : lostServers) {
            if (!isReplicated(server)) {
                throw new IllegalArgumentException(
                        code.protocol()
                                + " is not replicated, so a server cannot be rebuilt. Restore all"
                                + " servers from a backup.");
            }
            if (admin.statuses.containsKey(server)) {
                throw new IllegalArgumentException(server + " is running. Stop it first.");
            }
        }
        checkEmpty(lostServers);
        for (var entry : admin.unreachable.entrySet()) {
            if (!lostServers.contains(entry.getKey())) {
                throw new IOException(
                        entry.getValue()
                                + ". A replacement needs all other servers. Start that one, or"
                                + " replace it in the same command.");
            }
        }
        var incarnations = newIncarnations(lostServers);
        // Fencing cannot be undone, so find out first whether the servers can be rebuilt.
        var _ = withRebuiltImages(admin.capture(Map.of()), incarnations);
        install(withRebuiltImages(admin.capture(incarnations), incarnations), lostServers);
    }

    /// Returns whether a lost server can be rebuilt from the other servers. That is impossible
    /// with exactly-once client sessions, because each session is stored on only one server.
    private boolean isReplicated(HostName server) {
        return code.toleratesDuplicates() && setup(server).start().replicaView().isPresent();
    }

    /// Returns a backup image for every server, in configuration order. The images of lost
    /// servers are rebuilt from those of the surviving servers.
    private List<ServerImage> withRebuiltImages(
            Map<HostName, ServerImage> capturedImages, Map<HostName, Long> lostServers)
            throws IOException {
        if (lostServers.isEmpty()) {
            return new ArrayList<>(capturedImages.values());
        }
        if (capturedImages.isEmpty()) {
            throw tooFewSurvivors();
        }
        var survivors = new LinkedHashMap<HostName, ReplicaView>();
        var incarnations = new HashMap<>(lostServers);
        var images = new HashMap<HostName, ServerImage>();
        long time = 0;
        for (var entry : capturedImages.entrySet()) {
            var image = entry.getValue();
            var host = decode(entry.getKey(), image);
            lostServers.forEach((name, incarnation) ->
                    host.fence(Objects.requireNonNull(host.peer(name)), incarnation));
            host.host.replicaView().ifPresent(view -> survivors.put(entry.getKey(), view));
            incarnations.put(entry.getKey(), image.incarnation());
            images.put(
                    entry.getKey(),
                    new ServerImage(
                            image.incarnation(),
                            image.properties(),
                            Snapshots.withLargeStack(host.state()::get)));
            time = Math.max(time, host.time);
        }
        var allServers = configuration.servers();
        var donorImage =
                capturedImages.values().stream()
                        .max(Comparator.comparing(image -> image.property(Upgrade.BASELINE)))
                        .orElseThrow();
        for (var server : lostServers.keySet()) {
            var properties = setup(server).identity(configuration.name());
            properties.put(Upgrade.BASELINE, donorImage.property(Upgrade.BASELINE));
            var image = new ServerImage(0, properties, rebuild(server, survivors, time));
            images.put(
                    server,
                    image.withIncarnations(
                            allServers.indexOf(server),
                            allServers.stream().map(incarnations::get).toList()));
        }
        return new ArrayList<>(allServers.stream().map(images::get).toList());
    }

    private byte[] rebuild(HostName server, Map<HostName, ReplicaView> survivors, long time)
            throws IOException {
        var setup = setup(server);
        var state =
                Snapshots.withLargeStack(
                                () -> setup.start().replicaView().orElseThrow().rebuild(survivors))
                        .orElseThrow(ClusterData::tooFewSurvivors);
        var links =
                Collections.nCopies(
                        setup.hosts().size(), new HostState.Link(0, 0, 0, 1, List.of()));
        return Snapshots.verified(
                new HostState(time, 0, setup.restore(state).state(), List.of(), links)::write,
                setup);
    }

    private static IOException tooFewSurvivors() {
        return new IOException(
                "the reachable servers may lack acknowledged writes. Start a majority of the"
                        + " members, or restore all servers from a backup.");
    }

    private DurableHost decode(HostName server, ServerImage image) throws IOException {
        if (!image.property(Upgrade.CODE).equals(code.codeDigest())) {
            throw new IllegalArgumentException(
                    server
                            + " runs other code than this command. Use the servers' jar, or the"
                            + " same model and --app.");
        }
        checkCompatible(server, image);
        var host = new DurableHost(setup(server));
        host.replay().snapshot(image.snapshot());
        return host;
    }

    private void checkCompatible(HostName server, ServerImage image) throws IOException {
        var expectedProperties = setup(server).identity(configuration.name());
        for (var key : List.of("protocol", "servers", "format")) {
            if (!image.property(key).equals(expectedProperties.get(key))) {
                throw new IllegalArgumentException(
                        "the data has %s %s, not %s. Use a matching configuration."
                                .formatted(key, image.property(key), expectedProperties.get(key)));
            }
        }
        new Upgrade(setup(server), image.properties(), expectedProperties, false).check();
    }

    private void checkEmpty(List<HostName> servers) throws IOException {
        for (var server : servers) {
            if (DiskJournal.exists(directory(server))) {
                throw new IllegalArgumentException(
                        directory(server) + " contains data. Move it aside first.");
            }
        }
    }

    private void install(List<ServerImage> images, List<HostName> servers) throws IOException {
        for (var server : servers) {
            var image = images.get(configuration.servers().indexOf(server));
            DiskJournal.install(
                    directory(server), image.incarnation(), image.properties(), image.snapshot());
        }
    }

    Path directory(HostName server) {
        return configuration
                .data()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the configuration has no data directory. Add data = DIRECTORY."))
                .resolve(server.toString());
    }

    private HostSetup setup(HostName server) {
        return new HostSetup(code, server, configuration.servers(), configuration.parameters());
    }

    private static Map<HostName, Long> newIncarnations(Collection<HostName> servers) {
        var random = new SecureRandom();
        var incarnations = new LinkedHashMap<HostName, Long>();
        servers.forEach(server -> incarnations.put(server, random.nextLong() | 1));
        return incarnations;
    }
}
