package dev.ironwright.explorer.reference;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Evaluates claims for the reference model checker by enumerating all argument tuples.
///
/// In a step invariant, every component except a [Change] refers to the state after the step.
/// Results are memoized by their inputs.
public final class Claims {

    private final Instance instance;
    private final Map<Class<?>, List<ClaimType>> kinds = new HashMap<>();
    private final Map<Query, Boolean> results = new HashMap<>();
    private final Map<Query, Boolean> refinements = new HashMap<>();

    public Claims(Instance instance) {
        this.instance = instance;
    }

    /// A claim with the values that its components take in one state or step.
    ///
    /// @param ranges the values of each component
    /// @param candidates the values from which a witness is chosen
    private record Query(ClaimType type, List<List<?>> ranges, List<?> candidates) {

        /// Hashes the claim's name, which is unique and cheaper to hash than its type.
        @Override
        public int hashCode() {
            return 31 * type.name().hashCode() + ranges.hashCode();
        }

        /// Returns an instance of the claim for every tuple of component values.
        Stream<? extends Claim> tuples() {
            return Lists.cartesianProduct(ranges).stream()
                    .map(tuple -> Records.construct(type.record(), tuple.toArray()));
        }
    }

    /// Returns whether the state satisfies every constraint.
    public boolean withinBounds(State state) {
        return constraintsBrokenBy(state).isEmpty();
    }

    /// The names of the constraints that leave this state out.
    public List<String> constraintsBrokenBy(State state) {
        return of(Constraint.class)
                .filter(claim -> !holds(claim, state, state))
                .map(ClaimType::name)
                .toList();
    }

    /// True when some `Final` claim is true of all of its tuples.
    public boolean isFinal(State state) {
        return instance.setup().allowsStopping()
                || of(Final.class).anyMatch(claim -> holds(claim, state, state));
    }

    /// The names of the invariants that this state breaks.
    public List<String> brokenBy(State state) {
        return Stream.concat(of(Invariant.class), of(Witnessed.class))
                .filter(claim -> !holds(claim, state, state))
                .map(ClaimType::name)
                .toList();
    }

    /// The names of the step invariants that this step breaks.
    public List<String> brokenBy(State before, State after) {
        return Stream.concat(
                        of(StepInvariant.class).filter(claim -> !holds(claim, before, after)),
                        of(Refinement.class).filter(claim -> !refines(claim, before, after)))
                .map(ClaimType::name)
                .toList();
    }

    /// Returns the number of tuples for which the claim is false in the state or step.
    public long countFailingTuples(String name, State before, State after) {
        var query = query(instance.model().claim(name).orElseThrow(), before, after);
        return query.tuples().filter(claim -> !isTrue(claim, query.candidates)).distinct().count();
    }

    /// The names of all goals.
    public List<String> goals() {
        return of(Reachable.class).map(ClaimType::name).toList();
    }

    /// The names of the goals that this state meets, by some tuple.
    public List<String> goalsReachedBy(State state) {
        return of(Reachable.class)
                .filter(claim -> holds(claim, state, state))
                .map(ClaimType::name)
                .toList();
    }

    private Stream<ClaimType> of(Class<? extends Claim> kind) {
        return kinds
                .computeIfAbsent(
                        kind,
                        _ -> instance.model().claims().stream().filter(it -> it.is(kind)).toList())
                .stream();
    }

    private Query query(ClaimType type, State before, State after) {
        return new Query(
                type,
                type.components().stream()
                        .<List<?>>map(each -> values(type, each, before, after))
                        .toList(),
                type.witness()
                        .<List<?>>map(it -> values(type, it, after, after))
                        .orElse(List.of()));
    }

    /// Returns whether the claim holds. A reachability goal must be true for some assignment
    /// of its quantified variables, and any other claim for all assignments.
    private boolean holds(ClaimType type, State before, State after) {
        return results.computeIfAbsent(
                query(type, before, after),
                key ->
                        type.is(Reachable.class)
                                ? key.tuples().anyMatch(it -> isTrue(it, key.candidates))
                                : key.tuples().allMatch(it -> isTrue(it, key.candidates)));
    }

