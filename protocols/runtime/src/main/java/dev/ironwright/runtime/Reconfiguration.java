package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.ReconfigurationStatus.Machine;
import dev.ironwright.runtime.internal.host.Restoration;
import dev.ironwright.runtime.internal.host.Succession;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.internal.machine.ServiceText;
import dev.ironwright.runtime.internal.net.Successor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// The operator's side of an upgrade and of a move. Each takes effect with one log entry, and keeps
/// no state of its own, so either may be interrupted and repeated.
///
/// @param timeout how long to wait for each step
record Reconfiguration(HostCode code, ClusterConfiguration configuration, Duration timeout) {
    static final String UNSUPPORTED =
            "only a service of the IronRSL library and IronRSL's key-value store can move, and they"
                    + " need rememberedClients above 0. For other servers, see \"Resizing with a"
                    + " backup\" in the manual.";

    static final String NO_MACHINE =
            "only a service of the IronRSL library can be upgraded while it runs, and only with its"
                    + " own jar. For other servers, see \"Upgrading servers\" in the manual.";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /// The result of an upgrade.
    ///
    /// @param lagging the servers that have not confirmed the entry
    record Upgrade(Machine machine, List<HostName> lagging) {}

    /// Replaces a service's machine with the new one of this process, unless that has happened.
    /// The servers may have another build of it, which must not be committed by accident.
    Upgrade upgrade() throws IOException, InterruptedException {
        var versions =
                MachineLoader.versionsOf(code.getClass())
                        .orElseThrow(() -> new IllegalArgumentException(NO_MACHINE))
                        .versions();
        var target = Machine.of(versions.getLast());
        if (versions.size() == 1) {
            throw new IllegalArgumentException(
                    "this jar has only the machine %s. Use the jar whose service calls upgradingFrom."
                            .formatted(target));
        }
        try (var cluster = AdminClient.connect(configuration, timeout)) {
            requireAll(cluster, "an upgrade needs every server");
            var statuses = statusesOf(cluster, NO_MACHINE);
            var latest =
                    Collections.max(
                            statuses.values(),
                            Comparator.comparingLong(ReconfigurationStatus::operatorRequests));
            if (latest.movedTo() != null) {
                throw new IOException(
                        "the service has moved to %s. Use the configuration of those servers."
                                .formatted(latest.movedTo()));
            }
            var current =
                    Optional.ofNullable(latest.machine())
                            .orElseThrow(() -> new IllegalArgumentException(NO_MACHINE));
            if (current.equals(target)) {
                return new Upgrade(
                        current, serversWhere(statuses, it -> !current.equals(it.machine())));
            }
            rehearseUpgrade(cluster, statuses, target);
            var request = MachineVersions.upgradeRequest(current.digest(), target.digest());
            var replies =
                    submit(
                            cluster,
                            latest.operatorRequests() + 1,
                            request.getBytes(UTF_8),
                            statuses.size());
            var reply = replies.values().iterator().next();
            if (!reply.equals(MachineVersions.UPGRADED)) {
                throw new IOException(
                        reply.startsWith(ServiceText.FAILURE_PREFIX)
                                ? "nothing was changed, because the upgrade " + reply
                                : "another operator's request has come first. Run status.");
            }
            return new Upgrade(
                    target,
                    statuses.keySet().stream().filter(it -> !replies.containsKey(it)).toList());
        }
    }

    private static void rehearseUpgrade(
            AdminClient cluster, Map<HostName, ReconfigurationStatus> statuses, Machine target)
            throws IOException, InterruptedException {
        var unready = new ArrayList<String>();
        statuses.forEach((server, status) -> {
            if (!target.equals(status.nextMachine())) {
                unready.add(
                        "%s has %s"
                                .formatted(
                                        server,
                                        Objects.toString(status.nextMachine(), "no next machine")));
            }
        });
        if (!unready.isEmpty()) {
            throw new IOException(
                    "nothing was changed, because this jar upgrades to %s, but %s. Restart those servers with this jar."
                            .formatted(target, String.join(", ", unready)));
        }
        try {
            var _ =
                    cluster.ask(
                            statuses.keySet(),
                            AdminConnection.newRequest(AdminService.OP_REHEARSE_UPGRADE).finish());
        } catch (IOException e) {
            throw new IOException(
                    "nothing was changed, because a trial of the upgrade failed at "
                            + e.getMessage(),
                    e);
        }
    }

