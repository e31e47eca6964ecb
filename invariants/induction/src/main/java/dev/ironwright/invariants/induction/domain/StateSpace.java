package dev.ironwright.invariants.induction.domain;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.formula.SharedPart;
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
import java.util.Optional;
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
///
/// Shared variables that are split take one slot for each [SharedPart].
public final class StateSpace implements FactTable {
    private final Instance instance;
    private final ObservedValues observedValues;
    private final boolean usesOnlyObservedPackets;
    private final TypeDomainEnumerator typeValues;
    private final StateEquivalence equivalence;
    private final List<Object> facts = new ArrayList<>();
    private final List<Integer> slotOfFact = new ArrayList<>();
    private final List<Integer> firstFactOfSlot = new ArrayList<>(List.of(0));
    private final List<Map<Object, Integer>> factIdsBySlot = new ArrayList<>();
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final Map<Class<?>, List<Object>> valuesByType = new HashMap<>();
    private final Set<Class<?>> messageClasses = new LinkedHashSet<>();
    private final Set<PacketRoute> openRoutes = new HashSet<>();
    private final List<GlobalState> initialStates;
    private final Optional<ElementReads> elementReads;
    private final int sharedSlot;
    private final int ghostSlot;
    private final int environmentSlot;

    private record PacketRoute(HostId source, HostId destination, Class<?> messageClass) {}

    /// @param maxDomainSize the size above which a domain is restricted to its observed values;
    ///     0 also restricts the packets to the observed ones
    public StateSpace(Instance instance, ObservedValues observedValues, int maxDomainSize) {
        this.instance = instance;
        this.observedValues = observedValues;
        usesOnlyObservedPackets = maxDomainSize == 0;
        typeValues = new TypeDomainEnumerator(instance.domains(), observedValues, maxDomainSize);
        equivalence = StateEquivalence.of(instance.model());
        initialStates = new SuccessorGenerator(instance).initialStates();
        for (int hostIndex = 0; hostIndex < hostCount(); hostIndex++) {
            int slot = hostIndex;
            addSlot(
                    Stream.of(instance.role(hostIndex).state()),
                    state -> state.hosts().get(slot).state());
        }
        var setup = instance.setup();
        sharedSlot = setup.shared().isEmpty() ? -1 : slotCount();
        elementReads = observedValues.sharedLayout().map(it -> new ElementReads(this, it));
        if (elementReads.isPresent()) {
            addPartSlots(elementReads.get());
        } else if (sharedSlot >= 0) {
            addSlot(sharedTypes(), state -> state.shared().orElseThrow());
        }
        ghostSlot =
                setup.ghost().isEmpty()
                        ? -1
                        : addSlot(
                                Stream.of(setup.ghost().get().getClass()),
                                state -> state.ghost().orElseThrow());
        environmentSlot = setup.faults().happen() ? addSlot(reachableEnvironments()) : -1;
    }

    private void addPartSlots(ElementReads reads) {
        var valuesByGroup = new HashMap<SharedPart.Group, List<List<Object>>>();
        var initialValues =
                initialStates.stream()
                        .map(state -> requireInDeclaredDomain(state.shared().orElseThrow()))
                        .map(shared -> reads.layout().split(shared).orElseThrow())
                        .toList();
        for (var part : reads.layout().initialParts()) {
            var domain = new ArrayList<SharedPart>();
            valuesByGroup
                    .computeIfAbsent(part.group(), typeValues::valuesOf)
                    .forEach(values ->
                            domain.add(
                                    new SharedPart(part.group(), part.key(), List.copyOf(values))));
            initialValues.forEach(parts -> domain.add(parts.get(slotCount() - sharedSlot)));
            domain.removeIf(it -> !it.group().isKeyed() && !reads.isAccepted(it));
            addSlot(domain);
        }
    }

    private Stream<Class<?>> sharedTypes() {
        return Stream.concat(
                        instance.setup().shared().stream(),
                        observedValues.addedValuesOfType(Object.class).stream())
                .<Class<?>>map(Object::getClass)
                .filter(type ->
                        instance.setup().shared().stream().anyMatch(type::isInstance)
                                || instance.model().actions().stream()
                                        .flatMap(action -> action.shared().stream())
                                        .anyMatch(declaredType ->
                                                declaredType.isAssignableFrom(type)))
                .distinct();
    }

    private int addSlot(
            Stream<Class<?>> valueClasses, Function<GlobalState, Object> initialValueOf) {
        var domain = new ArrayList<>();
        valueClasses.forEach(type -> domain.addAll(valuesOf(type)));
        for (var state : initialStates) {
            domain.add(requireInDeclaredDomain(initialValueOf.apply(state)));
        }
        return addSlot(domain);
    }

