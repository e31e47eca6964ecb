package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.RepeatedSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// The configuration of a protocol: its hosts, network, initial states, faults and fairness. It
/// is immutable: each builder method returns a copy.
///
/// ```java
/// return new Setup()
///         .hosts(Host.class, 3, at -> Outcome.to(new Host(at.index() == 0)))
///         .over(Network.ORDERED)
///         .weaklyFair(HandOn.class)
///         .fairDelivery();
/// ```
///
/// Repeating a setting causes a warning, and has this effect:
///
/// - A second `over`, `shared` or `clocks` replaces the first, as does a second `ghost` of the same
///   class.
/// - A second `clients` or `programs` is ignored.
/// - A second `faults` adds to the first, and a positive budget replaces the earlier budget of
///   that fault, even a higher one. Call [#withoutFaults] first to replace all faults.
/// - Partitions of other kinds are added, and all kinds share the larger budget.
///
/// @param shared the possible initial values of the shared variables; empty if there are none
/// @param ghost the initial ghost variables, if any; see [#ghosts]
/// @param agreements conditions that restrict the combinations of initial states
/// @param assumptions all other declarations, such as symmetry, fairness and faults
public record Setup(
        List<Role<?>> roles,
        Network network,
        List<Object> shared,
        Optional<Ghost<?>> ghost,
        List<Agreement<?, ?>> agreements,
        List<Assumption> assumptions) {

    /// A set of hosts with the same state type, such as the acceptors in Paxos.
    ///
    /// @param state the host state class, which also names the role
    /// @param hosts the number of hosts
    /// @param start returns a host's possible initial states, with any initially sent messages
    public record Role<H>(Class<H> state, int hosts, Function<Local, Outcome<H>> start) {

        private static final int MAX_HOSTS = 10_000;

        public Role {
            if (hosts < 0) {
                throw new IllegalArgumentException(
                        "the role %s has %s hosts; use 0 or more"
                                .formatted(state.getSimpleName(), hosts));
            }
            if (hosts > MAX_HOSTS) {
                throw new IllegalArgumentException(
                        "a role can have at most %s hosts, but %s has %s; use fewer hosts"
                                .formatted(MAX_HOSTS, state.getSimpleName(), hosts));
            }
        }

        /// Returns the name of the state class with a lowercase first letter.
        public String name() {
            return nameOf(state);
        }

        static String nameOf(Class<?> stateClass) {
            var simpleName = stateClass.getSimpleName();
            return Character.toLowerCase(simpleName.charAt(0)) + simpleName.substring(1);
        }
    }

    /// A condition on the initial states of each pair of hosts from two roles, or of each host
    /// and the shared variables.
    ///
    /// @param written the source location of the declaration, if known
    public record Agreement<A, B>(
            Class<A> one,
            Class<B> other,
            BiPredicate<A, B> holds,
            Optional<StackTraceElement> written) {

        /// Creates a condition without a source location.
        public Agreement(
                Class<A> firstStateClass, Class<B> secondStateClass, BiPredicate<A, B> condition) {
            this(firstStateClass, secondStateClass, condition, Optional.empty());
        }
    }

    /// A condition on the initial states of each pair of hosts in one role, lower index first.
    ///
    /// @param written the source location of the declaration, if known
    public record PairAgreement<H>(
            Class<H> role, BiPredicate<At<H>, At<H>> holds, Optional<StackTraceElement> written)
            implements Assumption {}

    /// Declares that every state is a valid terminal state; see [#mayStop].
    public record MayStop() implements Assumption {}

    /// A set of interchangeable hosts or values, for symmetry reduction.
    public sealed interface Symmetry extends Assumption {

        /// Symmetry among the hosts with the given state class.
        record OfHosts(Class<?> state) implements Symmetry {}

        /// Symmetry among values that the protocol compares only for equality.
        ///
        /// @param values distinct records or enum constants
        record OfValues(List<?> values) implements Symmetry {

            public OfValues {
                values = List.copyOf(values);
                for (var value : values) {
                    if (!(value instanceof Record || value instanceof Enum<?>)) {
                        throw new IllegalArgumentException(
                                "the symmetric value %s has the type %s; use a record or an enum"
                                        .formatted(value, value.getClass().getName()));
                    }
                }
                if (Set.copyOf(values).size() < values.size()) {
                    throw new IllegalArgumentException(
                            "the symmetric values contain duplicates; list each value once: "
                                    + values);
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

    /// Creates a setup with no hosts and the network [Network#UNORDERED_DUPLICATING].
    public Setup() {
        this(
                List.of(),
                Network.UNORDERED_DUPLICATING,
                List.of(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    /// Adds a role with `hostCount` hosts. `initialOutcome` returns each host's initial state,
    /// or several with [Outcome#oneOf].
    public <H> Setup hosts(
            Class<H> stateClass, int hostCount, Function<Local, Outcome<H>> initialOutcome) {
        var allRoles = new ArrayList<>(roles);
        allRoles.add(new Role<>(stateClass, hostCount, initialOutcome));
        return new Setup(allRoles, network, shared, ghost, agreements, assumptions);
    }

    /// Sets the network model.
    public Setup over(Network networkModel) {
        RepeatedSettings.reportIfReplaced(
                network != networkModel && network != new Setup().network, "over");
        return new Setup(roles, networkModel, shared, ghost, agreements, assumptions);
    }

    /// Limits the packets in flight from one host to another: a step that exceeds it is blocked.
    public Setup capacity(int maxPackets) {
        RepeatedSettings.reportIfReplaced(Capacity.of(this).isPresent(), "capacity");
        return withAssumptions(List.of(new Capacity(maxPackets)));
    }

    /// Declares shared variables and their possible initial values.
    ///
    /// A single collection lists the initial values, unless the actions declare the shared
    /// variables to be such a collection.
    public Setup shared(Object firstInitialValue, Object... otherInitialValues) {
        RepeatedSettings.reportIfReplaced(!shared.isEmpty(), "shared");
        var initialValues = new ArrayList<>();
        initialValues.add(firstInitialValue);
        initialValues.addAll(List.of(otherInitialValues));
        return new Setup(roles, network, initialValues, ghost, agreements, assumptions);
    }

    /// Allows the protocol to stop in any state, so that no state is a deadlock. This is
    /// equivalent to a [Final] claim that always holds. Liveness claims are not affected.
    public Setup mayStop() {
        return withAssumptions(List.of(new MayStop()));
    }

    /// Returns whether [#mayStop] was declared.
    public boolean allowsStopping() {
        return assumptions.contains(new MayStop());
    }

    /// Declares a ghost and its initial value. Call it once for each class of ghost.
    public Setup ghost(Ghost<?> initialGhost) {
        var all = new ArrayList<>(ghosts());
        for (var added : Ghosts.in(initialGhost)) {
            RepeatedSettings.reportIfReplaced(
                    all.removeIf(it -> it.getClass() == added.getClass()), "ghost");
            all.add(added);
        }
        return new Setup(roles, network, shared, Ghosts.of(all), agreements, assumptions);
    }

    /// Returns the initial value of each ghost.
    public List<Ghost<?>> ghosts() {
        return ghost.map(Ghosts::in).orElse(List.of());
    }

    /// Removes all ghosts, for a check in which no claim reads them.
    public Setup withoutGhost() {
        return new Setup(roles, network, shared, Optional.empty(), agreements, assumptions);
    }

    /// Restricts the initial states to those in which `condition` is true for every pair of
    /// distinct hosts from the two roles.
    ///
    /// If the roles are the same, each pair is tested in both orders. Either class may also be
    /// that of the shared variables.
    public <A, B> Setup where(
            Class<A> firstStateClass, Class<B> secondStateClass, BiPredicate<A, B> condition) {
        var allAgreements = new ArrayList<>(agreements);
        allAgreements.add(
                new Agreement<>(firstStateClass, secondStateClass, condition, callerLocation()));
        return new Setup(roles, network, shared, ghost, allAgreements, assumptions);
    }

    /// Restricts the initial states to those in which `condition` is true for every pair of hosts
    /// in the role. Each pair is tested once, lower index first.
    public <H> Setup where(Class<H> role, BiPredicate<At<H>, At<H>> condition) {
        return withAssumptions(List.of(new PairAgreement<>(role, condition, callerLocation())));
    }

    /// Returns the stack frame of the model code that called the current `Setup` method.
    private static Optional<StackTraceElement> callerLocation() {
        return StackWalker.getInstance()
                .walk(frames -> frames.skip(2).findFirst())
                .map(StackWalker.StackFrame::toStackTraceElement);
    }

    /// Declares the hosts of a role interchangeable: permuting them affects no action or claim.
    /// Symmetry reduction can then merge states that differ only by such a permutation, and it
    /// validates the declaration during the search.
    public Setup symmetric(Class<?> role) {
        return withSymmetry(new Symmetry.OfHosts(role));
    }

    /// Declares records or enum constants interchangeable, for symmetry reduction.
    public Setup symmetric(List<?> values) {
        return withSymmetry(new Symmetry.OfValues(values));
    }

    private Setup withSymmetry(Symmetry symmetry) {
        return withAssumptions(List.of(symmetry));
    }

    /// Returns the declared symmetries.
    public List<Symmetry> symmetries() {
        return assumptionsOfType(Symmetry.class);
    }

    /// Assumes weak fairness for each action on each host: if it stays enabled, it is
    /// eventually taken.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup weaklyFair(Class<? extends Action<?>>... actions) {
        return withAssumptions(Stream.of(actions).<Fairness>map(Fairness.Weak::new).toList());
    }

    /// Assumes strong fairness for each action on each host: if it is enabled infinitely often,
    /// it is taken infinitely often.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup stronglyFair(Class<? extends Action<?>>... actions) {
        return withAssumptions(Stream.of(actions).<Fairness>map(Fairness.Strong::new).toList());
    }

    /// Assumes weak fairness for the disjunction of the actions, on each host.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup weaklyFairOneOf(Class<? extends Action<?>>... actions) {
        return withAssumptions(
                List.of(new Fairness.OneOf(List.of(actions), false, Optional.empty())));
    }

    /// Assumes strong fairness for the disjunction of the actions, on each host.
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup stronglyFairOneOf(Class<? extends Action<?>>... actions) {
        return withAssumptions(
                List.of(new Fairness.OneOf(List.of(actions), true, Optional.empty())));
    }

    /// Assumes weak fairness, on each host, for the steps whose action and state satisfy
    /// `condition`.
    public <S, A extends Action<S>> Setup weaklyFairWhen(
            Class<A> action, BiPredicate<A, S> condition) {
        return withAssumptions(List.of(Fairness.OneOf.conditional(action, condition, false)));
    }

    /// Assumes strong fairness, on each host, for the steps whose action and state satisfy
    /// `condition`.
    public <S, A extends Action<S>> Setup stronglyFairWhen(
            Class<A> action, BiPredicate<A, S> condition) {
        return withAssumptions(List.of(Fairness.OneOf.conditional(action, condition, true)));
    }

    /// Assumes that a packet that can be received infinitely often is eventually received.
    public Setup fairDelivery() {
        return withAssumptions(List.of(new Fairness.Delivery()));
    }

    /// Assumes that if a lossy network loses the last copy in flight of a packet infinitely
    /// often, then that packet is received infinitely often. [#fairDelivery] alone lets the
    /// network lose every copy while the receiver is busy.
    ///
    /// A loss is exempt if the destination is down, a partition cuts the link, or a [FairOnly]
    /// assumption excludes the packet.
    public Setup fairLoss() {
        return withAssumptions(List.of(Fairness.LOSS));
    }

    /// Assumes that every clock keeps ticking while it can.
    public Setup fairClocks() {
        return withAssumptions(List.of(new Fairness.Clocks()));
    }

    /// Every crashed host eventually restarts.
    public Setup fairRestart() {
        return withAssumptions(List.of(new Fairness.Restart()));
    }

    /// Every partition eventually heals.
    public Setup fairHealing() {
        return withAssumptions(List.of(new Fairness.Healing()));
    }

    /// Declares these constraints or step constraints to be [assumptions][AssumedBound].
    @SafeVarargs
    @SuppressWarnings("varargs") // they are copied
    public final Setup assume(String reason, Class<? extends Claim>... constraints) {
        return withAssumptions(
                Stream.of(constraints)
                        .map(it -> new AssumedBound(Optional.of(it), reason))
                        .toList());
    }

    /// Declares the end of time at the clocks' last tick to be an [assumption][AssumedBound].
    public Setup assumeLastTick(String reason) {
        return withAssumptions(List.of(new AssumedBound(Optional.empty(), reason)));
    }

    /// Assumes round-robin scheduling, which makes every action of every host weakly fair.
    public Setup roundRobin() {
        return withAssumptions(List.of(new Fairness.RoundRobin()));
    }

    /// Returns the fairness assumptions.
    public List<Fairness> fairness() {
        return assumptionsOfType(Fairness.class);
    }

    /// Adds these faults to those of earlier calls. A positive budget replaces an earlier one.
    public Setup faults(Faults faults) {
        return withFaults(faults().mergeWith(faults));
    }

    /// Removes the faults of earlier calls, for a model that adapts another. Clocks remain.
    public Setup withoutFaults() {
        return withFaults(faults().clocks().map(new Faults()::withClocks).orElseGet(Faults::new));
    }

    private Setup withFaults(Faults faults) {
        var otherAssumptions =
                assumptions.stream().filter(assumption -> !(assumption instanceof Faults)).toList();
        return new Setup(roles, network, shared, ghost, agreements, otherAssumptions)
                .withAssumptions(List.of(faults));
    }

    /// Gives each host a clock that runs from 0 to `lastTick`, with unlimited skew.
    public Setup clocks(int lastTick) {
        return clocks(lastTick, lastTick);
    }

    /// Gives each host a clock that runs from 0 to `lastTick`. Any two differ by at most `maxSkew`.
    public Setup clocks(int lastTick, int maxSkew) {
        return withFaults(faults().withClocks(new Faults.Clocks(lastTick, maxSkew)));
    }

    /// Declares a role of external clients, and the messages that they send and receive; see
    /// [Clients].
    public Setup clients(
            Class<?> role,
            Class<? extends Message> requestType,
            Class<? extends Message> replyType) {
        RepeatedSettings.reportIfRepeated(
                clients().isPresent(), "clients", "is ignored. Use .programs(…)");
        return withAssumptions(List.of(new Clients(role, requestType, replyType)));
    }

    /// Declares roles of external clients with custom logic, for protocols that need more than
    /// [#clients(Class, Class, Class)].
    public Setup programs(Class<? extends Conversation<?>> conversationClass, Class<?>... roles) {
        RepeatedSettings.reportIfRepeated(
                programs().isPresent(), "programs", "is ignored. Merge the calls");
        return withAssumptions(List.of(new Programs(conversationClass, Set.of(roles))));
    }

    /// Declares that the protocol recovers from lost packets and recognizes repeated client
    /// requests, whatever its network. Generated servers may then drop packets for a peer that is
    /// down. The declaration is trusted: check it with [Faults#drops] and [Faults#duplicates].
    /// On [Network#CONNECTIONS], it concerns only the requests of clients.
    public Setup handlingRetries() {
        return withAssumptions(List.of(new Deployment.HandlesRetries()));
    }

    /// Returns whether [#handlingRetries] was declared.
    public boolean handlesRetries() {
        return !assumptionsOfType(Deployment.HandlesRetries.class).isEmpty();
    }

    /// Returns whether a running server may drop packets for a peer without reporting it.
    public boolean toleratesLoss() {
        return network != Network.CONNECTIONS
                && (!network.consumes() || network.loses() || handlesRetries());
    }

    /// Returns whether a running server may receive a client's request more than once.
    public boolean toleratesDuplicates() {
        return !network.consumes() || faults().duplicates() > 0 || handlesRetries();
    }

    /// Declares that servers evict sessions with a [SessionTable]. Generated clients then derive
    /// request numbers from their clocks, so the numbers increase but are not consecutive.
    public Setup boundingSessions() {
        return withAssumptions(List.of(new Deployment.BoundsSessions()));
    }

    /// Returns whether [#boundingSessions] was declared.
    public boolean boundsSessions() {
        return !assumptionsOfType(Deployment.BoundsSessions.class).isEmpty();
    }

    /// Makes generated clients reject requests with more characters than this `int` parameter.
    public Setup requestLimit(String parameterName) {
        RepeatedSettings.reportIfRepeated(requestLimit().isPresent(), "requestLimit", "is ignored");
        return withAssumptions(List.of(new Deployment.RequestLimit(parameterName)));
    }

    /// Returns the name of the parameter that limits the length of requests.
    public Optional<String> requestLimit() {
        return assumptionsOfType(Deployment.RequestLimit.class).stream()
                .map(Deployment.RequestLimit::parameter)
                .findFirst();
    }

    /// Returns the declaration of clients with custom logic, if any.
    public Optional<Programs> programs() {
        return assumptionsOfType(Programs.class).stream().findFirst();
    }

    /// Returns true if the role represents external clients.
    public boolean isOutside(Class<?> role) {
        return clients().filter(it -> it.role() == role).isPresent()
                || programs().filter(it -> it.roles().contains(role)).isPresent();
    }

    /// Returns true if the protocol has external clients.
    public boolean serves() {
        return clients().isPresent() || programs().isPresent();
    }

    /// Returns the declaration of request-reply clients, if any.
    public Optional<Clients> clients() {
        return assumptionsOfType(Clients.class).stream().findFirst();
    }

    /// Returns true if the network has connections, and a crash or a reset can break one.
    public boolean breaksConnections() {
        var faults = faults();
        return network == Network.CONNECTIONS
                && (faults.resets() > 0 || faults.crashes().stream().anyMatch(it -> it.most() > 0));
    }

    /// Returns the fault model, including the clocks.
    public Faults faults() {
        return assumptionsOfType(Faults.class).stream().findFirst().orElseGet(Faults::new);
    }

    private Setup withAssumptions(List<? extends Assumption> newAssumptions) {
        var allAssumptions = new ArrayList<>(assumptions);
        allAssumptions.addAll(newAssumptions);
        return new Setup(roles, network, shared, ghost, agreements, allAssumptions);
    }

    <T> List<T> assumptionsOfType(Class<T> assumptionType) {
        return assumptions.stream()
                .filter(assumptionType::isInstance)
                .map(assumptionType::cast)
                .toList();
    }

    /// Returns true if an initial state satisfies all `where` conditions.
    ///
    /// @param initialStates the state of each host, followed by the shared variables, if any
    public boolean allows(List<?> initialStates) {
        return new InitialStateConditions(this).allowsInitialState(initialStates);
    }

    /// Returns the source location of the `where` condition that excludes all the given initial
    /// states, or of the first condition if no single one does.
    ///
    /// @param initialStates initial states that [#allows] rejects
    public Optional<StackTraceElement> excluding(List<? extends List<?>> initialStates) {
        return new InitialStateConditions(this).findExcludingLocation(initialStates);
    }
}