    /// Seals this cluster, unless that has happened, and waits until its successor has the state.
    Successor moveTo(Path configFile)
            throws BadConfigurationException, IOException, InterruptedException {
        var file = ClusterConfiguration.read(configFile, code);
        if (!Collections.disjoint(file.hosts().values(), configuration.hosts().values())) {
            throw new IllegalArgumentException(
                    "%s has an address of this cluster. Name the configuration of the new servers, which need addresses of their own."
                            .formatted(configFile));
        }
        // Clients follow with their own certificates, so this tests that they can.
        var target = configuration.at(file.name(), file.hosts());
        try (var cluster = AdminClient.connect(configuration, timeout);
                var heirs = AdminClient.connect(target, timeout)) {
            if (cluster.statusByServer.isEmpty()) {
                requireAll(cluster, "no server is reachable");
            }
            var statuses = statusesOf(cluster, UNSUPPORTED);
            if (sealOf(cluster).isEmpty()) {
                var proposed = rehearseMove(statuses.values(), heirs, target);
                long number =
                        statuses.values().stream()
                                        .mapToLong(ReconfigurationStatus::operatorRequests)
                                        .max()
                                        .orElseThrow()
                                + 1;
                boolean isStore = statuses.values().iterator().next().machine() == null;
                var _ = submit(cluster, number, Succession.sealRequest(proposed, isStore), 1);
            }
            var successor =
                    sealOf(cluster)
                            .orElseThrow(() ->
                                    new IOException(
                                            "the cluster is not known to be sealed. Run the command"
                                                    + " again."));
            if (!successor
                    .toString()
                    .equals(
                            new Successor(target.name(), 0, membersOf(target, Map.of()))
                                    .toString())) {
                throw new IOException(
                        "the service has already moved to %s. Use the configuration of those servers."
                                .formatted(successor));
            }
            awaitAdoption(target, successor);
            return successor;
        }
    }

    private static Optional<Successor> sealOf(AdminClient cluster) throws InterruptedException {
        return cluster
                .askSurvivors(AdminConnection.newRequest(AdminService.OP_SUCCESSOR).finish())
                .values()
                .stream()
                .flatMap(response -> Successor.decode(response).stream())
                .findFirst();
    }

    /// A seal cannot be undone, so each new server first shows that it could take over.
    private Successor rehearseMove(
            Collection<ReconfigurationStatus> statuses,
            AdminClient heirs,
            ClusterConfiguration target)
            throws IOException, InterruptedException {
        requireAll(heirs, "a move needs every new server");
        var heirStatuses = statusesOf(heirs, UNSUPPORTED);
        var unready = serversWhere(heirStatuses, it -> !it.waitsForMove());
        if (!unready.isEmpty()) {
            throw new IOException(
                    "nothing was changed, because these new servers do not wait for a move: %s. Add the line predecessor to their configuration, and start them with empty data directories."
                            .formatted(names(unready)));
        }
        var unconnected = awaitNone(heirs, it -> !it.unconnected().isEmpty());
        if (!unconnected.isEmpty()) {
            throw new IOException(
                    "nothing was changed, because these new servers are not connected to all their peers: %s. Check their logs and their host lines."
                            .formatted(names(unconnected)));
        }
        requireAll(heirs, "a move needs every new server");
        Map<HostName, byte[]> sources;
        try {
            sources =
                    heirs.ask(
                            target.servers(),
                            AdminConnection.newRequest(AdminService.OP_REHEARSE_MOVE).finish());
        } catch (IOException e) {
            throw new IOException(
                    "nothing was changed, because a trial of the move failed at the new "
                            + e.getMessage(),
                    e);
        }
        for (var source : sources.entrySet()) {
            long incarnation = ByteBuffer.wrap(source.getValue()).getLong();
            if (statuses.stream().noneMatch(it -> it.incarnation() == incarnation)) {
                throw new IOException(
                        "nothing was changed, because the new %s has another predecessor than this cluster. Correct its configuration, and restart it."
                                .formatted(source.getKey()));
            }
        }
        long termBase =
                statuses.stream().mapToLong(ReconfigurationStatus::termBase).max().orElseThrow();
        if (termBase < 0) {
            throw new IOException(
                    "nothing was changed, because the restored servers have not all met. Start them"
                            + " first.");
        }
        var raised =
                new Restoration(termBase, true, 0).restoredAt(System.currentTimeMillis(), true, 0);
        return new Successor(target.name(), raised.termBase(), membersOf(target, heirStatuses));
    }