    private Object requireInDeclaredDomain(Object value) {
        if (!isInDeclaredDomain(value)) {
            throw new InductionException(
                    ("the initial value %s is outside its declared domain. Correct the @In,"
                                    + " @Range or @AtMost annotations of its record.")
                            .formatted(value));
        }
        return value;
    }

    private List<Object> valuesOf(Class<?> type) {
        return valuesByType.computeIfAbsent(type, typeValues::valuesOf);
    }

    private int addSlot(Collection<?> domain) {
        int slot = factIdsBySlot.size();
        var factIdsByValue = new HashMap<Object, Integer>();
        for (var value : domain) {
            if (factIdsByValue.putIfAbsent(lookupKeyOf(value), facts.size()) == null) {
                facts.add(slot < hostCount() ? new At<>(instance.hosts().get(slot), value) : value);
                slotOfFact.add(slot);
            }
        }
        factIdsBySlot.add(factIdsByValue);
        firstFactOfSlot.add(facts.size());
        return slot;
    }

    /// As in the explorer, equal environments are one state, whatever the order of the faults.
    private Object lookupKeyOf(Object value) {
        return value instanceof Environment
                ? value
                : equivalence.wrap(value instanceof SharedPart part ? part.values() : value);
    }

    /// Enumerates the reachable states of the environment, that is, of the faults and clocks.
    /// The result is exact, because the environment changes independently of the hosts.
    private Collection<Environment> reachableEnvironments() {
        var environmentRules = new Environments(instance);
        var visitedEnvironments = new LinkedHashSet<Environment>();
        var queue = new ArrayDeque<>(List.of(Environments.calm(instance)));
        while (!queue.isEmpty()) {
            HangGuard.checkDeadline();
            var environment = queue.remove();
            if (!visitedEnvironments.add(environment)) {
                continue;
            }
            if (visitedEnvironments.size() > InductionLimits.DEFAULT.maxValuesPerType()) {
                throw new InductionException(
                        "the faults and clocks have too many states. Lower their budgets.");
            }
            environmentRules
                    .after(environment)
                    .forEach(transition -> queue.add(transition.after()));
            instance.hosts().stream()
                    .filter(host -> mayCrash(environment, host))
                    .forEach(host -> queue.add(Environments.crashed(environment, host)));
            // A network that has these faults by itself never spends their budgets.
            var network = instance.setup().network();
            if (network.consumes() && !network.loses() && environment.left().drops() > 0) {
                queue.add(Environments.dropped(environment));
            }
            if (network.consumes() && environment.left().duplicates() > 0) {
                queue.add(Environments.doubled(environment));
            }
        }
        return visitedEnvironments;
    }

    public static boolean mayCrash(Environment environment, HostId host) {
        return environment.isUp(host)
                && environment.left().crashes().getOrDefault(host.role(), 0) > 0;
    }

    /// Adds every packet that has the same source, destination and message class as the given one.
    ///
    /// @return the facts of the new packets
    public List<Integer> openRoute(Packet<?> examplePacket) {
        var type = examplePacket.message().getClass();
        var addedFactIds = new ArrayList<Integer>();
        if (instance.indexOf(examplePacket.destination()) >= 0
                && openRoutes.add(
                        new PacketRoute(
                                examplePacket.source(), examplePacket.destination(), type))) {
            messageClasses.add(type);
            for (var message : valuesOf(type)) {
                var packet =
                        new Packet<>(
                                examplePacket.source(),
                                examplePacket.destination(),
                                (Message) message);
                if (!usesOnlyObservedPackets || observedValues.contains(packet)) {
                    addPacket(packet, addedFactIds);
                }
            }
        }
        return addedFactIds;
    }

    /// Adds the packets of the initial states and their routes, and returns their facts.
    public List<Integer> openInitialRoutes() {
        var addedFactIds = new ArrayList<Integer>();
        for (var state : initialStates) {
            for (var packet : state.network()) {
                requireInDeclaredDomain(packet);
                addedFactIds.addAll(openRoute(packet));
                addPacket(packet, addedFactIds);
            }
        }
        return addedFactIds;
    }

    private void addPacket(Packet<?> packet, List<Integer> addedFactIds) {
        if (packetIds.putIfAbsent(equivalence.wrap(packet), facts.size()) == null) {
            addedFactIds.add(facts.size());
            facts.add(packet);
            facts.add(new SecondCopy(packet));
        }
    }

