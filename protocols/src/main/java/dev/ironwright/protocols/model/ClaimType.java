package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.internal.ModelAssertions;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The declaration of a claim: its record class and the range of each quantified component.
///
/// @param components in declaration order
/// @param witness the range of the witness, for a [Witnessed] claim
/// @param assumptions see [Model#assumptionsOf]
public record ClaimType(
        Class<? extends Claim> record,
        List<Component> components,
        Optional<Component> witness,
        List<ClaimType> assumptions) {

    /// A claim without assumptions.
    public ClaimType(
            Class<? extends Claim> record,
            List<Component> components,
            Optional<Component> witness) {
        this(record, components, witness, List.of());
    }

    /// The model's types that are needed to classify the components of a claim.
    ///
    /// @param sharedVariableTypes the types of the shared variables
    /// @param refinementsBySpecState the refinement claim for each specification state type
    record ModelTypes(
            Class<?> boundsClass,
            Set<TypeToken<?>> sharedVariableTypes,
            Map<Class<?>, ClaimType> refinementsBySpecState) {}

    /// The claim's name: the record's simple name.
    public String name() {
        return record.getSimpleName();
    }

    /// True when it is a claim of this kind.
    public boolean is(Class<? extends Claim> claimInterface) {
        return claimInterface.isAssignableFrom(record);
    }

    /// Returns true if the claim's result can depend on the packets in the network.
    public boolean readsPackets() {
        return Stream.concat(components.stream(), witness.stream())
                .anyMatch(ClaimType::readsPackets);
    }

    private static boolean readsPackets(Component component) {
        return switch (component) {
            case Component.Packets _,
                    Component.QueuedPackets _,
                    Component.AllPackets _,
                    Component.AllCopies _,
                    Component.Inboxes _ ->
                    true;
            case Component.Abstraction(var _, var refinement) -> refinement.readsPackets();
            case Component.Hosts _,
                    Component.AllHosts _,
                    Component.Changes _,
                    Component.SharedVariables _,
                    Component.GhostVariables _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ ->
                    false;
        };
    }

    /// Returns true if the claim has a [Queued] component.
    public boolean readsOrder() {
        return components.stream().anyMatch(Component.QueuedPackets.class::isInstance);
    }

    /// Returns true if the claim counts the copies of packets.
    public boolean readsCopies() {
        return components.stream().anyMatch(Component.AllCopies.class::isInstance);
    }

    /// Returns the [Timely] assumptions. Only a proof can establish a claim that has any.
    public List<ClaimType> timeLimits() {
        return assumptions.stream().filter(it -> it.is(Timely.class)).toList();
    }

    /// Returns false for a claim that a search cannot refute: one that assumes time limits, or
    /// that holds only for some value of an unknown.
    public boolean isSearchable() {
        return timeLimits().isEmpty() && !is(Chooses.class);
    }

    @SuppressWarnings("unchecked")
    static ClaimType of(Class<?> recordClass, ModelTypes modelTypes) {
        if (!recordClass.isRecord()) {
            throw Mistake.malformed(
                    recordClass,
                    "a claim must be a record: " + recordClass.getSimpleName(),
                    ("Write `record %s(…) implements …`; the claim quantifies over its"
                                    + " components.")
                            .formatted(recordClass.getSimpleName()));
        }
        var components =
                Records.components(recordClass).stream()
                        .map(component -> classifyComponent(component, modelTypes))
                        .toList();
        var hasChangeComponent =
                components.stream().anyMatch(component -> component instanceof Component.Changes);
        if (hasChangeComponent && !StepInvariant.class.isAssignableFrom(recordClass)) {
            throw Mistake.malformed(
                    recordClass,
                    "only a step invariant can have a Change component: "
                            + recordClass.getSimpleName(),
                    "Use At<…> for one state, or implement StepInvariant.");
        }
        rejectAmbiguousEventually(recordClass);
        rejectUnsupportedOrder(recordClass, components);
        return new ClaimType(
                (Class<? extends Claim>) recordClass,
                components,
                witnessComponentOf(recordClass),
                Temporal.class.isAssignableFrom(recordClass)
                        ? assumptionsOf(recordClass, modelTypes)
                        : List.of());
    }

    /// They are classified with the claim, because a model that is later restricted to some of
    /// its claims may lack the refinement whose state an assumption reads.
    private static List<ClaimType> assumptionsOf(Class<?> recordClass, ModelTypes modelTypes) {
        var types = LivenessLemmas.assumptionsUnder(recordClass);
        LivenessLemmas.requireValidTiming(recordClass, types);
        LivenessLemmas.requireValidChoice(recordClass);
        types.forEach(ModelAssertions::enable);
        return types.stream()
                .map(it -> LivenessLemmas.requireConstantLimit(of(it, modelTypes)))
                .sorted(Comparator.comparing(ClaimType::name))
                .toList();
    }

    /// A liveness claim follows each tuple through an execution, in which positions change.
    private static void rejectUnsupportedOrder(Class<?> recordClass, List<Component> components) {
        if (components.stream().anyMatch(Component.QueuedPackets.class::isInstance)
                && Stream.of(Temporal.class, Refinement.class)
                        .anyMatch(it -> it.isAssignableFrom(recordClass))) {
            throw Mistake.malformed(
                    recordClass,
                    "a liveness claim or a refinement cannot have a Queued component: "
                            + recordClass.getSimpleName(),
                    "Use Packets<…> or PacketCopies<…>, and state the order in an invariant.");
        }
    }

    private static void rejectAmbiguousEventually(Class<?> recordClass) {
        if (Eventually.class.isAssignableFrom(recordClass)
                && Stream.of(
                                LeadsTo.class,
                                AlwaysEventually.class,
                                EventuallyAlways.class,
                                Chain.class)
                        .anyMatch(claimInterface -> claimInterface.isAssignableFrom(recordClass))) {
            throw Mistake.malformed(
                    recordClass,
                    "a claim implements both Eventually and another liveness interface: "
                            + recordClass.getSimpleName(),
                    "Declare one record for each claim.");
        }
    }

    private static Optional<Component> witnessComponentOf(Class<?> recordClass) {
        if (!Witnessed.class.isAssignableFrom(recordClass)) {
            return Optional.empty();
        }
        var witnessType =
                TypeToken.of(recordClass).resolveType(Witnessed.class.getTypeParameters()[0]);
        var witnessComponent = classifyGenericType(witnessType.getType());
        boolean isHostOrPacket =
                witnessComponent.stream()
                        .anyMatch(component ->
                                component instanceof Component.Hosts
                                        || component instanceof Component.Packets);
        if (!isHostOrPacket) {
            throw Mistake.malformed(
                    recordClass,
                    "the witness of the claim %s must be a packet or a host, not %s"
                            .formatted(recordClass.getSimpleName(), witnessType),
                    "Write `implements Witnessed<Packet<…>>` or `Witnessed<At<…>>`.");
        }
        return witnessComponent;
    }

    static Component classifyComponent(RecordComponent component, ModelTypes modelTypes) {
        var rawType = component.getType();
        if (rawType == modelTypes.boundsClass) {
            return new Component.TheBounds();
        }
        if (rawType == Environment.class) {
            return new Component.TheEnvironment();
        }
        return Binding.currentValueOf(component, modelTypes)
                .or(() -> classifyGenericType(component.getGenericType()))
                .orElseGet(() -> new Component.Values(Parameter.of(component)));
    }

    private static Optional<Component> classifyGenericType(Type type) {
        if (!(type instanceof ParameterizedType parameterizedType)) {
            return Optional.empty();
        }
        var typeArgument = TypeToken.of(parameterizedType.getActualTypeArguments()[0]).getRawType();
        var rawType = parameterizedType.getRawType();
        if (rawType == At.class) {
            return Optional.of(new Component.Hosts(typeArgument));
        }
        if (rawType == Packet.class) {
            return Optional.of(new Component.Packets(typeArgument));
        }
        if (rawType == Queued.class) {
            return Optional.of(new Component.QueuedPackets(typeArgument));
        }
        if (rawType == Hosts.class) {
            return Optional.of(new Component.AllHosts(typeArgument));
        }
        if (rawType == Packets.class) {
            return Optional.of(new Component.AllPackets(typeArgument));
        }
        if (rawType == PacketCopies.class) {
            return Optional.of(new Component.AllCopies(typeArgument));
        }
        if (rawType == Inbox.class) {
            return Optional.of(new Component.Inboxes(typeArgument));
        }
        return rawType == Change.class
                ? Optional.of(new Component.Changes(typeArgument))
                : Optional.empty();
    }
}