    /// Polls the new servers until none of them has a status that matches, or the time is up.
    /// Returns those that still match.
    private List<HostName> awaitNone(AdminClient heirs, Predicate<ReconfigurationStatus> condition)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            heirs.fetchStatuses();
            var matching = serversWhere(statusesOf(heirs, UNSUPPORTED), condition);
            if (matching.isEmpty() || System.nanoTime() - startNanos > timeout.toNanos()) {
                return matching;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static List<Successor.Member> membersOf(
            ClusterConfiguration cluster, Map<HostName, ReconfigurationStatus> statuses) {
        var members = new ArrayList<Successor.Member>();
        cluster.hosts()
                .forEach((name, address) ->
                        members.add(
                                new Successor.Member(
                                        name,
                                        address.getHostString(),
                                        address.getPort(),
                                        Optional.ofNullable(statuses.get(name))
                                                .map(ReconfigurationStatus::incarnation)
                                                .orElse(0L))));
        return members;
    }

    private void awaitAdoption(ClusterConfiguration target, Successor successor)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        var unfinished = new ArrayList<HostName>();
        // A server that reads a large state may miss heartbeats, so a lost connection is retried.
        do {
            Thread.sleep(POLL_INTERVAL);
            try (var heirs = AdminClient.connect(target, timeout)) {
                unfinished.clear();
                unfinished.addAll(awaitNone(heirs, it -> it.termBase() != successor.termBase()));
                unfinished.addAll(heirs.errorsByUnreachableServer.keySet());
            }
        } while (!unfinished.isEmpty() && System.nanoTime() - startNanos < timeout.toNanos());
        if (!unfinished.isEmpty()) {
            throw new IOException(
                    "the cluster is sealed, but these new servers have not taken over yet: %s. Keep the old servers running. Start the new ones or check their logs, and run the command again."
                            .formatted(names(unfinished)));
        }
    }

    /// Repeats a request to all servers, until enough of them have executed it or the time is up.
    ///
    /// @return at least one reply
    private Map<HostName, String> submit(
            AdminClient cluster, long number, byte[] request, int enough)
            throws IOException, InterruptedException {
        var frame =
                AdminConnection.newRequest(AdminService.OP_SUBMIT)
                        .putVarLong(number)
                        .putBytes(request)
                        .finish();
        var replies = new LinkedHashMap<HostName, String>();
        long startNanos = System.nanoTime();
        while (true) {
            var responses = cluster.askSurvivors(frame);
            responses.forEach((server, response) -> {
                if (response.length > 0) {
                    replies.put(server, new String(response, 1, response.length - 1, UTF_8));
                }
            });
            if (replies.size() >= Math.min(enough, responses.size())
                    || System.nanoTime() - startNanos > timeout.toNanos()) {
                break;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        if (replies.isEmpty()) {
            var problems =
                    new ArrayList<>(
                            List.of(
                                    "no server has executed the request, which may still take"
                                            + " effect"));
            problems.addAll(cluster.errorsByUnreachableServer.values());
            throw new IOException(
                    String.join("; ", problems) + ". Run status, and then this command again.");
        }
        return replies;
    }

    private static void requireAll(AdminClient cluster, String reason) throws IOException {
        if (!cluster.errorsByUnreachableServer.isEmpty()) {
            throw new IOException(
                    "nothing was changed, because %s (%s). Start the missing ones."
                            .formatted(
                                    reason,
                                    String.join("; ", cluster.errorsByUnreachableServer.values())));
        }
    }

    private static Map<HostName, ReconfigurationStatus> statusesOf(
            AdminClient cluster, String ifUnsupported) {
        // Every server of 0.5.0 has this key.
        if (!cluster.statusByServer.values().stream().allMatch(it -> it.has("waitsForCluster"))) {
            throw new IllegalArgumentException(
                    "the servers run an earlier release of Ironwright, and must stop once for this"
                            + " one; see the manual's page Upgrading.");
        }
        var statuses = new LinkedHashMap<HostName, ReconfigurationStatus>();
        cluster.statusByServer.forEach((server, status) ->
                statuses.put(
                        server,
                        ReconfigurationStatus.in(status)
                                .orElseThrow(() -> new IllegalArgumentException(ifUnsupported))));
        return statuses;
    }

    private static List<HostName> serversWhere(
            Map<HostName, ReconfigurationStatus> statuses,
            Predicate<ReconfigurationStatus> condition) {
        return statuses.entrySet().stream()
                .filter(it -> condition.test(it.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static String names(List<HostName> servers) {
        return String.join(", ", servers.stream().map(HostName::toString).toList());
    }
}
