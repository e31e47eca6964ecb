package dev.ironwright.invariants.induction.domain;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The type-correct states of a model, given by the domain of each state variable and the set
/// of possible packets.
///
/// The variables (*slots*) are the hosts' states, then the shared variables, the ghost variables
/// and the environment, if present. Each value of a slot is a fact. Each packet has two facts,
/// which follow those of the slots: that it is in flight, and that a second copy is. Senders cannot
/// be forged, so packets are limited to the routes on which some step sends.
public final class StateSpace implements Facts {
    private final Instance instance;
    private final ObservedValues observedValues;
    private final boolean observedOnly;
    private final TypeValues typeValues;
    private final StateEquivalence equivalence;
    private final List<Object> facts = new ArrayList<>();
    private final List<Integer> slotOfFact = new ArrayList<>();
    private final List<Integer> firstFactOfSlot = new ArrayList<>(List.of(0));
    private final List<Map<Object, Integer>> factIdsBySlot = new ArrayList<>();
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final Map<Class<?>, List<Object>> valuesByType = new HashMap<>();
    private final Set<Class<?>> messageClasses = new LinkedHashSet<>();
    private final Set<Route> routes = new HashSet<>();
    private final List<GlobalState> initial;
    private final int sharedSlot;
    private final int ghostSlot;
    private final int environmentSlot;

    private record Route(HostId source, HostId destination, Class<?> message) {}

    /// @param limit the size above which a domain is restricted to its observed values; 0 also
    ///     restricts the packets to the observed ones
    public StateSpace(Instance instance, ObservedValues observedValues, int limit) {
        this.instance = instance;
        this.observedValues = observedValues;
        observedOnly = limit == 0;
        typeValues = new TypeValues(instance.domains(), observedValues, limit);
        equivalence = StateEquivalence.of(instance.model());
        initial = new Stepper(instance).initial();
        for (int host = 0; host < hosts(); host++) {
            int slot = host;
            addSlot(
                    Stream.of(instance.role(host).state()),
                    state -> state.hosts().get(slot).state());
        }
        var setup = instance.setup();
        sharedSlot =
                setup.shared().isEmpty()
                        ? -1
                        : addSlot(sharedTypes(), state -> state.shared().orElseThrow());
        ghostSlot =
                setup.ghost().isEmpty()
                        ? -1
                        : addSlot(
                                Stream.of(setup.ghost().get().getClass()),
                                state -> state.ghost().orElseThrow());
        environmentSlot = setup.faults().happen() ? addSlot(environments()) : -1;
    }

    private Stream<Class<?>> sharedTypes() {
        return Stream.concat(
                        instance.setup().shared().stream(),
                        observedValues.added(Object.class).stream())
                .<Class<?>>map(Object::getClass)
                .filter(type ->
                        instance.setup().shared().stream().anyMatch(type::isInstance)
                                || instance.model().actions().stream()
                                        .flatMap(action -> action.shared().stream())
                                        .anyMatch(declared -> declared.isAssignableFrom(type)))
                .distinct();
    }

    private int addSlot(Stream<Class<?>> classes, Function<GlobalState, Object> initialValueOf) {
        var domain = new ArrayList<>();
        classes.forEach(type -> domain.addAll(valuesOf(type)));
        for (var state : initial) {
            domain.add(checkDeclared(initialValueOf.apply(state)));
        }
        return addSlot(domain);
    }

    private Object checkDeclared(Object value) {
        if (!isDeclared(value)) {
            throw new InductionException(
                    ("the initial value %s is outside its declared domain. Correct the @In,"
                                    + " @Range or @AtMost annotations of its record.")
                            .formatted(value));
        }
        return value;
    }

    private List<Object> valuesOf(Class<?> type) {
        return valuesByType.computeIfAbsent(type, typeValues::of);
    }

    private int addSlot(Collection<?> domain) {
        int slot = factIdsBySlot.size();
        var byValue = new HashMap<Object, Integer>();
        for (var value : domain) {
            if (byValue.putIfAbsent(equivalence.wrap(value), facts.size()) == null) {
                facts.add(slot < hosts() ? new At<>(instance.hosts().get(slot), value) : value);
                slotOfFact.add(slot);
            }
        }
        factIdsBySlot.add(byValue);
        firstFactOfSlot.add(facts.size());
        return slot;
    }

    /// Enumerates the reachable states of the environment, that is, of the faults and clocks.
    /// The result is exact, because the environment changes independently of the hosts.
    private Collection<Environment> environments() {
        var environmentRules = new Environments(instance);
        var reachable = new LinkedHashSet<Environment>();
        var queue = new ArrayDeque<>(List.of(Environments.calm(instance)));
        while (!queue.isEmpty()) {
            HangGuard.checkDeadline();
            var environment = queue.remove();
            if (!reachable.add(environment)) {
                continue;
            }
            if (reachable.size() > InductionLimits.DEFAULT.values()) {
                throw new InductionException(
                        "the faults and clocks have too many states. Lower their budgets.");
            }
            environmentRules.after(environment).forEach(next -> queue.add(next.after()));
            instance.hosts().stream()
                    .filter(host -> mayCrash(environment, host))
                    .forEach(host -> queue.add(Environments.crashed(environment, host)));
            if (environment.left().drops() > 0) {
                queue.add(Environments.dropped(environment));
            }
            if (environment.left().duplicates() > 0) {
                queue.add(Environments.doubled(environment));
            }
        }
        return reachable;
    }

    public static boolean mayCrash(Environment environment, HostId host) {
        return environment.isUp(host)
                && environment.left().crashes().getOrDefault(host.role(), 0) > 0;
    }

