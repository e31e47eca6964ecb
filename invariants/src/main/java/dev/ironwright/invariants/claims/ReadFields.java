package dev.ironwright.invariants.claims;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.internal.bytecode.ComponentReads;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The fields of a record that a state claim can read, according to its code. A step that changes
/// only other fields cannot change the claim's result.
public record ReadFields(Class<?> recordClass, ImmutableSet<Field> fields) {

    /// The results for each claim and state class, because walks create new monitors many times.
    private static final ClassValue<Map<Class<?>, Optional<ReadFields>>> HOST_READS =
            new ClassValue<>() {
                @Override
                protected Map<Class<?>, Optional<ReadFields>> computeValue(Class<?> claimClass) {
                    return new ConcurrentHashMap<>();
                }
            };

    /// Returns the fields of the shared variables, or empty if they are unknown.
    public static Optional<ReadFields> ofShared(ClaimType claim) {
        var components = claim.components();
        var sharedIndexes =
                IntStream.range(0, components.size())
                        .filter(i -> components.get(i) instanceof Component.SharedVariables)
                        .toArray();
        if (sharedIndexes.length != 1 || !readsOnlyThroughEntryPoint(claim)) {
            return Optional.empty();
        }
        var sharedClass = Records.components(claim.record()).get(sharedIndexes[0]).getType();
        return ComponentReads.of(claim.record(), entryPointOf(claim), sharedClass)
                .map(names -> named(sharedClass, names));
    }

    /// Returns the fields of the states in the `At` components of one role, or empty if they are unknown.
    public static Optional<ReadFields> ofHosts(ClaimType claim, Class<?> stateClass) {
        if (!readsOnlyThroughEntryPoint(claim)) {
            return Optional.empty();
        }
        var readsByStateClass = HOST_READS.get(claim.record());
        return readsByStateClass.computeIfAbsent(
                stateClass,
                _ ->
                        ComponentReads.ofHostState(claim.record(), entryPointOf(claim), stateClass)
                                .map(names -> named(stateClass, names)));
    }

    private static boolean readsOnlyThroughEntryPoint(ClaimType claim) {
        return claim.witness().isEmpty()
                && !claim.is(Linearizable.class)
                && claim.components().stream().noneMatch(Component.Abstraction.class::isInstance);
    }

    private static String entryPointOf(ClaimType claim) {
        return InParts.class.isAssignableFrom(claim.record()) ? "parts" : "holds";
    }

    private static ReadFields named(Class<?> recordClass, Set<String> names) {
        var fields =
                ValueOrder.fields(recordClass).stream()
                        .filter(it -> names.contains(it.getName()))
                        .collect(ImmutableSet.toImmutableSet());
        return new ReadFields(recordClass, fields);
    }

    boolean omitsSomeField() {
        return fields.size() < ValueOrder.fields(recordClass).size();
    }

    /// Returns true if two records have the very same values in these fields.
    @SuppressWarnings("ReferenceEquality")
    public boolean areSameIn(Object oldRecord, Object newRecord) {
        if (!recordClass.isInstance(oldRecord) || !recordClass.isInstance(newRecord)) {
            return false;
        }
        for (var field : fields) {
            var oldValue = ValueOrder.read(field, oldRecord);
            var newValue = ValueOrder.read(field, newRecord);
            if (oldValue != newValue
                    && !(field.getType().isPrimitive() && Objects.equals(oldValue, newValue))) {
                return false;
            }
        }
        return true;
    }
}
