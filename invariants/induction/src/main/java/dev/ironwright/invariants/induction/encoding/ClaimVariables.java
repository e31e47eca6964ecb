package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.invariants.induction.symbolic.SymbolicInputs;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Maps the components of a claim's record to quantified variables, and instantiates the record
/// from their values.
final class ClaimVariables {
    private static final int MAX_SLOT_CHOICES = 1_000_000;

    private final StateSpace stateSpace;
    private final ClaimType claimType;
    private final Constructor<? extends Claim> constructor;
    private final List<VariableRange> variableRanges = new ArrayList<>();
    private final List<Function<Object[], Object>> componentReaders = new ArrayList<>();
    private final List<Integer> packetGroupVariables = new ArrayList<>();
    private final Optional<SymbolicInputs> symbolicInputs;
    private final Optional<Function<Object[], Object>> candidatesReader;
    private boolean readsCollections;

    ClaimVariables(StateSpace stateSpace, ClaimType claimType) {
        this(stateSpace, claimType, Optional.empty());
    }

    /// @param symbolicInputs if present, supplies the collections of hosts and packets
    ClaimVariables(
            StateSpace stateSpace, ClaimType claimType, Optional<SymbolicInputs> symbolicInputs) {
        this.symbolicInputs = symbolicInputs;
        this.stateSpace = stateSpace;
        this.claimType = claimType;
        constructor = Records.constructor(claimType.record());
        claimType
                .components()
                .forEach(component -> componentReaders.add(componentReader(component)));
        candidatesReader =
                claimType
                        .witness()
                        .filter(_ -> !WitnessSearch.isRecognized(claimType.record()))
                        .map(this::candidatesReader);
    }

    private Function<Object[], Object> candidatesReader(Component witness) {
        if (witness instanceof Component.Packets(var messageType)) {
            var reader =
                    addPacketGroups(List.of(PacketGroup.ofMessageType(stateSpace, messageType)));
            return values -> ((Packets<?>) reader.apply(values)).all();
        }
        var stateClass = ((Component.Hosts) witness).state();
        var reader =
                hostsReader(role ->
                        stateClass.isAssignableFrom(role) || role.isAssignableFrom(stateClass));
        return values ->
                List.copyOf(((Hosts<?>) reader.apply(values)).all()).stream()
                        .filter(it -> stateClass.isInstance(it.state()))
                        .toList();
    }

    /// Returns true for a [Witnessed] claim that must be evaluated on each set of candidates.
    boolean readsCandidates() {
        return candidatesReader.isPresent();
    }

    private Function<Object[], Object> componentReader(Component component) {
        var instance = stateSpace.instance();
        return switch (component) {
            case Component.Hosts _, Component.Packets _ ->
                    addQuantifiedVariable(rangeOf(stateSpace, component));
            case Component.SharedVariables _ -> sharedVariablesReader();
            case Component.GhostVariables _ -> stateVariableReader(stateSpace.ghostSlot());
            case Component.AllHosts(var stateClass) -> hostsReader(stateClass::isAssignableFrom);
            case Component.Abstraction(var _, var refinement) -> abstractionReader(refinement);
            case Component.TheEnvironment _ ->
                    stateSpace.environmentSlot() < 0
                            ? _ -> Environments.calm(instance)
                            : stateVariableReader(stateSpace.environmentSlot());
            case Component.TheBounds _ -> _ -> instance.bounds();
            case Component.Values(var parameter) ->
                    addQuantifiedVariable(
                            VariableRange.ofConstants(
                                    instance.domains().of(claimType.record(), parameter)));
            case Component.AllPackets(var messageType) ->
                    packetGroupReader(List.of(PacketGroup.ofMessageType(stateSpace, messageType)));
            case Component.Inboxes(var messageType) ->
                    packetGroupReader(possibleInboxes(messageType));
            case Component.AllCopies _ ->
                    throw unsupportedClaimError(
                            "counts copies of packets",
                            "Use Packets<…>, or verify the claim " + Advice.WITH_SEARCH.text());
            case Component.QueuedPackets _ ->
                    throw unsupportedClaimError(
                            "reads the order of packets",
                            "Omit the claim, and verify it " + Advice.WITH_SEARCH.text());
            case Component.Changes _ ->
                    throw unsupportedClaimError(
                            "compares the states before and after a step",
                            "Omit the claim, and verify it " + Advice.WITH_SEARCH.text());
        };
    }

