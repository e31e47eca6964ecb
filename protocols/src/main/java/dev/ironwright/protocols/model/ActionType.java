package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The declaration of an action: its record class and unbound parameters.
///
/// @param state the type of the host state or shared variables that it changes
/// @param message the message type that it receives or reads, if any
/// @param shared the type of the shared variables that it reads, if any
/// @param parameters the components, except one that holds the shared variables
public record ActionType(
        Class<? extends Action<?>> record,
        Class<?> state,
        Optional<Class<?>> message,
        Optional<Class<?>> shared,
        List<Parameter> parameters) {

    /// The action's name: the record's simple name.
    public String name() {
        return record.getSimpleName();
    }

    /// Returns true for a [Receive] or [ReadInbox] action that has the shared variables as a
    /// component. In [Instance#actions] that component is null; see [#withShared].
    public boolean hasSharedComponent() {
        return message.isPresent() && shared.isPresent();
    }

    /// Returns an action of this type with the given shared variables in its shared component,
    /// or the action itself if it has none.
    ///
    /// @param sharedValue the shared variables, or null for the action as the instance lists it
    @SuppressWarnings("NullAway") // A record component accepts null.
    public Action<?> withShared(Action<?> action, @Nullable Object sharedValue) {
        if (!hasSharedComponent()) {
            return action;
        }
        var components = Records.components(record);
        int sharedIndex = sharedComponentIndex();
        var componentValues = new Object[components.size()];
        for (int i = 0; i < componentValues.length; i++) {
            componentValues[i] =
                    i == sharedIndex ? sharedValue : Records.get(components.get(i), action);
        }
        return Records.construct(record, componentValues);
    }

    /// Returns the value of the shared component in an action of this type, if it has one.
    public Optional<Object> sharedValueIn(Action<?> action) {
        return hasSharedComponent()
                ? Optional.ofNullable(
                        Records.get(Records.components(record).get(sharedComponentIndex()), action))
                : Optional.empty();
    }

    private int sharedComponentIndex() {
        var components = Records.components(record);
        int index = 0;
        while (index < parameters.size()
                && parameters.get(index).name().equals(components.get(index).getName())) {
            index++;
        }
        return index;
    }

    /// Creates the action with these parameter values, and null in a shared component.
    ///
    /// @param initialSharedValues used to tell a rejected null from a rejected parameter
    Action<?> instantiate(Object[] parameterValues, List<?> initialSharedValues) {
        if (!hasSharedComponent()) {
            return Records.construct(record, parameterValues);
        }
        try {
            return construct(parameterValues, null);
        } catch (IllegalArgumentException e) {
            var component = Records.components(record).get(sharedComponentIndex());
            // If a parameter is to blame, the constructor rejects it again.
            initialSharedValues.stream()
                    .filter(component.getType()::isInstance)
                    .findFirst()
                    .ifPresent(sharedValue -> construct(parameterValues, sharedValue));
            throw Mistake.malformed(
                    record,
                    "the constructor of %s rejects null for %s, which holds the shared variables"
                            .formatted(name(), component.getName()),
                    "The component is null when the checker lists the actions, and is set before"
                            + " each step. Use it in `step` instead of the constructor.");
        }
    }

    private Action<?> construct(Object[] parameterValues, @Nullable Object sharedValue) {
        var componentValues = new ArrayList<@Nullable Object>(Arrays.asList(parameterValues));
        componentValues.add(sharedComponentIndex(), sharedValue);
        return Records.construct(record, componentValues.toArray());
    }

    @SuppressWarnings("unchecked")
    static ActionType of(Class<?> recordClass, Class<?> boundsClass) {
        if (!recordClass.isRecord()) {
            throw Mistake.malformed(
                    recordClass,
                    "an action must be a record: " + recordClass.getSimpleName(),
                    "Write `record %s(…) implements …`; its components are its parameters."
                            .formatted(recordClass.getSimpleName()));
        }
        var actionInterface = actionInterfaceOf(recordClass);
        var typeParameters = actionInterface.getTypeParameters();
        var typeToken = TypeToken.of(recordClass);
        var stateClass = typeToken.resolveType(typeParameters[0]).getRawType();
        var hasMessage = actionInterface == Receive.class || actionInterface == ReadInbox.class;
        var sharedComponent = Binding.sharedComponentOf(recordClass, boundsClass);
        return new ActionType(
                (Class<? extends Action<?>>) recordClass,
                stateClass,
                hasMessage
                        ? Optional.of(typeToken.resolveType(typeParameters[1]).getRawType())
                        : Optional.empty(),
                sharedComponent
                        .<Class<?>>map(RecordComponent::getType)
                        .or(() -> Binding.sharedArgumentOf(recordClass).map(TypeToken::getRawType)),
                Records.components(recordClass).stream()
                        .filter(component -> !sharedComponent.equals(Optional.of(component)))
                        .map(Parameter::of)
                        .toList());
    }

    /// Returns true if a component is a [Clock] or is marked [Now].
    public boolean readsClock() {
        return Records.components(record).stream()
                .anyMatch(it -> it.getType() == Clock.class || it.isAnnotationPresent(Now.class));
    }

    /// Returns the state type of the other hosts that the action reads, if any.
    public Optional<Class<?>> other() {
        return Stream.<Class<?>>of(PairAction.class, ReadHosts.class)
                .filter(actionInterface -> actionInterface.isAssignableFrom(record))
                .findFirst()
                .map(actionInterface ->
                        TypeToken.of(record).resolveType(actionInterface.getTypeParameters()[1]))
                .map(TypeToken::getRawType);
    }

    /// Returns true if the action is global, with no acting host.
    public boolean isOfNoHost() {
        return isOfNoHost(record);
    }

    /// Returns true if the action class is global, with no acting host.
    public static boolean isOfNoHost(Class<?> recordClass) {
        return SharedAction.class.isAssignableFrom(recordClass)
                || ReadHosts.class.isAssignableFrom(recordClass);
    }

    static Class<?> actionInterfaceOf(Class<?> recordClass) {
        return Stream.<Class<?>>of(
                        HostAction.class,
                        Receive.class,
                        ReadInbox.class,
                        PairAction.class,
                        HostSharedAction.class,
                        SharedAction.class,
                        ReadHosts.class)
                .filter(actionInterface -> actionInterface.isAssignableFrom(recordClass))
                .findFirst()
                .orElseThrow();
    }
}
