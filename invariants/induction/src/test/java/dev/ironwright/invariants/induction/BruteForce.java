package dev.ironwright.invariants.induction;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A reference implementation that checks consecution by enumerating all type-correct states.
final class BruteForce {

    private final Instance instance;
    private final List<List<Object>> values;
    private final boolean shared;
    private final boolean ghost;
    private final SuccessorGenerator stepper;
    private final StateClaims claims;
    private final List<Optional<Environment>> environments;

    /// @param values the values of every slot: of the hosts, then of the shared, then of the
    ///     ghost variables
    BruteForce(Instance instance, List<List<Object>> values) {
        this.instance = instance;
        this.values = values;
        shared = !instance.setup().shared().isEmpty();
        ghost = instance.setup().ghost().isPresent();
        stepper = new SuccessorGenerator(instance);
        claims = new StateClaims(instance);
        environments =
                instance.setup().faults().happen() ? environments() : List.of(Optional.empty());
    }

    /// Returns all reachable states of the faults and clocks, such as which hosts have
    /// crashed. The search keeps one packet in flight, so that faults that act on a packet are
    /// enabled.
    private List<Optional<Environment>> environments() {
        var first = stepper.initialStates().getFirst();
        var hosts = instance.hosts();
        List<Packet<?>> network =
                List.of(new Packet<>(hosts.get(0), hosts.get(1), new TinyProtocol.Note(0)));
        var all = new ArrayList<>(List.of(first.environment()));
        for (int i = 0; i < all.size(); i++) {
            var state =
                    new GlobalState(
                            first.hosts(), network, first.shared(), first.ghost(), all.get(i));
            stepper.successors(state).stream()
                    .map(next -> next.after().environment())
                    .distinct()
                    .filter(next -> !all.contains(next))
                    .forEach(all::add);
        }
        return all;
    }

    /// The effects of all steps from the states that satisfy the claims.
    ///
    /// @param broken each claim that a step of an action breaks, as `claim after action`
    /// @param copies true when some step leads to a second copy of a packet
    record Found(Set<String> broken, boolean copies) {}

    /// Takes every step from every type-correct state.
    ///
    /// @param packets all possible packets
    /// @param maxCopies the maximum number of copies of each packet
    Found steps(List<Packet<?>> packets, int maxCopies) {
        var broken = new TreeSet<String>();
        boolean copies = false;
        for (var slots : Lists.cartesianProduct(values)) {
            for (var network : networks(packets, maxCopies)) {
                for (var environment : environments) {
                    copies |= checkSuccessors(state(slots, network, environment), broken);
                }
            }
        }
        return new Found(broken, copies);
    }

    /// Returns whether no reachable state has two copies of a packet.
    boolean reachesNoCopies() {
        var known = new HashSet<>(stepper.initialStates());
        var open = new ArrayDeque<>(known);
        while (!open.isEmpty()) {
            var state = open.remove();
            if (hasCopies(state)) {
                return false;
            }
            for (var next : stepper.successors(state)) {
                if (known.add(next.after())) {
                    open.add(next.after());
                }
            }
        }
        return true;
    }

    private static boolean hasCopies(GlobalState state) {
        return Set.copyOf(state.network()).size() < state.network().size();
    }

    /// Returns every multiset of the packets with at most `maxCopies` of each. On an ordered
    /// network, each is also returned in reverse order.
    private List<List<Packet<?>>> networks(List<Packet<?>> packets, int maxCopies) {
        var network = instance.setup().network();
        var numbers = packets.stream().map(_ -> range(maxCopies)).toList();
        return Lists.cartesianProduct(numbers).stream()
                .map(counts -> withCopies(packets, counts))
                .flatMap(all -> network.ordered() ? Stream.of(all, all.reversed()) : Stream.of(all))
                .toList();
    }

    private static List<Integer> range(int maxCopies) {
        return IntStream.rangeClosed(0, maxCopies).boxed().toList();
    }

    private static List<Packet<?>> withCopies(List<Packet<?>> packets, List<Integer> counts) {
        var all = new ArrayList<Packet<?>>();
        for (int i = 0; i < counts.size(); i++) {
            for (int n = 0; n < counts.get(i); n++) {
                all.add(packets.get(i));
            }
        }
        return all;
    }

    private GlobalState state(
            List<Object> slots, List<Packet<?>> network, Optional<Environment> environment) {
        var hosts = new ArrayList<At<?>>();
        for (int i = 0; i < instance.hosts().size(); i++) {
            hosts.add(new At<>(instance.hosts().get(i), slots.get(i)));
        }
        return new GlobalState(
                hosts,
                network,
                shared ? Optional.of(slots.get(hosts.size())) : Optional.empty(),
                ghost ? Optional.of(slots.getLast()) : Optional.empty(),
                environment);
    }

    private boolean checkSuccessors(GlobalState state, Set<String> broken) {
        if (!violatedClaims(state).isEmpty()) {
            return false;
        }
        boolean copies = false;
        for (var next : stepper.successors(state)) {
            violatedClaims(next.after())
                    .forEach(claim ->
                            broken.add(
                                    claim + " after " + TransitionSet.actionNameOf(next.step())));
            copies |= hasCopies(next.after());
        }
        return copies;
    }

    private List<String> violatedClaims(GlobalState state) {
        return claims.violations(new Trace(state, List.of())).stream()
                .map(StateClaims.Violation::property)
                .toList();
    }

    /// Returns the candidate packets whose source and destination some step uses.
    List<Packet<?>> sendable(Set<? extends Packet<?>> candidates) {
        Set<Packet<?>> known = new LinkedHashSet<>();
        while (true) {
            var routes =
                    sentWith(List.copyOf(known)).stream()
                            .map(p -> List.of(p.source(), p.destination()))
                            .collect(Collectors.toSet());
            var next =
                    candidates.stream()
                            .filter(p -> routes.contains(List.of(p.source(), p.destination())))
                            .collect(Collectors.toSet());
            if (Sets.difference(next, known).isEmpty()) {
                return List.copyOf(known);
            }
            known.addAll(next);
        }
    }

    /// Returns every packet that some step can send. Tries each state with an empty network,
    /// and with each one of the given packets in flight.
    private Set<Packet<?>> sentWith(List<Packet<?>> packets) {
        var networks = new ArrayList<List<Packet<?>>>(List.of(List.of()));
        packets.forEach(packet -> networks.add(List.of(packet)));
        var sent = new LinkedHashSet<Packet<?>>();
        for (var slots : Lists.cartesianProduct(values)) {
            for (var network : networks) {
                for (var next :
                        environments.stream()
                                .flatMap(it ->
                                        stepper.successors(state(slots, network, it)).stream())
                                .toList()) {
                    if (next.step() instanceof Step.Taken taken) {
                        sent.addAll(taken.sent());
                    }
                }
            }
        }
        return sent;
    }
}
