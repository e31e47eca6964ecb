package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.RepeatedSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// The hosts, the network and the initial states of a protocol; immutable, each method gives a new one.
///
/// @param shared the possible initial values of the shared variables; empty when there are none
/// @param ghost the initial ghost variables, when there are any
/// @param agreements which of the hosts' choices fit together; all of them when there are none
/// @param assumptions what two hosts of a role agree on, what is interchangeable, what is fair, and what may go wrong
public record Setup(
        List<Role<?>> roles,
        Network network,
        List<Object> shared,
        Optional<Ghost<?>> ghost,
        List<Agreement<?, ?>> agreements,
        List<Assumption> assumptions) {

    /// The hosts that share one kind of state.
    ///
    /// @param state the class of the host state, which names the role
    /// @param hosts how many there are
    /// @param start what each host starts with: a state, packets already sent, or several choices
    public record Role<H>(Class<H> state, int hosts, Function<Local, Outcome<H>> start) {

        private static final int MOST_HOSTS = 10_000;

        public Role {
            if (hosts < 0) {
                throw new IllegalArgumentException(
                        "a role has no negative number of hosts: role=%s hosts=%d"
                                .formatted(state.getSimpleName(), hosts));
            }
            if (hosts > MOST_HOSTS) {
                throw new IllegalArgumentException(
                        "a role has at most %d hosts: role=%s hosts=%d"
                                .formatted(MOST_HOSTS, state.getSimpleName(), hosts));
            }
        }

        /// The role's name: the state's class name with a small first letter.
        public String name() {
            return nameOf(state);
        }

        static String nameOf(Class<?> state) {
            var simple = state.getSimpleName();
            return Character.toLowerCase(simple.charAt(0)) + simple.substring(1);
        }
    }

    /// What is true of the starts of each host of one role and each host of another, or of each host and
    /// the shared variables.
    ///
    /// @param written where the model says so, when that is known
    public record Agreement<A, B>(
            Class<A> one,
            Class<B> other,
            BiPredicate<A, B> holds,
            Optional<StackTraceElement> written) {

        /// Said in no known place.
        public Agreement(Class<A> one, Class<B> other, BiPredicate<A, B> holds) {
            this(one, other, holds, Optional.empty());
        }
    }

    /// What is true of the starts of every two hosts of a role, the first of them given first.
    ///
    /// @param written where the model says so, when that is known
    public record PairAgreement<H>(
            Class<H> role, BiPredicate<At<H>, At<H>> holds, Optional<StackTraceElement> written)
            implements Assumption {}

    /// What may be exchanged everywhere in a state without making a difference.
    public sealed interface Symmetry extends Assumption {

        /// The hosts of a role.
        ///
        /// @param state the class of the host state
        record OfHosts(Class<?> state) implements Symmetry {}

        /// Values that have no order and of which none is special.
        ///
        /// @param values records or enum constants
        record OfValues(List<?> values) implements Symmetry {

            public OfValues {
                values = List.copyOf(values);
                for (var value : values) {
                    if (!(value instanceof Record || value instanceof Enum<?>)) {
                        throw new IllegalArgumentException(
                                "symmetric values are records or enum constants, so that each is"
                                        + " found wherever it occurs: value=%s type=%s"
                                                .formatted(value, value.getClass().getName()));
                    }
                }
                if (Set.copyOf(values).size() < values.size()) {
                    throw new IllegalArgumentException(
                            "symmetric values are different ones: values=" + values);
                }
            }
        }
    }

    public Setup {
        roles = List.copyOf(roles);
        shared = List.copyOf(shared);
        agreements = List.copyOf(agreements);
        assumptions = List.copyOf(assumptions);
    }

    /// No hosts yet, and the network that keeps everything.
    public Setup() {
        this(
                List.of(),
                Network.UNORDERED_DUPLICATING,
                List.of(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    /// Adds `count` hosts that each start as `start` says; `Outcome.oneOf` gives several choices.
    public <H> Setup hosts(Class<H> state, int count, Function<Local, Outcome<H>> start) {
        var all = new ArrayList<>(roles);
        all.add(new Role<>(state, count, start));
        return new Setup(all, network, shared, ghost, agreements, assumptions);
    }

    /// Packets travel over this network.
    public Setup over(Network kind) {
        RepeatedSettings.replaces(network != kind && network != new Setup().network, "over");
        return new Setup(roles, kind, shared, ghost, agreements, assumptions);
    }

    /// Limits the packets in flight from one host to another: a step that exceeds it is blocked.
    public Setup capacity(int packets) {
        RepeatedSettings.replaces(Capacity.of(this).isPresent(), "capacity");
        return assuming(List.of(new Capacity(packets)));
    }

    /// There are shared variables, which start with one of these values.
    public Setup shared(Object first, Object... others) {
        RepeatedSettings.replaces(!shared.isEmpty(), "shared");
        var all = new ArrayList<>();
        all.add(first);
        all.addAll(List.of(others));
        return new Setup(roles, network, all, ghost, agreements, assumptions);
    }

    /// There are ghost variables, which only claims read.
    public Setup ghost(Ghost<?> start) {
        RepeatedSettings.replaces(ghost.isPresent(), "ghost");
        return new Setup(roles, network, shared, Optional.of(start), agreements, assumptions);
    }

    /// The same without ghost variables, for a question in which no claim reads them.
    public Setup withoutGhost() {
        return new Setup(roles, network, shared, Optional.empty(), agreements, assumptions);
    }

    /// Of the hosts' choices of a start, only those where this is true of every two such hosts. Two
    /// hosts of one role are asked both ways, and no host is asked about itself. The class of the shared
    /// variables may stand for a role.
    public <A, B> Setup where(Class<A> one, Class<B> other, BiPredicate<A, B> holds) {
        var all = new ArrayList<>(agreements);
        all.add(new Agreement<>(one, other, holds, caller()));
        return new Setup(roles, network, shared, ghost, all, assumptions);
    }

    /// Of the hosts' choices of a start, only those where this is true of every two hosts of this role,
    /// asked once, with the one that has the lower index first.
    public <H> Setup where(Class<H> role, BiPredicate<At<H>, At<H>> holds) {
        return assuming(List.of(new PairAgreement<>(role, holds, caller())));
    }

    /// Where the model calls the method of this class that asks.
    private static Optional<StackTraceElement> caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.skip(2).findFirst())
                .map(StackWalker.StackFrame::toStackTraceElement);
    }

    /// The hosts of this role are interchangeable: nothing that any of them does, and no claim, would
    /// be different if two of them changed places. A search may then take states for one that differ
    /// in the names of these hosts alone; it checks while it does that they are.
    public Setup symmetric(Class<?> role) {
        return symmetric(new Symmetry.OfHosts(role));
    }

    /// These values, records or enum constants, are interchangeable like the hosts of a role.
    public Setup symmetric(List<?> values) {
        return symmetric(new Symmetry.OfValues(values));
    }

    private Setup symmetric(Symmetry symmetry) {
        return assuming(List.of(symmetry));
    }

    /// What is interchangeable.
    public List<Symmetry> symmetries() {
        return assumed(Symmetry.class);
    }

    /// Each of these actions is taken, in every host, when it stays enabled.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup weaklyFair(Class<? extends Action<?>>... actions) {
        return assuming(Stream.of(actions).<Fairness>map(Fairness.Weak::new).toList());
    }

    /// Each of these actions is taken again and again, in every host, when it is enabled again and
    /// again.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup stronglyFair(Class<? extends Action<?>>... actions) {
        return assuming(Stream.of(actions).<Fairness>map(Fairness.Strong::new).toList());
    }

    /// One or the other of these actions is taken, in every host, when it has always one that is enabled.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup weaklyFairOneOf(Class<? extends Action<?>>... actions) {
        return assuming(List.of(new Fairness.OneOf(List.of(actions), false, Optional.empty())));
    }

    /// One or the other of these actions is taken again and again, in every host, when it has again and
    /// again one that is enabled.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup stronglyFairOneOf(Class<? extends Action<?>>... actions) {
        return assuming(List.of(new Fairness.OneOf(List.of(actions), true, Optional.empty())));
    }

    /// This action is taken, in every host, when it stays enabled and this stays true of it and of the
    /// state that it moves.
    public <S, A extends Action<S>> Setup weaklyFairWhen(Class<A> action, BiPredicate<A, S> when) {
        return assuming(List.of(Fairness.OneOf.when(action, when, false)));
    }

    /// This action is taken again and again, in every host, when it is again and again enabled where this
    /// is true of it and of the state that it moves.
    public <S, A extends Action<S>> Setup stronglyFairWhen(
            Class<A> action, BiPredicate<A, S> when) {
        return assuming(List.of(Fairness.OneOf.when(action, when, true)));
    }

    /// Every packet that can be received again and again is: what is sent often enough arrives.
    public Setup fairDelivery() {
        return assuming(List.of(new Fairness.Delivery()));
    }

    /// Every clock ticks as long as it can: time goes on.
    public Setup fairClocks() {
        return assuming(List.of(new Fairness.Clocks()));
    }

    /// Every crashed host eventually restarts.
    public Setup fairRestart() {
        return assuming(List.of(new Fairness.Restart()));
    }

    /// Every partition eventually heals.
    public Setup fairHealing() {
        return assuming(List.of(new Fairness.Healing()));
    }

    /// Declares these constraints or step constraints to be [assumptions][AssumedBound].
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup assume(String reason, Class<? extends Claim>... bounds) {
        return assuming(
                Stream.of(bounds).map(it -> new AssumedBound(Optional.of(it), reason)).toList());
    }

    /// Declares the end of time at the clocks' last tick to be an [assumption][AssumedBound].
    public Setup assumeLastTick(String reason) {
        return assuming(List.of(new AssumedBound(Optional.empty(), reason)));
    }

    /// Every host tries all its actions in turn.
    public Setup roundRobin() {
        return assuming(List.of(new Fairness.RoundRobin()));
    }

    /// What is taken for granted about steps being taken.
    public List<Fairness> fairness() {
        return assumed(Fairness.class);
    }

    /// Adds these faults to those of earlier calls. A positive budget replaces an earlier one.
    public Setup faults(Faults possible) {
        return replacing(faults().and(possible));
    }

    /// Removes the faults of earlier calls, for a model that adapts another. Clocks remain.
    public Setup withoutFaults() {
        return replacing(faults().clocks().map(new Faults()::clocks).orElseGet(Faults::new));
    }

    private Setup replacing(Faults all) {
        var others = assumptions.stream().filter(each -> !(each instanceof Faults)).toList();
        return new Setup(roles, network, shared, ghost, agreements, others).assuming(List.of(all));
    }

    /// Each host has a clock that shows 0 to `last`; nothing keeps them together.
    public Setup clocks(int last) {
        return clocks(last, last);
    }

    /// Each host has a clock that shows 0 to `last`, and no two are further apart than `skew`.
    public Setup clocks(int last, int skew) {
        return replacing(faults().clocks(new Faults.Clocks(last, skew)));
    }

    /// The hosts of this role are programs outside, which ask with one of these messages and are
    /// answered by the other. Each has a whole number, which comes back with the answer, and a text.
    public Setup clients(
            Class<?> role, Class<? extends Message> request, Class<? extends Message> reply) {
        RepeatedSettings.report(clients().isPresent(), "clients", "is ignored. Use .programs(…)");
        return assuming(List.of(new Clients(role, request, reply)));
    }

    /// The hosts of these roles are programs outside, which talk to the others as a conversation says:
    /// where [#clients(Class, Class, Class)] is too simple.
    public Setup programs(Class<? extends Conversation<?>> conversation, Class<?>... roles) {
        RepeatedSettings.report(programs().isPresent(), "programs", "is ignored. Merge the calls");
        return assuming(List.of(new Programs(conversation, Set.of(roles))));
    }

    /// Declares that the protocol recovers from lost packets and recognizes repeated client
    /// requests, whatever its network. Generated servers may then drop packets for a peer that is
    /// down. The declaration is trusted: check it with [Faults#drops] and [Faults#duplicates].
    public Setup handlingRetries() {
        return assuming(List.of(new Deployment.HandlesRetries()));
    }

    /// Returns whether [#handlingRetries] was declared.
    public boolean handlesRetries() {
        return !assumed(Deployment.HandlesRetries.class).isEmpty();
    }

    /// Returns whether a running server may receive a client's request more than once.
    public boolean toleratesDuplicates() {
        return !network.consumes() || faults().duplicates() > 0 || handlesRetries();
    }

    /// Declares that servers evict sessions with a [SessionTable]. Generated clients then derive
    /// request numbers from their clocks, so the numbers increase but are not consecutive.
    public Setup boundingSessions() {
        return assuming(List.of(new Deployment.BoundsSessions()));
    }

    /// Returns whether [#boundingSessions] was declared.
    public boolean boundsSessions() {
        return !assumed(Deployment.BoundsSessions.class).isEmpty();
    }

    /// Makes generated clients reject requests with more characters than this `int` parameter.
    public Setup requestLimit(String parameter) {
        RepeatedSettings.report(requestLimit().isPresent(), "requestLimit", "is ignored");
        return assuming(List.of(new Deployment.RequestLimit(parameter)));
    }

    /// Returns the name of the parameter that limits the length of requests.
    public Optional<String> requestLimit() {
        return assumed(Deployment.RequestLimit.class).stream()
                .map(Deployment.RequestLimit::parameter)
                .findFirst();
    }

    /// The conversations of programs outside, when there are any.
    public Optional<Programs> programs() {
        return assumed(Programs.class).stream().findFirst();
    }

    /// True when the hosts of this role are programs outside.
    public boolean isOutside(Class<?> role) {
        return clients().filter(it -> it.role() == role).isPresent()
                || programs().filter(it -> it.roles().contains(role)).isPresent();
    }

    /// True when programs outside ask the hosts.
    public boolean serves() {
        return clients().isPresent() || programs().isPresent();
    }

    /// How programs outside talk to the hosts, when they do.
    public Optional<Clients> clients() {
        return assumed(Clients.class).stream().findFirst();
    }

    /// What may happen that no host does: what goes wrong, and the ticks of clocks.
    public Faults faults() {
        return assumed(Faults.class).stream().findFirst().orElseGet(Faults::new);
    }

    private Setup assuming(List<? extends Assumption> more) {
        var all = new ArrayList<>(assumptions);
        all.addAll(more);
        return new Setup(roles, network, shared, ghost, agreements, all);
    }

    <T> List<T> assumed(Class<T> kind) {
        return assumptions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /// True when all hosts may start in these states together.
    ///
    /// @param starts a state for each host, then the shared variables, if there are any
    public boolean allows(List<?> starts) {
        return new StartConditions(this).allow(starts);
    }

    /// Where the `where` is written that allows none of these starts; the first, when it takes several.
    ///
    /// @param starts of which [#allows] is false of each
    public Optional<StackTraceElement> excluding(List<? extends List<?>> starts) {
        return new StartConditions(this).excluding(starts);
    }
}
