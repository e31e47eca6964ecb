package dev.ironwright.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.StepLog;
import dev.ironwright.testing.Seeds;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/// Runs a model's generated hosts in one process, reordering packets and writing step logs.
final class SimulatedSystem implements AutoCloseable {

    private static final long NOW = 1_800_000_000_000L;
    private static final HostName CLIENT = new HostName("client", 0);

    private final HostCode code;
    private final Map<HostName, Host> hosts = new LinkedHashMap<>();
    private final List<StepLog> logs = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private final List<Letter> replies = new ArrayList<>();
    private final List<HostName> servers;
    private final Map<String, String> parameters;
    private final Random random = Seeds.random(7);
    private long now = NOW;
    private @Nullable ClientSession session;

    /// A message in flight.
    private record Letter(
            HostName from, HostName to, @SuppressWarnings("ArrayRecordComponent") byte[] message) {}

    /// @param model as on the command line
    /// @param parameters those that do not keep their defaults
    SimulatedSystem(String model, Map<String, String> parameters, Path folder) throws IOException {
        this(model, model, parameters, folder);
    }

    /// @param last the model that the last server was generated from
    SimulatedSystem(String model, String last, Map<String, String> parameters, Path folder)
            throws IOException {
        this.parameters = parameters;
        code = GeneratedSamples.code(model);
        var setup = Loader.load(model).model().within(Map.of(), Optional.empty()).setup();
        servers =
                setup.roles().stream()
                        .filter(role -> code.serverRoles().contains(role.name()))
                        .flatMap(role ->
                                IntStream.range(0, role.hosts())
                                        .mapToObj(index -> new HostName(role.name(), index)))
                        .toList();
        for (var server : servers) {
            var serverCode =
                    server.equals(servers.getLast()) && !last.equals(model)
                            ? GeneratedSamples.code(last)
                            : code;
            var host = serverCode.start(server, servers, parameters);
            var log = StepLog.open(folder, code.protocol(), server);
            logs.add(log);
            host.watch(log);
            hosts.put(server, host);
            collectSentPackets(server);
        }
    }

    /// Replaces every host with a new instance.
    ///
    /// @param restoreState true to restore the saved state, false to use the initial state
    void restart(boolean restoreState) throws IOException {
        for (int serverIndex = 0; serverIndex < servers.size(); serverIndex++) {
            var server = servers.get(serverIndex);
            var state = hosts.get(server).state().get();
            var host =
                    restoreState
                            ? code.restore(server, servers, parameters, state)
                            : code.start(server, servers, parameters);
            host.watch(logs.get(serverIndex));
            hosts.put(server, host);
        }
    }

    /// Runs the given number of random receive or spontaneous steps.
    void run(int turns) {
        for (int turn = 0; turn < turns; turn++) {
            now++;
            var self = servers.get(random.nextInt(servers.size()));
            if (!letters.isEmpty() && random.nextInt(4) > 0) {
                self = deliver(letters.remove(random.nextInt(letters.size())));
            }
            hosts.get(self).act(now);
            collectSentPackets(self);
        }
    }

    private HostName deliver(Letter letter) {
        var host = hosts.get(letter.to);
        if (host.receive(letter.from, letter.message, now) == Host.Reception.SKIPPED) {
            letters.add(letter);
        }
        return letter.to;
    }

    private void collectSentPackets(HostName self) {
        for (var sent : hosts.get(self).drain()) {
            if (hosts.containsKey(sent.to())) {
                letters.add(new Letter(self, sent.to(), sent.message()));
            } else {
                replies.add(new Letter(self, sent.to(), sent.message()));
            }
        }
    }

    /// Sends a client request, and runs the hosts until it is answered.
    ///
    /// @throws IllegalStateException if there is no reply after `turns` steps
    String ask(String request, int turns) {
        if (session == null) {
            session = code.session(CLIENT, servers, parameters);
        }
        for (var sent : session.ask(request.getBytes(UTF_8))) {
            letters.add(new Letter(CLIENT, sent.to(), sent.message()));
        }
        for (int turn = 0; turn < turns; turn++) {
            run(1);
            for (var reply : replies) {
                var answer = session.hear(reply.from, reply.message).answer();
                if (answer.isPresent()) {
                    replies.clear();
                    return new String(answer.get(), UTF_8);
                }
            }
            replies.clear();
        }
        throw new IllegalStateException("no answer: request=" + request);
    }

    @Override
    public void close() {
        logs.forEach(StepLog::close);
    }
}