    /// Returns whether a packet, or the value of a slot, satisfies the model's annotations.
    public boolean isInDeclaredDomain(Object value) {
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
    public Object factAt(int factId) {
        return facts.get(factId);
    }

    public List<GlobalState> initialStates() {
        return initialStates;
    }

    public int hostCount() {
        return instance.hosts().size();
    }

    /// Returns the analysis of reads, if the shared variables are split.
    public Optional<ElementReads> elementReads() {
        return elementReads;
    }

    /// Returns the slots of the parts of the shared variables; none if they are not split.
    public IntStream partSlots() {
        return IntStream.range(
                sharedSlot,
                sharedSlot + elementReads.map(it -> it.layout().initialParts().size()).orElse(0));
    }

    /// Returns the first slot of the shared variables, or -1.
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

    public int slotCount() {
        return factIdsBySlot.size();
    }

    /// Returns the first fact of a slot; for [#slotCount()], the first fact of a packet.
    public int firstFactId(int slot) {
        return firstFactOfSlot.get(slot);
    }

    public int domainSize(int slot) {
        return firstFactId(slot + 1) - firstFactId(slot);
    }

    public IntStream factIdsOf(int slot) {
        return IntStream.range(firstFactId(slot), firstFactId(slot + 1));
    }

    /// Returns the slot of a fact, or -1 if the fact is about a packet.
    public int slotOf(int factId) {
        return factId < slotOfFact.size() ? slotOfFact.get(factId) : -1;
    }

    /// Returns the value of a slot's fact, without the id of the host.
    public Object valueOfFact(int factId) {
        return facts.get(factId) instanceof At<?> host ? host.state() : facts.get(factId);
    }

    /// Returns the fact that a slot has a value, or -1 if the value is outside the domain.
    public int factIdOf(int slot, Object value) {
        return factIdsBySlot.get(slot).getOrDefault(lookupKeyOf(value), -1);
    }

    /// Returns the fact that a packet is in flight, or -1 if it is outside the domain. The fact of
    /// its second copy is the next one.
    public int factIdOf(Packet<?> packet) {
        return packetIds.getOrDefault(equivalence.wrap(packet), -1);
    }

    public Packet<?> packetOfFact(int factId) {
        return (Packet<?>) facts.get(factId);
    }

    /// Returns the facts that packets are in flight.
    public IntStream packetFactIds() {
        return IntStream.iterate(
                firstFactId(slotCount()), factId -> factId < facts.size(), factId -> factId + 2);
    }

    /// Returns the classes of the messages that can be in the network.
    public Set<Class<?>> messageClasses() {
        return messageClasses;
    }

    /// Returns the name of a slot in reports.
    public String slotName(int slot) {
        if (slot < hostCount()) {
            return instance.hosts().get(slot).toString();
        }
        if (factAt(firstFactId(slot)) instanceof SharedPart part) {
            return part.name();
        }
        return slot == sharedSlot ? "shared" : slot == ghostSlot ? "ghost" : "environment";
    }

    /// Returns the number of values of each slot and message class.
    public List<DomainSize> domainSizes() {
        var domainSizes = new ArrayList<DomainSize>();
        for (int slot = 0; slot < slotCount(); slot++) {
            if (!(factAt(firstFactId(slot)) instanceof SharedPart part
                    && part.values().isEmpty())) {
                domainSizes.add(new DomainSize(slotName(slot), domainSize(slot)));
            }
        }
        for (var type : messageClasses) {
            long packetCount =
                    packetFactIds()
                            .filter(factId -> type.isInstance(packetOfFact(factId).message()))
                            .count();
            domainSizes.add(new DomainSize(type.getSimpleName() + " packets", (int) packetCount));
        }
        return domainSizes;
    }

    /// Returns the number of type-correct states, ignoring copies of packets.
    public BigInteger stateCount() {
        return IntStream.range(0, slotCount())
                .mapToObj(slot -> BigInteger.valueOf(domainSize(slot)))
                .reduce(BigInteger.ONE, BigInteger::multiply)
                .shiftLeft(packetIds.size());
    }

    /// Returns the domains that were derived from exploration or restricted.
    public List<FieldDomain> derivedDomains() {
        return typeValues.derivedDomains();
    }

    /// Returns whether the state is a single variable that was restricted to its reachable values.
    /// Every true invariant is then inductive.
    public boolean hasOnlyReachableStates() {
        return slotCount() == 1
                && packetIds.isEmpty()
                && derivedDomains().stream().anyMatch(FieldDomain::isRestricted)
                && factIdsOf(0)
                        .mapToObj(this::valueOfFact)
                        .allMatch(it ->
                                observedValues.valuesAt(DomainSite.of(it.getClass())).contains(it));
    }

    /// Names the largest domain and the bounds to lower.
    public String sizeReductionAdvice() {
        return typeValues.sizeReductionAdvice();
    }
}
