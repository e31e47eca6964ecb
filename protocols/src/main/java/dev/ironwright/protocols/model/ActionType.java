package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The declaration of an action: its record class and unbound parameters.
///
/// @param state the type of the host state or shared variables that it changes
/// @param message the message type that it receives or reads, if any
/// @param shared the type of the shared variables that it reads, if any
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

    @SuppressWarnings("unchecked")
    static ActionType of(Class<?> record) {
        if (!record.isRecord()) {
            throw Mistake.malformed(
                    record,
                    "an action must be a record: " + record.getSimpleName(),
                    "Write `record %s(…) implements …`; its components are its parameters."
                            .formatted(record.getSimpleName()));
        }
        var kind = kindOf(record);
        var arguments = kind.getTypeParameters();
        var token = TypeToken.of(record);
        var state = token.resolveType(arguments[0]).getRawType();
        var hasMessage = kind == Receive.class || kind == ReadInbox.class;
        return new ActionType(
                (Class<? extends Action<?>>) record,
                state,
                hasMessage
                        ? Optional.of(token.resolveType(arguments[1]).getRawType())
                        : Optional.empty(),
                sharedOf(kind, token),
                Records.components(record).stream().map(Parameter::of).toList());
    }

    /// Returns the state type of the other hosts that the action reads, if any.
    public Optional<Class<?>> other() {
        return Stream.<Class<?>>of(PairAction.class, ReadHosts.class)
                .filter(kind -> kind.isAssignableFrom(record))
                .findFirst()
                .map(kind -> TypeToken.of(record).resolveType(kind.getTypeParameters()[1]))
                .map(TypeToken::getRawType);
    }

    /// Returns true if the action is global, with no acting host.
    public boolean isOfNoHost() {
        return isOfNoHost(record);
    }

    /// Returns true if the action class is global, with no acting host.
    public static boolean isOfNoHost(Class<?> record) {
        return SharedAction.class.isAssignableFrom(record)
                || ReadHosts.class.isAssignableFrom(record);
    }

    private static Optional<Class<?>> sharedOf(Class<?> kind, TypeToken<?> token) {
        var arguments = kind.getTypeParameters();
        if (kind == HostSharedAction.class) {
            return Optional.of(token.resolveType(arguments[1]).getRawType());
        }
        return kind == SharedAction.class || kind == ReadHosts.class
                ? Optional.of(token.resolveType(arguments[0]).getRawType())
                : Optional.empty();
    }

    private static Class<?> kindOf(Class<?> record) {
        return Stream.<Class<?>>of(
                        HostAction.class,
                        Receive.class,
                        ReadInbox.class,
                        PairAction.class,
                        HostSharedAction.class,
                        SharedAction.class,
                        ReadHosts.class)
                .filter(kind -> kind.isAssignableFrom(record))
                .findFirst()
                .orElseThrow();
    }
}