    /// Adds every packet that has the same source, destination and message class as the given one.
    ///
    /// @return the facts of the new packets
    public List<Integer> open(Packet<?> examplePacket) {
        var type = examplePacket.message().getClass();
        var addedFacts = new ArrayList<Integer>();
        if (instance.indexOf(examplePacket.destination()) >= 0
                && routes.add(
                        new Route(examplePacket.source(), examplePacket.destination(), type))) {
            messageClasses.add(type);
            for (var message : valuesOf(type)) {
                var packet =
                        new Packet<>(
                                examplePacket.source(),
                                examplePacket.destination(),
                                (Message) message);
                if (!observedOnly || observedValues.contains(packet)) {
                    addPacket(packet, addedFacts);
                }
            }
        }
        return addedFacts;
    }

    /// Adds the packets of the initial states and their routes, and returns their facts.
    public List<Integer> openInitial() {
        var addedFacts = new ArrayList<Integer>();
        for (var state : initial) {
            for (var packet : state.network()) {
                checkDeclared(packet);
                addedFacts.addAll(open(packet));
                addPacket(packet, addedFacts);
            }
        }
        return addedFacts;
    }

    private void addPacket(Packet<?> packet, List<Integer> addedFacts) {
        if (packetIds.putIfAbsent(equivalence.wrap(packet), facts.size()) == null) {
            addedFacts.add(facts.size());
            facts.add(packet);
            facts.add(new SecondCopy(packet));
        }
    }

    /// Returns whether a packet, or the value of a slot, satisfies the model's annotations.
    public boolean isDeclared(Object value) {
        return new DeclaredDomains(instance.domains())
                .satisfiesAnnotations(value instanceof Packet<?> packet ? packet.message() : value);
    }

    @Override
    public Instance instance() {
        return instance;
    }

    @Override
    public int size() {
        return facts.size();
    }

    @Override
    public Object fact(int id) {
        return facts.get(id);
    }

    public List<GlobalState> initial() {
        return initial;
    }

    public int hosts() {
        return instance.hosts().size();
    }

    /// Returns the slot of the shared variables, or -1.
    public int sharedSlot() {
        return sharedSlot;
    }

    /// Returns the slot of the ghost variables, or -1.
    public int ghostSlot() {
        return ghostSlot;
    }

    /// Returns the slot of the environment, or -1.
    public int environmentSlot() {
        return environmentSlot;
    }

    public int slots() {
        return factIdsBySlot.size();
    }

    /// Returns the first fact of a slot; for [#slots()], the first fact of a packet.
    public int first(int slot) {
        return firstFactOfSlot.get(slot);
    }

    public int size(int slot) {
        return first(slot + 1) - first(slot);
    }

    public IntStream factsOf(int slot) {
        return IntStream.range(first(slot), first(slot + 1));
    }

    /// Returns the slot of a fact, or -1 if the fact is about a packet.
    public int slotOf(int fact) {
        return fact < slotOfFact.size() ? slotOfFact.get(fact) : -1;
    }

    /// Returns the value of a slot's fact, without the id of the host.
    public Object value(int fact) {
        return facts.get(fact) instanceof At<?> host ? host.state() : facts.get(fact);
    }

    /// Returns the fact that a slot has a value, or -1 if the value is outside the domain.
    public int id(int slot, Object value) {
        return factIdsBySlot.get(slot).getOrDefault(equivalence.wrap(value), -1);
    }

    /// Returns the fact that a packet is in flight, or -1 if it is outside the domain. The fact of
    /// its second copy is the next one.
    public int id(Packet<?> packet) {
        return packetIds.getOrDefault(equivalence.wrap(packet), -1);
    }

    public Packet<?> packet(int fact) {
        return (Packet<?>) facts.get(fact);
    }

    /// Returns the facts that packets are in flight.
    public IntStream packets() {
        return IntStream.iterate(first(slots()), id -> id < facts.size(), id -> id + 2);
    }

    /// Returns the classes of the messages that can be in the network.
    public Set<Class<?>> kinds() {
        return messageClasses;
    }

    /// Returns the name of a slot in reports.
    public String name(int slot) {
        if (slot < hosts()) {
            return instance.hosts().get(slot).toString();
        }
        return slot == sharedSlot ? "shared" : slot == ghostSlot ? "ghost" : "environment";
    }

    /// Returns the number of values of each slot and message class.
    public List<Size> sizes() {
        var sizes = new ArrayList<Size>();
        for (int slot = 0; slot < slots(); slot++) {
            sizes.add(new Size(name(slot), size(slot)));
        }
        for (var type : messageClasses) {
            long count = packets().filter(id -> type.isInstance(packet(id).message())).count();
            sizes.add(new Size(type.getSimpleName() + " packets", (int) count));
        }
        return sizes;
    }

    /// Returns the number of type-correct states, ignoring copies of packets.
    public BigInteger states() {
        return IntStream.range(0, slots())
                .mapToObj(slot -> BigInteger.valueOf(size(slot)))
                .reduce(BigInteger.ONE, BigInteger::multiply)
                .shiftLeft(packetIds.size());
    }

    /// Returns the domains that were derived from exploration or restricted.
    public List<FieldDomain> derived() {
        return typeValues.derived();
    }

    /// Returns whether the state is a single variable that was restricted to its reachable values.
    /// Every true invariant is then inductive.
    public boolean hasOnlyReachableStates() {
        return slots() == 1
                && packetIds.isEmpty()
                && derived().stream().anyMatch(FieldDomain::restricted)
                && factsOf(0)
                        .mapToObj(this::value)
                        .allMatch(it -> observedValues.at(Site.of(it.getClass())).contains(it));
    }

    /// Names the largest domain and the bounds to lower.
    public String advice() {
        return typeValues.advice();
    }
}