    private static boolean isTrue(Claim claim, List<?> candidates) {
        return switch (claim) {
            case Invariant invariant -> invariant.holds();
            case StepInvariant invariant -> invariant.holds();
            case Reachable goal -> goal.holds();
            case Constraint constraint -> constraint.holds();
            case Final last -> last.holds();
            case Witnessed<?> witnessed -> hasWitness(witnessed, candidates);
            case StepConstraint _, Refinement<?> _ ->
                    throw new IllegalArgumentException("it is about steps");
            case Temporal _ -> throw new IllegalArgumentException("it is about behaviours");
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static boolean hasWitness(Witnessed witnessed, List<?> candidates) {
        var witness = (Optional<Object>) witnessed.witness(ImmutableSet.copyOf(candidates));
        witness.ifPresent(it -> {
            if (!candidates.contains(it)) {
                throw new IllegalStateException("a witness must be a candidate: witness=" + it);
            }
        });
        return witness.filter(it -> witnessed.accepts(it)).isPresent();
    }

    private Refinement<?> refinement(ClaimType type, State state) {
        return (Refinement<?>) query(type, state, state).tuples().findFirst().orElseThrow();
    }

    /// Returns the refinements that do not map this state to an initial specification state.
    public List<String> refinementsViolatedInitially(State initial) {
        return of(Refinement.class)
                .filter(type -> {
                    var refinement = refinement(type, initial);
                    return specification(refinement).initial().stream()
                            .noneMatch(s -> hasSharedValue(s, refinement.abstraction()));
                })
                .map(ClaimType::name)
                .toList();
    }

    private boolean refines(ClaimType type, State before, State after) {
        var ranges = new ArrayList<>(query(type, before, before).ranges);
        ranges.addAll(query(type, after, after).ranges);
        return refinements.computeIfAbsent(
                new Query(type, ranges, List.of()),
                _ -> refines(refinement(type, before), refinement(type, after).abstraction()));
    }

    private static boolean refines(Refinement<?> refinement, Object target) {
        var specification = specification(refinement);
        var frontier = Set.of(abstractState(refinement.abstraction()));
        var reached = new HashSet<>(frontier);
        for (int step = 0; step < refinement.steps(); step++) {
            frontier =
                    frontier.stream()
                            .flatMap(s -> specification.after(s).stream())
                            .map(Steps.Next::state)
                            .collect(Collectors.toSet());
            reached.addAll(frontier);
        }
        return reached.stream().anyMatch(s -> hasSharedValue(s, target));
    }

    private static Steps specification(Refinement<?> refinement) {
        var specified = refinement.specification();
        return new Steps(Model.of(specified.specification().getClass()).within(specified.bounds()));
    }

    private static boolean hasSharedValue(State state, Object value) {
        return state.shared().equals(Optional.of(value));
    }

    private static State abstractState(Object value) {
        return State.of(
                new GlobalState(List.of(), List.of(), Optional.of(value), Optional.empty()),
                Network.UNORDERED_DUPLICATING);
    }

    /// Returns the values that one quantified variable of a claim ranges over.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private List<?> values(ClaimType type, Component component, State before, State after) {
        return switch (component) {
            case Component.Hosts(var role) -> hosts(role, after);
            case Component.Packets(var message) -> packets(message, after);
            case Component.QueuedPackets(var message) -> queued(message, after);
            case Component.AllHosts(var role) -> List.of(new Hosts(hosts(role, after)));
            case Component.AllCopies(var message) ->
                    List.of(
                            new PacketCopies(
                                    after.wire().packets().stream()
                                            .filter(it -> message.isInstance(it.message()))
                                            .toList()));
            case Component.AllPackets(var message) -> List.of(new Packets(packets(message, after)));
            case Component.Abstraction(var _, var refinement) ->
                    List.of(refinement(refinement, after).abstraction());
            case Component.Inboxes(var message) ->
                    instance.hosts().stream()
                            .map(host -> after.inbox(host, message, _ -> true))
                            .toList();
            case Component.Changes(var state) -> changes(state, before, after);
            case Component.SharedVariables _ -> after.shared().stream().toList();
            case Component.GhostVariables(var ghost) ->
                    after.ghost().map(it -> Ghosts.select(it, ghost)).stream().toList();
            case Component.TheEnvironment _ ->
                    List.of(
                            instance.setup().faults().happen()
                                    ? after.environment()
                                    : Environment.initial(
                                            instance.setup().faults(), instance.hosts()));
            case Component.TheBounds _ -> List.of(instance.bounds());
            case Component.Values(var parameter) -> instance.domains().of(type.record(), parameter);
        };
    }

    private static List<At<?>> hosts(Class<?> role, State state) {
        return state.hosts().stream()
                .filter(frontier -> role.isInstance(frontier.state()))
                .toList();
    }

    private static List<Packet<?>> packets(Class<?> message, State state) {
        return state.wire().packets().stream()
                .distinct()
                .filter(packet -> message.isInstance(packet.message()))
                .toList();
    }

    private static List<Queued<?>> queued(Class<?> message, State state) {
        var all = state.wire().packets();
        var values = new ArrayList<Queued<?>>();
        for (int i = 0; i < all.size(); i++) {
            var packet = all.get(i);
            if (message.isInstance(packet.message())) {
                values.add(
                        new Queued<>(
                                packet.source(),
                                packet.destination(),
                                packet.message(),
                                inChannelOf(packet, all.subList(0, i)),
                                inChannelOf(packet, all.subList(i + 1, all.size()))));
            }
        }
        return values;
    }

    private static List<Message> inChannelOf(Packet<?> packet, List<Packet<?>> packets) {
        return packets.stream()
                .filter(it -> it.source().equals(packet.source()))
                .filter(it -> it.destination().equals(packet.destination()))
                .<Message>map(Packet::message)
                .toList();
    }

    private static List<Change<?>> changes(Class<?> type, State before, State after) {
        var changes = new ArrayList<Change<?>>();
        for (int i = 0; i < after.hosts().size(); i++) {
            if (type.isInstance(after.host(i))) {
                var id = after.hosts().get(i).id();
                changes.add(new Change<>(id, before.host(i), after.host(i)));
            }
        }
        after.shared()
                .filter(type::isInstance)
                .ifPresent(shared ->
                        changes.add(
                                new Change<>(
                                        new HostId("shared", 0), before.shared().get(), shared)));
        after.ghost().stream()
                .flatMap(it -> Ghosts.in(it).stream())
                .filter(type::isInstance)
                .forEach(ghost ->
                        changes.add(
                                new Change<>(
                                        new HostId("ghost", 0),
                                        Ghosts.select(before.ghost().get(), type),
                                        ghost)));
        return changes;
    }
}