    InductionException unsupportedClaimError(String problem, String remedy) {
        return new InductionException(
                "claim %s %s, which induction does not support. %s."
                        .formatted(claimType.name(), problem, remedy));
    }

    /// Returns the range of an `At` or `Packet` component.
    static VariableRange rangeOf(StateSpace stateSpace, Component component) {
        return stateSpace.rangeOfMatching(fact ->
                switch (component) {
                    case Component.Hosts(var stateClass) ->
                            fact instanceof At<?> host && stateClass.isInstance(host.state());
                    case Component.Packets(var messageType) ->
                            fact instanceof Packet<?> packet
                                    && messageType.isInstance(packet.message());
                    default -> throw new IllegalArgumentException("not a host or a packet");
                });
    }

    private Function<Object[], Object> addQuantifiedVariable(VariableRange variableRange) {
        int variableIndex = variableRanges.size();
        variableRanges.add(variableRange);
        return variableValues -> variableValues[variableIndex];
    }

    /// For [ElementEncoder], the reader returns only the part that is not split.
    private Function<Object[], Object> sharedVariablesReader() {
        if (stateSpace.elementReads().isEmpty()
                || ElementEncoder.appliesTo(stateSpace, claimType)) {
            return stateVariableReader(stateSpace.sharedSlot());
        }
        var layout = stateSpace.elementReads().get().layout();
        var partReaders = stateSpace.partSlots().mapToObj(this::stateVariableReader).toList();
        return values ->
                layout.join(partReaders.stream().map(it -> (SharedPart) it.apply(values)).toList());
    }

    private Function<Object[], Object> stateVariableReader(int slot) {
        return addQuantifiedVariable(
                new VariableRange(
                        stateSpace.factIdsOf(slot).mapToObj(stateSpace::factAt).toList(),
                        ImmutableIntArray.copyOf(stateSpace.factIdsOf(slot))));
    }

    /// Returns, for each host, the packets of the given message type that can be in its inbox.
    /// Throws if the network is non-duplicating, because the number of copies of a packet then
    /// matters, and the encoding represents an inbox as a set.
    private List<PacketGroup> possibleInboxes(Class<?> messageType) {
        var network = stateSpace.instance().setup().network();
        if (network.consumes()) {
            throw unsupportedClaimError(
                    "reads an inbox on the %s network".formatted(network.label()),
                    "Use a duplicating network, or quantify over Packets<…> or individual"
                            + " Packet<…> components");
        }
        return stateSpace.instance().hosts().stream()
                .map(host -> PacketGroup.addressedTo(stateSpace, host, messageType::isInstance))
                .toList();
    }

    private Function<Object[], Object> packetGroupReader(List<PacketGroup> packetGroups) {
        if (claimType.witness().isPresent()) {
            throw unsupportedClaimError(
                    "has a witness and also reads a set of packets", "Split it into two claims");
        }
        return addPacketGroups(packetGroups);
    }

