package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;

import com.google.common.hash.Hashing;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.ChosenLog;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.RslMachine;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Test inputs for [MachineContracts]. The prover samples clients that count from 1 and send short
/// writes, so its states have no sessions, evictions or discarded replies.
@ProofOnly
interface ExampleMachines {
    int MACHINES = 300;
    int LOGS = 20;

    static <C> List<C> atEachPosition(BiFunction<Machine, Long, C> contract) {
        return steps().map(it -> contract.apply(it.machine(), it.position())).toList();
    }

    /// Pairs each step with each request that the machine has taken by its end.
    static <C> List<C> withEachRequest(BiFunction<Step, Request, C> contract) {
        return steps().flatMap(step ->
                        SingleMachine.stepsBefore(step.position() + 1, step.machine())
                                .map(Step::request)
                                .distinct()
                                .map(it -> contract.apply(step, it)))
                .toList();
    }

    /// Pairs each step with the specification's state before it.
    static <C> List<C> withSpecState(BiFunction<RslMachine.State, Step, C> contract) {
        return steps().map(
                        it -> contract.apply(SpecContracts.specAt(it.machine(), it.position()), it))
                .toList();
    }

    /// Returns logs that have a second quorum for some slots, and a vote after a gap.
    static List<ChosenLog> chosenLogs() {
        return IntStream.range(0, LOGS).mapToObj(it -> chosenLog(machine(it))).toList();
    }

    private static ChosenLog chosenLog(Machine machine) {
        var votes = new ArrayList<Message2b>();
        for (long slot = 0; slot < machine.slots(); slot++) {
            votes.add(new Message2b(new Ballot(1, 0), slot, machine.batchAt(slot)));
            votes.add(new Message2b(new Ballot(1 + slot % 2, 0), slot, machine.batchAt(slot)));
        }
        votes.add(new Message2b(new Ballot(1, 0), machine.slots() + 1, machine.batchAt(0)));
        return new ChosenLog(machine.application(), machine.rememberedClients(), Set.copyOf(votes));
    }

    /// Returns a machine whose third request discards the reply to the second, at the 16 MiB limit.
    static Machine withHugeReplies() {
        var text = "k=" + "x".repeat(9 << 20);
        var requests =
                HostId.all(Client.class, 3).stream()
                        .map(client -> new Request(client, FIRST_DISCARDABLE, text))
                        .toList();
        return new Machine(Application.KEY_VALUE, 3, List.of(new RequestBatch(requests)));
    }

    /// Pairs tables of up to twice their capacity with old and new requests.
    static <C> List<C> withEachTable(BiFunction<Application.State, Request, C> contract) {
        var instances = new ArrayList<C>();
        var clients = HostId.all(Client.class, 4);
        var app = Application.COUNTER.initialize();
        var table = new Application.Sessions(app, 2, Map.of());
        for (var client : clients) {
            table =
                    table.withReply(
                            app,
                            client,
                            new Reply(client, FIRST_EVICTABLE + client.index() % 3, "1"));
            for (var sender : clients) {
                instances.add(contract.apply(table, new Request(sender, FIRST_EVICTABLE, "")));
                instances.add(contract.apply(table, new Request(sender, FIRST_DISCARDABLE, "")));
            }
        }
        return List.copyOf(instances);
    }

    private static Stream<Step> steps() {
        return IntStream.range(0, MACHINES)
                .mapToObj(ExampleMachines::machine)
                .flatMap(it -> SingleMachine.stepsBefore(it.length() + 1, it));
    }

    private static Machine machine(int seed) {
        var large = "x".repeat(70);
        var texts =
                List.of(
                        "k",
                        "k=1" + large,
                        "k=2" + large,
                        new KeyValueQuota(1).attachTo("k"),
                        new KeyValueQuota(1).attachTo("k=3"),
                        KeyValueTransaction.encode(List.of(List.of("GET", "k"))),
                        KeyValueTransaction.encode(List.of(List.of("SET", "k", large))));
        var bases = List.of(1L, FIRST_EVICTABLE - 1, FIRST_DISCARDABLE - 1, FIRST_DISCARDABLE);
        long base = bases.get(below(bases.size(), "base" + seed));
        int clients = 1 + below(5, "clients" + seed);
        var requests = new ArrayList<Request>();
        var log = new ArrayList<RequestBatch>();
        while (requests.size() < 10) {
            int start = requests.size();
            int end = start + below(4, "size" + seed + "." + log.size());
            for (int i = start; i < end; i++) {
                var key = seed + "." + i;
                var fresh =
                        new Request(
                                HostId.of(Client.class, below(clients, "client" + key)),
                                base + below(i + 2, "seqno" + key),
                                texts.get(below(texts.size(), "text" + key)));
                int retried = below(3 * i + 1, "retry" + key);
                requests.add(retried < i ? requests.get(retried) : fresh);
            }
            log.add(new RequestBatch(List.copyOf(requests.subList(start, end))));
        }
        var application = seed % 4 == 0 ? Application.COUNTER : Application.KEY_VALUE;
        return new Machine(application, below(4, "capacity" + seed), List.copyOf(log));
    }

    /// Returns a pseudo-random number. A model's sources must not use the JDK's generators.
    private static int below(int limit, String key) {
        return Math.floorMod(Hashing.murmur3_128().hashUnencodedChars(key).asInt(), limit);
    }
}
