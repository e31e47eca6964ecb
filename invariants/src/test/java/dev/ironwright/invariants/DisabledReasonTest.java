package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Tests that, in every state, each action is either enabled or has a reason for being
/// disabled.
class DisabledReasonTest {

    /// An action that a host could take, with the packet if the action receives one.
    private record Candidate(Optional<HostId> host, Action<?> action, Optional<Packet<?>> packet) {}

    @ParameterizedTest
    @NetworksWithoutConnections
    void everyActionIsEnabledOrHasDisabledReason(Network network) {
        Sweeps.forEach(
                Sweeps.range(0, 40), seed -> walk(RandomProtocols.instance(seed, network), seed));
    }

    private static void walk(Instance instance, long seed) {
        var random = new SplittableRandom(seed);
        var stepper = new SuccessorGenerator(instance);
        var state = stepper.initialStates().getFirst();
        for (int i = 0; i < 20; i++) {
            var successors = stepper.successors(state);
            assertCovered(instance, state, successors, stepper.disabledActions(state));
            if (successors.isEmpty()) {
                return;
            }
            state = successors.get(random.nextInt(successors.size())).after();
        }
    }

    private static void assertCovered(
            Instance instance,
            GlobalState state,
            List<Trace.Transition> successors,
            List<Disabled> disabled) {
        var enabled = successors.stream().flatMap(it -> candidate(it.step())).collect(toSet());
        var disabledCandidates = new HashSet<Candidate>();
        for (var each : disabled) {
            assertFalse(each.reason().isBlank());
            var candidate = new Candidate(each.host(), each.action(), each.packet());
            assertEquals(true, disabledCandidates.add(candidate), () -> "said twice: " + each);
        }
        assertEquals(Set.of(), Sets.intersection(enabled, disabledCandidates));
        assertEquals(candidates(instance, state), Sets.union(enabled, disabledCandidates));
    }

    private static Stream<Candidate> candidate(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var received, var _) ->
                    Stream.of(new Candidate(Optional.of(host), action, received));
            case Step.Shared(var action) ->
                    Stream.of(new Candidate(Optional.empty(), action, Optional.empty()));
            case Step.Environmental _ -> Stream.empty();
        };
    }

    private static Set<Candidate> candidates(Instance instance, GlobalState state) {
        return instance.actions().stream()
                .flatMap(action -> candidates(instance, action, state))
                .collect(toSet());
    }

    private static Stream<Candidate> candidates(
            Instance instance, BoundAction bound, GlobalState state) {
        var action = bound.action();
        if (action instanceof SharedAction<?>) {
            return Stream.of(new Candidate(Optional.empty(), action, Optional.empty()));
        }
        return state.hosts().stream()
                .filter(at -> bound.type().state().isInstance(at.state()))
                .map(At::id)
                .flatMap(host ->
                        action instanceof Receive<?, ?>
                                ? receiveCandidates(instance, bound, state, host)
                                : Stream.of(
                                        new Candidate(
                                                Optional.of(host), action, Optional.empty())));
    }

    /// Pairs the receive action with each packet that the host could receive in this state. If
    /// there is no such packet, returns the action once, without a packet.
    private static Stream<Candidate> receiveCandidates(
            Instance instance, BoundAction bound, GlobalState state, HostId host) {
        var seenSources = new HashSet<HostId>();
        var packets = new HashSet<Packet<?>>();
        for (var packet : state.network()) {
            boolean next = !instance.setup().network().ordered();
            if (packet.destination().equals(host)
                    && (seenSources.add(packet.source()) || next)
                    && bound.type().message().orElseThrow().isInstance(packet.message())) {
                packets.add(packet);
            }
        }
        return packets.isEmpty()
                ? Stream.of(new Candidate(Optional.of(host), bound.action(), Optional.empty()))
                : packets.stream()
                        .map(it ->
                                new Candidate(Optional.of(host), bound.action(), Optional.of(it)));
    }

    record None() {}

    record Node(int n) {}

    record Knock() implements Message {}

    record Letter() implements Message {}

    static final class Door implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup()
                    .hosts(
                            Node.class,
                            2,
                            at -> {
                                var start = Outcome.to(new Node(at.index()));
                                return at.index() == 0
                                        ? start.send(at.next(), new Knock())
                                                .send(at.next(), new Letter())
                                        : start;
                            })
                    .over(Network.ORDERED);
        }

        record Open() implements Receive<Node, Knock> {
            @Override
            public Outcome<Node> step(Node self, Packet<Knock> in, Local at) {
                return skip("does not open");
            }
        }

        record Read() implements Receive<Node, Letter> {
            @Override
            public Outcome<Node> step(Node self, Packet<Letter> in, Local at) {
                return stay();
            }
        }
    }

    @Test
    void disabledReceiveActionsReportWhyTheyAreDisabled() {
        var instance = Model.of(Door.class).within(Map.of(), Optional.empty());
        var stepper = new SuccessorGenerator(instance);
        var reasons =
                stepper.disabledActions(stepper.initialStates().getFirst()).stream()
                        .map(it ->
                                it.host().orElseThrow()
                                        + " "
                                        + it.action()
                                        + it.packet().map(packet -> " " + packet).orElse("")
                                        + ": "
                                        + it.reason())
                        .collect(toSet());
        assertEquals(
                Set.of(
                        "node0 Open[]: there is no Knock to receive",
                        "node0 Read[]: there is no Letter to receive",
                        "node1 Open[] node0→node1 Knock[]: does not open",
                        "node1 Read[]: a Letter is in flight, but another packet is ahead of it"),
                reasons);
    }
}
