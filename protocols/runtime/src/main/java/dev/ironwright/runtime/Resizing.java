package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostSnapshot;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.MachineBinding;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/// Turns a backup into that of a new cluster with another number of servers. Packets in flight are
/// dropped, because the old servers never run again.
record Resizing(HostCode code, ClusterConfiguration configuration) {

    /// Returns an image for each server of the configuration.
    ///
    /// @throws IllegalArgumentException if the model cannot be resized
    /// @throws IOException if the result might lack an acknowledged write
    List<ServerImage> resize(List<ServerImage> images) throws IOException {
        var oldServers = serversOf(images);
        var views = new LinkedHashMap<HostName, ReplicaView>();
        var origins = new ArrayList<ServerImage.Origin>();
        for (var server : oldServers) {
            var image = images.get(views.size());
            var host =
                    recover(
                            new HostSetup(code, server, oldServers, configuration.parameters()),
                            image);
            var view = host.host.replicaView().orElseThrow();
            requireNoLostReply(
                    server, view, HostSnapshot.parse(image.encodedSnapshot(), images.size()));
            views.put(server, view);
            origins.add(ServerImage.Origin.of(host));
        }
        var resized = new ArrayList<ServerImage>();
        for (var server : configuration.servers()) {
            var setup =
                    new HostSetup(
                            code, server, configuration.servers(), configuration.parameters());
            var state =
                    LargeStack.call(() ->
                                    setup.start()
                                            .replicaView()
                                            .orElseThrow()
                                            .resize(views)
                                            .map(it -> it.get()))
                            .orElseThrow(() ->
                                    new IOException(
                                            "nothing was written, because the model's method resize"
                                                + " has rejected the states in this backup. Take"
                                                + " another one."));
            // Restores on separate machines must derive the same identity from the backup.
            var seed =
                    ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(images.getFirst().incarnation())
                            .putLong(resized.size());
            resized.add(
                    new ServerImage(
                            UUID.nameUUIDFromBytes(seed.array()).getLeastSignificantBits(),
                            setup.identityInCluster(configuration.name()),
                            ServerImage.snapshotOfNewServer(setup, state, origins)));
        }
        return resized;
    }

    /// Returns the servers of the backup, provided that they can be resized.
    private List<HostName> serversOf(List<ServerImage> images) {
        var first = configuration.servers().getFirst();
        var stored = images.getFirst().property("servers");
        var servers =
                IntStream.range(0, images.size())
                        .mapToObj(i -> new HostName(first.role(), i))
                        .toList();
        boolean hasOneRole =
                code.serverRoles().size() == 1
                        && stored.equals(
                                String.join(
                                        " ", servers.stream().map(HostName::toString).toList()));
        var view =
                code.start(first, configuration.servers(), configuration.parameters())
                        .replicaView();
        if (!hasOneRole || view.filter(ReplicaView::canResize).isEmpty()) {
            throw new IllegalArgumentException(
                    "the data has servers %s, not %s. Use a matching configuration. Another number of servers needs a model with one role of servers, whose @Replicated class has the method resize."
                            .formatted(
                                    stored,
                                    String.join(
                                            " ",
                                            configuration.servers().stream()
                                                    .map(HostName::toString)
                                                    .toList())));
        }
        return servers;
    }

    /// Converts the data of other code. All new servers get one state, so the old ones may differ.
    private DurableHost recover(HostSetup setup, ServerImage image) throws IOException {
        var host = new DurableHost(setup);
        var replay = host.journalReplayer();
        try {
            replay.begin(image.properties(), setup.identityInCluster(configuration.name()), false);
            replay.snapshot(image.encodedSnapshot());
        } catch (IOException e) {
            throw new IOException(
                    "nothing was written, because this code cannot read the backup. (Cause: %s)"
                            .formatted(e.getMessage()),
                    e);
        }
        return host;
    }

    /// A server that was down at the backup may have been the only one to execute and acknowledge a
    /// request. Its rebuilt image, which has sent no message, then has that request only as a vote.
    private static void requireNoLostReply(HostName server, ReplicaView view, HostSnapshot snapshot)
            throws IOException {
        boolean isRebuilt = snapshot.peerStates().size() > 1 && snapshot.sentMessageCount() == 0;
        boolean hasExecutedAllVotes =
                view.executedRequests(_ -> false).isPresent()
                        && view.votedRequests().stream().allMatch(MachineBinding.NO_OP::equals);
        if (isRebuilt && !hasExecutedAllVotes) {
            throw new IOException(
                    "nothing was written, because %s was rebuilt in this backup, so the applied states may lack an acknowledged write. Resize from a backup that was taken while all servers ran. If you have none, restore this one with the same number of servers, send a request, and take another."
                            .formatted(server));
        }
    }
}
