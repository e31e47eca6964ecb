package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The declaration of a claim: its record class and the range of each quantified component.
///
/// @param components in declaration order
/// @param witness the range of the witness, for a [Witnessed] claim
public record ClaimType(
        Class<? extends Claim> record, List<Component> components, Optional<Component> witness) {

    /// The model's types that are needed to classify the components of a claim.
    ///
    /// @param shared the records of shared variables
    /// @param abstractions the refinement claim for each specification state type
    record Context(Class<?> bounds, Set<Class<?>> shared, Map<Class<?>, ClaimType> abstractions) {}

    /// The claim's name: the record's simple name.
    public String name() {
        return record.getSimpleName();
    }

    /// True when it is a claim of this kind.
    public boolean is(Class<? extends Claim> kind) {
        return kind.isAssignableFrom(record);
    }

    @SuppressWarnings("unchecked")
    static ClaimType of(Class<?> record, Context context) {
        if (!record.isRecord()) {
            throw Mistake.malformed(
                    record,
                    "a claim must be a record: " + record.getSimpleName(),
                    ("Write `record %s(…) implements …`; the claim quantifies over its"
                                    + " components.")
                            .formatted(record.getSimpleName()));
        }
        var components =
                Records.components(record).stream().map(c -> component(c, context)).toList();
        var changes = components.stream().anyMatch(c -> c instanceof Component.Changes);
        if (changes && !StepInvariant.class.isAssignableFrom(record)) {
            throw Mistake.malformed(
                    record,
                    "only a step invariant can have a Change component: " + record.getSimpleName(),
                    "Use At<…> for one state, or implement StepInvariant.");
        }
        return new ClaimType((Class<? extends Claim>) record, components, witnessOf(record));
    }

    private static Optional<Component> witnessOf(Class<?> record) {
        if (!Witnessed.class.isAssignableFrom(record)) {
            return Optional.empty();
        }
        var type = TypeToken.of(record).resolveType(Witnessed.class.getTypeParameters()[0]);
        var witnessComponent = genericComponent(type.getType());
        boolean isHostOrPacket =
                witnessComponent.stream()
                        .anyMatch(c ->
                                c instanceof Component.Hosts || c instanceof Component.Packets);
        if (!isHostOrPacket) {
            throw Mistake.malformed(
                    record,
                    "the witness of the claim %s must be a packet or a host, not %s"
                            .formatted(record.getSimpleName(), type),
                    "Write `implements Witnessed<Packet<…>>` or `Witnessed<At<…>>`.");
        }
        return witnessComponent;
    }

    static Component component(RecordComponent component, Context context) {
        var rawType = component.getType();
        if (rawType == context.bounds) {
            return new Component.TheBounds();
        }
        if (rawType == Environment.class) {
            return new Component.TheEnvironment();
        }
        if (context.shared.contains(rawType)) {
            return new Component.SharedVariables(rawType);
        }
        if (context.abstractions.containsKey(rawType)) {
            return new Component.Abstraction(rawType, context.abstractions.get(rawType));
        }
        if (Ghost.class.isAssignableFrom(rawType)) {
            return new Component.GhostVariables(rawType);
        }
        return genericComponent(component.getGenericType())
                .orElseGet(() -> new Component.Values(Parameter.of(component)));
    }

    private static Optional<Component> genericComponent(Type type) {
        if (!(type instanceof ParameterizedType parameterizedType)) {
            return Optional.empty();
        }
        var argument = TypeToken.of(parameterizedType.getActualTypeArguments()[0]).getRawType();
        var rawType = parameterizedType.getRawType();
        if (rawType == At.class) {
            return Optional.of(new Component.Hosts(argument));
        }
        if (rawType == Packet.class) {
            return Optional.of(new Component.Packets(argument));
        }
        if (rawType == Hosts.class) {
            return Optional.of(new Component.AllHosts(argument));
        }
        if (rawType == Packets.class) {
            return Optional.of(new Component.AllPackets(argument));
        }
        if (rawType == PacketCopies.class) {
            return Optional.of(new Component.AllCopies(argument));
        }
        if (rawType == Inbox.class) {
            return Optional.of(new Component.Inboxes(argument));
        }
        return rawType == Change.class
                ? Optional.of(new Component.Changes(argument))
                : Optional.empty();
    }
}