    private Function<Object[], Object> addPacketGroups(List<PacketGroup> packetGroups) {
        readsCollections = true;
        if (symbolicInputs.isPresent()) {
            return addQuantifiedVariable(
                    VariableRange.ofConstants(
                            packetGroups.stream().map(symbolicInputs.get()::packets).toList()));
        }
        packetGroupVariables.add(variableRanges.size());
        return addQuantifiedVariable(VariableRange.ofConstants(packetGroups));
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Function<Object[], Object> hostsReader(Predicate<Class<?>> selectsRole) {
        readsCollections = true;
        var hostIndices =
                IntStream.range(0, stateSpace.hostCount())
                        .filter(hostIndex ->
                                selectsRole.test(stateSpace.instance().role(hostIndex).state()));
        if (symbolicInputs.isPresent()) {
            var hosts = symbolicInputs.get().hosts(hostIndices);
            return _ -> hosts;
        }
        var hostReaders = hostIndices.mapToObj(this::stateVariableReader).toList();
        return variableValues ->
                new Hosts((List) hostReaders.stream().map(it -> it.apply(variableValues)).toList());
    }

    private Function<Object[], Object> abstractionReader(ClaimType refinement) {
        var innerReaders = refinement.components().stream().map(this::componentReader).toList();
        return variableValues -> {
            var componentValues =
                    innerReaders.stream().map(reader -> reader.apply(variableValues)).toArray();
            return ((Refinement<?>) Records.construct(refinement.record(), componentValues))
                    .abstraction();
        };
    }

    /// Returns whether the claim reads `Hosts`, `Packets` or an `Inbox`.
    boolean readsCollections() {
        return readsCollections;
    }

    /// Evaluates a claim, unless it is a recognized [WitnessSearch]. Returns false if it throws.
    boolean claimHolds(Object[] assignment) {
        return evaluateOrElse(
                () -> {
                    var claim = instantiateClaim(assignment);
                    if (claim instanceof Witnessed<?> witnessed) {
                        return hasWitness(
                                witnessed,
                                (List<?>) candidatesReader.orElseThrow().apply(assignment));
                    }
                    return claim instanceof Constraint constraint
                            ? constraint.holds()
                            : ((Invariant) claim).holds();
                },
                false);
    }

    @SuppressWarnings("unchecked")
    private static <W> boolean hasWitness(Witnessed<W> claim, List<?> candidates) {
        var present = (List<W>) List.copyOf(candidates);
        return claim.witness(present).filter(present::contains).filter(claim::accepts).isPresent();
    }

    List<VariableRange> variableRanges() {
        return variableRanges;
    }

    /// Returns the indices of the axes whose values are [PacketGroup]s. The caller replaces each
    /// group by a subset before it instantiates the claim.
    List<Integer> packetGroupVariables() {
        return packetGroupVariables;
    }

    /// Returns the number of combinations of the axes' values that can occur in one state.
    double countAssignments() {
        var slotCountsByVariable = new ArrayList<Multiset<Integer>>();
        for (var variableRange : variableRanges) {
            var valueCountBySlot = HashMultiset.<Integer>create();
            IntStream.range(0, variableRange.size())
                    .map(variableRange::factIdAt)
                    .forEach(factId ->
                            valueCountBySlot.add(factId < 0 ? -1 : stateSpace.slotOf(factId)));
            slotCountsByVariable.add(valueCountBySlot);
        }
        double slotChoiceCount =
                slotCountsByVariable.stream()
                        .mapToDouble(it -> it.elementSet().size())
                        .reduce(1, (a, b) -> a * b);
        return slotChoiceCount > MAX_SLOT_CHOICES
                ? variableRanges.stream()
                        .mapToDouble(VariableRange::size)
                        .reduce(1, (a, b) -> a * b)
                : countAssignments(slotCountsByVariable, new BitSet());
    }

    /// Returns the number of ways to assign values to the given quantified variables of a
    /// claim. `boundSlots` holds the state variables whose values are already chosen; each of
    /// those offers only one choice.
    private static double countAssignments(
            List<Multiset<Integer>> slotCountsByVariable, BitSet boundSlots) {
        if (slotCountsByVariable.isEmpty()) {
            return 1;
        }
        double assignmentCount = 0;
        for (var slotAndCount : slotCountsByVariable.getFirst().entrySet()) {
            int slot = slotAndCount.getElement();
            var nextBoundSlots = (BitSet) boundSlots.clone();
            if (slot >= 0) {
                nextBoundSlots.set(slot);
            }
            assignmentCount +=
                    (slot >= 0 && boundSlots.get(slot) ? 1 : slotAndCount.getCount())
                            * countAssignments(
                                    slotCountsByVariable.subList(1, slotCountsByVariable.size()),
                                    nextBoundSlots);
        }
        return assignmentCount;
    }

    Claim instantiateClaim(Object[] variableValues) {
        return Records.construct(constructor, componentValues(variableValues));
    }

    Object[] componentValues(Object[] variableValues) {
        var componentValues = new Object[componentReaders.size()];
        for (int i = 0; i < componentValues.length; i++) {
            componentValues[i] = componentReaders.get(i).apply(variableValues);
        }
        return componentValues;
    }

    /// Runs model code, and returns `fallback` if it throws.
    <T> T evaluateOrElse(Supplier<T> modelCall, T fallback) {
        try {
            return HangGuard.invokeModelCode(
                    () -> Mistake.Site.of(claimType.record(), "holds"), modelCall);
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return fallback;
        }
    }
}
