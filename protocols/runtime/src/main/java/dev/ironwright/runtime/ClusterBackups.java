package dev.ironwright.runtime;

import dev.ironwright.runtime.disk.DirectoryInstaller;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.FolderDisk;
import dev.ironwright.runtime.internal.host.ClockGuard;
import dev.ironwright.runtime.internal.host.CodeDigest;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostSnapshot;
import dev.ironwright.runtime.internal.host.MachineMonitor;
import dev.ironwright.runtime.internal.host.Rebuilding;
import dev.ironwright.runtime.internal.host.Restoration;
import dev.ironwright.runtime.internal.host.UpgradeBaseline;
import dev.ironwright.runtime.internal.host.UpgradeCheck;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.schema.IdentityKeys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/// Backs up a cluster, and creates data directories from a backup or from the other servers.
record ClusterBackups(HostCode hostCode, ClusterConfiguration configuration) {

    private static final String RESTORE_THEN_UPGRADE =
            "Restore the backup with the code that wrote it, and then upgrade.";

    private static final String AFTER_MAJORITY_LOSS =
            "If a majority has lost its data, run \"backup FILE --from SERVER\" for a server that"
                    + " still has data, and then \"restore FILE\"; see \"Losing a majority\" in the"
                    + " manual.";

    /// Writes a backup, in which unreachable servers are rebuilt from the others.
    ///
    /// @param source the replica from which all other replicas are rebuilt, even without a majority
    void backup(AdminClient adminClient, Path file, Optional<HostName> source)
            throws IOException, InterruptedException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IllegalArgumentException(file + " already exists. Choose another name.");
        }
        var absentServers = adminClient.errorsByUnreachableServer.keySet();
        for (var server : absentServers) {
            var obstacle = Rebuilding.obstacle(hostSetup(server));
            if (obstacle.isPresent()) {
                throw new IOException(
                        "the backup would be incomplete: %s cannot be rebuilt from the others, because %s. Start these servers: %s"
                                .formatted(
                                        server,
                                        obstacle.get(),
                                        String.join(
                                                "; ",
                                                adminClient.errorsByUnreachableServer.values())));
            }
        }
        if (adminClient.statusByServer.isEmpty()) {
            throw new IOException(
                    "no server is reachable (%s). Start a majority of the members."
                            .formatted(
                                    String.join(
                                            "; ", adminClient.errorsByUnreachableServer.values())));
        }
        var rebuiltServers = new LinkedHashSet<>(absentServers);
        source.ifPresent(it -> rebuiltServers.addAll(otherReplicas(it, adminClient)));
        var images =
                withRebuiltImages(
                        adminClient.captureServerImages(Map.of()),
                        newIncarnations(rebuiltServers),
                        source);
        // Restores of different backups differ even if they use the same token.
        assignIncarnations(images, List.copyOf(newIncarnations(configuration.servers()).values()));
        try {
            BackupFile.write(file, images);
        } catch (IOException e) {
            throw new IOException(
                    "cannot write %s: %s. Check the path, its permissions and the free space, then run the command again."
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    private List<HostName> otherReplicas(HostName source, AdminClient adminClient) {
        var obstacle = Rebuilding.obstacle(hostSetup(source));
        if (obstacle.isPresent()) {
            throw new IllegalArgumentException(
                    "no replica can be rebuilt from %s, because %s."
                            .formatted(source, obstacle.get()));
        }
        var status = adminClient.statusByServer.get(source);
        if (status == null) {
            throw new IllegalArgumentException(source + " is unreachable. Start it first.");
        }
        if (ClusterStatus.isSet(status, "waitsForCluster")) {
            throw new IllegalArgumentException(source + " has no data. Name a server that has.");
        }
        return configuration.servers().stream()
                .filter(it -> it.role().equals(source.role()) && !it.equals(source))
                .toList();
    }

    /// Lets one replica stand for all, provided that no reachable one has applied more. It also
    /// stands for the unreachable ones, so that the model finds a quorum. That is safe only in a
    /// backup, whose restored cluster rejects the original servers.
    private static void substituteViews(
            Map<HostName, ReplicaView> views, HostName source, Collection<HostName> rebuiltServers)
            throws IOException {
        var sourceView = Objects.requireNonNull(views.get(source));
        long sourceIndex = sourceView.appliedIndex().orElse(0);
        if (views.values().stream().anyMatch(it -> it.appliedIndex().orElse(0) > sourceIndex)) {
            throw new IOException(
                    "nothing was written, because %s lags. Stop the clients, wait until status shows no lag for it, and run the command again."
                            .formatted(source));
        }
        rebuiltServers.forEach(server -> views.put(server, sourceView));
    }

    private static void assignIncarnations(List<ServerImage> images, List<Long> incarnations)
            throws IOException {
        for (int i = 0; i < images.size(); i++) {
            images.set(i, images.get(i).withIncarnations(i, incarnations));
        }
    }

    /// Creates directories whose cluster identity depends on the backup and the token, so that
    /// they cannot mix with the original servers or with those of another restore.
    ///
    /// @param wait how long the servers wait for earlier leases; empty to derive it from the model
    void restore(Path file, List<HostName> servers, String restoreToken, Optional<Duration> wait)
            throws IOException {
        requireEmptyDirectories(servers);
        var images = new ArrayList<>(BackupFile.read(file));
        images.replaceAll(image -> image.withProperty("cluster", configuration.name()));
        if (images.size() != configuration.servers().size()
                && images.getFirst().property("protocol").equals(hostCode.protocol())) {
            images = new ArrayList<>(new Resizing(hostCode, configuration).resize(images));
        }
        checkCompatible(configuration.servers().getFirst(), images.getFirst());
        requireAllCanStart(images);
        markRestored(images, servers.size() == images.size(), wait);
        assignIncarnations(
                images,
                images.stream()
                        .map(image ->
                                (image.incarnation() + " " + restoreToken)
                                        .getBytes(StandardCharsets.UTF_8))
                        .map(seedBytes ->
                                UUID.nameUUIDFromBytes(seedBytes).getLeastSignificantBits())
                        .toList());
        try (var installer = new DirectoryInstaller()) {
            installer.prepare(dataDirectories(servers), FolderDisk::open);
            installImages(installer, images, servers);
        }
    }

    /// Recovers every server in memory, and compares them as their handshakes will. That includes
    /// the servers of other machines, so that a restore fails on all machines or on none.
    private void requireAllCanStart(List<ServerImage> images) throws IOException {
        var baselines = new LinkedHashMap<HostName, UpgradeBaseline>();
        for (var server : configuration.servers()) {
            var baseline = tryStart(server, images.get(baselines.size()));
            for (var other : baselines.entrySet()) {
                if (!UpgradeCheck.areCompatible(
                        baseline, other.getValue(), server.role().equals(other.getKey().role()))) {
                    throw new IOException(
                            "nothing was written, because %s and %s had executed different requests when the backup was taken, and changed code would reject one of them. %s"
                                    .formatted(other.getKey(), server, RESTORE_THEN_UPGRADE));
                }
            }
            baselines.put(server, baseline);
        }
    }

    private UpgradeBaseline tryStart(HostName server, ServerImage image) throws IOException {
        var setup = hostSetup(server);
        var host = new DurableHost(setup);
        var replay = host.journalReplayer();
        try {
            replay.begin(image.properties(), setup.identityInCluster(configuration.name()), false);
            replay.snapshot(image.encodedSnapshot());
            var _ = replay.finish();
        } catch (IOException e) {
            var remedy =
                    replay.isOwnCode(image.properties())
                            ? "Use another backup."
                            : RESTORE_THEN_UPGRADE;
            throw new IOException(
                    "nothing was written, because %s could not start from this backup. %s (Cause: %s)"
                            .formatted(server, remedy, e.getMessage()),
                    e);
        }
        return host.upgradeBaseline;
    }

    /// Raises the terms, and makes the servers wait for the leases granted since the backup.
    private void markRestored(
            List<ServerImage> images, boolean restoresAll, Optional<Duration> wait)
            throws IOException {
        long waitMillis =
                wait.map(Duration::toMillis)
                        .or(() ->
                                ClockGuard.leaseMillis(
                                        hostSetup(configuration.servers().getFirst())))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the restored servers must wait until earlier leases have"
                                            + " expired, but the model does not limit their length."
                                            + " Name the longest lease, as in --wait 30s."));
        var snapshots = new ArrayList<HostSnapshot>();
        for (var image : images) {
            snapshots.add(HostSnapshot.parse(image.encodedSnapshot(), images.size()));
        }
        var restoration =
                snapshots.stream()
                        .map(it -> it.trailer().restoration())
                        .max(Comparator.comparingLong(Restoration::termBase))
                        .orElseThrow()
                        .restoredAt(System.currentTimeMillis(), restoresAll, waitMillis);
        for (int i = 0; i < images.size(); i++) {
            var image = images.get(i);
            var snapshot = snapshots.removeFirst().withRestoration(restoration).encode();
            images.set(i, new ServerImage(image.incarnation(), image.properties(), snapshot));
        }
    }

    /// The origin of a replacement's state.
    ///
    /// @param source the most advanced survivor, if the replacements have applied as much
    /// @param states the comparison of the survivors
    record Replaced(Optional<HostName> source, StateComparison states) {}

    Replaced replaceLostServers(AdminClient adminClient, List<HostName> lostServers)
            throws IOException, InterruptedException {
        for (var server : lostServers) {
            if (Rebuilding.obstacle(hostSetup(server)).isPresent()) {
                throw new IllegalArgumentException(Rebuilding.remedy(hostSetup(server), server));
            }
            if (adminClient.statusByServer.containsKey(server)) {
                throw new IllegalArgumentException(
                        server
                                + " is running. If status shows that it is the faulty member, stop"
                                + " it first.");
            }
        }
        requireEmptyDirectories(lostServers);
        for (var unreachableEntry : adminClient.errorsByUnreachableServer.entrySet()) {
            if (!lostServers.contains(unreachableEntry.getKey())) {
                throw new IOException(
                        unreachableEntry.getValue()
                                + ". A replacement needs all other servers. Start that one, or"
                                + " replace it in the same command. "
                                + AFTER_MAJORITY_LOSS);
            }
        }
        var states = StateComparison.of(adminClient);
        requireAgreement(states);
        var incarnations = newIncarnations(lostServers);
        // Fencing cannot be undone, so find out first whether the servers can be rebuilt and
        // their directories written.
        var _ =
                withRebuiltImages(
                        adminClient.captureServerImages(Map.of()), incarnations, Optional.empty());
        try (var installer = new DirectoryInstaller()) {
            installer.prepare(dataDirectories(lostServers), FolderDisk::open);
            var survivors = adminClient.captureServerImages(incarnations);
            var images = withRebuiltImages(survivors, incarnations, Optional.empty());
            var source = sourceOf(images, lostServers);
            installImages(installer, images, lostServers);
            return new Replaced(source, states);
        }
    }

    /// Any survivor may become the source, and a copy of a wrong state could outvote the right one.
    private static void requireAgreement(StateComparison states) throws IOException {
        if (!states.differing().isEmpty()) {
            throw new IOException(
                    "nothing was written, because the states of the other servers differ at log entry %s: %s. Stop each server that is wrong, and name it in the same command; see \"Replicas that differ\" in the manual."
                            .formatted(states.index(), states.digests()));
        }
        if (!states.failure().isEmpty()) {
            throw new IOException(
                    "nothing was written, because the states of the other servers cannot be"
                            + " compared: "
                            + states.failure());
        }
    }

    /// Returns empty if the model has no applied index, or if it rebuilds a server with less.
    private Optional<HostName> sourceOf(List<ServerImage> images, List<HostName> lostServers)
            throws IOException {
        var indexes = new LinkedHashMap<HostName, Long>();
        for (int i = 0; i < images.size(); i++) {
            var server = configuration.servers().get(i);
            restoreHost(server, images.get(i))
                    .host
                    .replicaView()
                    .ifPresent(view ->
                            view.appliedIndex().ifPresent(index -> indexes.put(server, index)));
        }
        return indexes.entrySet().stream()
                .filter(it -> !lostServers.contains(it.getKey()))
                .max(Map.Entry.comparingByValue())
                .filter(source ->
                        lostServers.stream()
                                .allMatch(lost -> source.getValue().equals(indexes.get(lost))))
                .map(Map.Entry::getKey);
    }

    /// Returns a backup image for every server, in configuration order. The images of lost
    /// servers are rebuilt from those of the surviving servers.
    private List<ServerImage> withRebuiltImages(
            Map<HostName, ServerImage> capturedImages,
            Map<HostName, Long> lostServerIncarnations,
            Optional<HostName> source)
            throws IOException {
        if (lostServerIncarnations.isEmpty()) {
            return new ArrayList<>(capturedImages.values());
        }
        if (capturedImages.isEmpty()) {
            throw tooFewSurvivorsError();
        }
        var survivorViews = new LinkedHashMap<HostName, ReplicaView>();
        var incarnations = new HashMap<>(lostServerIncarnations);
        var images = new HashMap<HostName, ServerImage>();
        var survivors = new ArrayList<ServerImage.Origin>();
        for (var imageEntry : capturedImages.entrySet()) {
            var image = imageEntry.getValue();
            var host = restoreHost(imageEntry.getKey(), image);
            lostServerIncarnations.forEach((lostServer, incarnation) ->
                    host.fencePeer(Objects.requireNonNull(host.peer(lostServer)), incarnation));
            host.host
                    .replicaView()
                    .ifPresent(replicaView -> survivorViews.put(imageEntry.getKey(), replicaView));
            incarnations.put(imageEntry.getKey(), image.incarnation());
            images.put(
                    imageEntry.getKey(),
                    new ServerImage(
                            image.incarnation(),
                            image.properties(),
                            LargeStack.call(host.captureSnapshot()::get)));
            survivors.add(ServerImage.Origin.of(host));
        }
        if (source.isPresent()) {
            substituteViews(survivorViews, source.get(), lostServerIncarnations.keySet());
        }
        var allServers = configuration.servers();
        // The survivors have accepted each other, so their baselines differ only by forced starts.
        var newestBaselineImage =
                Collections.max(
                        capturedImages.values(),
                        Comparator.comparing(
                                image -> UpgradeBaseline.in(image.properties()),
                                UpgradeBaseline.PREFERENCE));
        for (var server : lostServerIncarnations.keySet()) {
            var properties = hostSetup(server).identityInCluster(configuration.name());
            UpgradeBaseline.in(newestBaselineImage.properties()).addTo(properties);
            var snapshot = rebuildSnapshot(server, survivorViews, survivors, source);
            var image = new ServerImage(0, properties, snapshot);
            images.put(
                    server,
                    image.withIncarnations(
                            allServers.indexOf(server),
                            allServers.stream().map(incarnations::get).toList()));
        }
        return new ArrayList<>(allServers.stream().map(images::get).toList());
    }

    private byte[] rebuildSnapshot(
            HostName server,
            Map<HostName, ReplicaView> survivorViews,
            List<ServerImage.Origin> survivors,
            Optional<HostName> source)
            throws IOException {
        var setup = hostSetup(server);
        var state =
                LargeStack.call(() ->
                                setup.start().replicaView().orElseThrow().rebuild(survivorViews))
                        .orElseThrow(() ->
                                source.map(ClusterBackups::unusableSourceError)
                                        .orElseGet(ClusterBackups::tooFewSurvivorsError));
        return ServerImage.snapshotOfNewServer(setup, state, survivors);
    }

    private static IOException tooFewSurvivorsError() {
        return new IOException(
                "nothing was written, because the reachable servers may lack acknowledged writes."
                        + " Start a majority of the members; status lists those that are down. "
                        + AFTER_MAJORITY_LOSS);
    }

    private static IOException unusableSourceError(HostName source) {
        return new IOException(
                "nothing was written, because the model cannot rebuild a replica from the state of %s, which may lag. Name another server, or restore an earlier backup."
                        .formatted(source));
    }

    private DurableHost restoreHost(HostName server, ServerImage image) throws IOException {
        var otherCode =
                new IllegalArgumentException(
                        server
                                + " runs other code than this command. Use the servers' jar, or the"
                                + " same model and --app.");
        var setup = hostSetup(server);
        boolean isSameJar = image.property(IdentityKeys.CODE_DIGEST).equals(hostCode.codeDigest());
        if (!isSameJar && !CodeDigest.hasSameModel(image.properties(), hostCode)) {
            throw otherCode;
        }
        checkCompatible(server, image);
        var host = new DurableHost(setup);
        try {
            host.journalReplayer().snapshot(image.encodedSnapshot());
        } catch (IOException e) {
            if (isSameJar) {
                throw e;
            }
            otherCode.initCause(e);
            throw otherCode;
        }
        // After an upgrade entry, jars with different previous machines run the same one.
        if (!isSameJar && !MachineMonitor.isUpgraded(host.host)) {
            throw otherCode;
        }
        return host;
    }

    private void checkCompatible(HostName server, ServerImage image) throws IOException {
        var expectedProperties = hostSetup(server).identityInCluster(configuration.name());
        for (var propertyName : List.of("protocol", "servers", "format")) {
            if (!image.property(propertyName).equals(expectedProperties.get(propertyName))) {
                throw new IllegalArgumentException(
                        "the data has %s %s, not %s. Use a matching configuration."
                                .formatted(
                                        propertyName,
                                        image.property(propertyName),
                                        expectedProperties.get(propertyName)));
            }
        }
        new UpgradeCheck(hostSetup(server), image.properties(), expectedProperties, false)
                .rejectUnsafeChanges();
    }

    private void requireEmptyDirectories(List<HostName> servers) throws IOException {
        if (dataDirectories(servers).stream().anyMatch(DirectoryInstaller::isIncomplete)) {
            return; // The installer distinguishes data from the files of the failed attempt.
        }
        for (var server : servers) {
            if (DiskJournal.exists(dataDirectory(server))) {
                throw new IllegalArgumentException(
                        dataDirectory(server) + " contains data. Move it aside first.");
            }
        }
    }

    private void installImages(
            DirectoryInstaller installer, List<ServerImage> images, List<HostName> servers)
            throws IOException {
        var contents = new ArrayList<DirectoryInstaller.Contents>();
        for (var server : servers) {
            var image = images.get(configuration.servers().indexOf(server));
            contents.add(
                    new DirectoryInstaller.Contents(
                            image.incarnation(), image.properties(), image.encodedSnapshot()));
        }
        try {
            installer.install(contents);
        } catch (IOException e) {
            throw new IOException(
                    "cannot write the data directories in %s: %s. Check the disk, then run the command again."
                            .formatted(configuration.data().orElseThrow(), e.getMessage()),
                    e);
        }
    }

    List<Path> dataDirectories(List<HostName> servers) {
        return servers.stream().map(this::dataDirectory).toList();
    }

    private Path dataDirectory(HostName server) {
        return configuration
                .data()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the configuration has data = none. Name a data directory"
                                        + " instead."))
                .resolve(server.toString());
    }

    private HostSetup hostSetup(HostName server) {
        return new HostSetup(hostCode, server, configuration.servers(), configuration.parameters());
    }

    private static Map<HostName, Long> newIncarnations(Collection<HostName> servers) {
        var random = new SecureRandom();
        var incarnations = new LinkedHashMap<HostName, Long>();
        servers.forEach(server -> incarnations.put(server, random.nextLong() | 1));
        return incarnations;
    }
}
