package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.RemovedComponents;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.runtime.internal.schema.Schema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Describes the encoding that [CodecFile] generates, from the same [Encoding] values.
final class SchemaBuilder {

    private final Class<?> protocolClass;
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, Class<?>> classesByName = new HashMap<>();

    private SchemaBuilder(Class<?> protocolClass) {
        this.protocolClass = protocolClass;
    }

    static Schema of(Instance instance, MessageTypes messageTypes, List<HostAdapterFile> adapters) {
        var builder = new SchemaBuilder(instance.model().type());
        var messages = messageTypes.inTagOrder();
        builder.putTypes(Schema.MESSAGES, messages);
        messageTypes
                .declaredRootInterface()
                .ifPresent(root ->
                        builder.putTypes(Schema.SEALED + builder.nameOf(root.type()), messages));
        var clients = instance.setup().clients();
        if (clients.isPresent()) {
            builder.putTypes(
                    Schema.REQUESTS,
                    Values.filter(messages, it -> it.isSubtypeOf(clients.get().request())));
            builder.putTypes(
                    Schema.REPLIES,
                    Values.filter(messages, it -> it.isSubtypeOf(clients.get().reply())));
        } else if (instance.setup().programs().isPresent()) {
            builder.putTypes(Schema.REPLIES, messages); // A conversation may use any message.
        }
        adapters.forEach(builder::putState);
        return new Schema(builder.entries);
    }

    private void putState(HostAdapterFile adapter) {
        var role = adapter.role();
        var type = TypeToken.of(role.state().type());
        var fields = new ArrayList<String>();
        if (role.hasFields()) {
            fields.addAll(fields(type, false));
        } else {
            fields.add(describe(Encodings.encodingOf(type, role.host())) + " " + role.whole());
        }
        if (!adapter.inboxMessageTypes().isEmpty()) {
            fields.add(
                    "inbox<hostId,hostId,%s> %s"
                            .formatted(
                                    Schema.MESSAGES, HostAdapterFile.receivedComponentName(role)));
        }
        var key = Schema.STATE + ServerMainFile.roleName(role);
        put(key, fields);
        putRemoved(key, type.getRawType());
    }

    private void putRemoved(String key, Class<?> type) {
        var removed = type.getAnnotation(RemovedComponents.class);
        if (removed == null) {
            return;
        }
        for (var name : removed.value()) {
            boolean exists =
                    type.isRecord()
                            && Records.components(type).stream()
                                    .anyMatch(it -> it.getName().equals(name));
            if (exists || !SourceVersion.isIdentifier(name)) {
                throw new Ungeneratable(
                        "@RemovedComponents of %s has \"%s\", which %s; list only the components that were removed"
                                .formatted(
                                        type.getSimpleName(),
                                        name,
                                        exists ? "is still a component" : "is not a name"));
            }
        }
        put(Schema.REMOVED + key, List.of(removed.value()));
    }

    private void putTypes(String key, List<TypeToken<?>> types) {
        put(key, Values.map(types, this::declare));
    }

    private void put(String key, List<String> members) {
        entries.put(key, String.join(Schema.SEPARATOR, members));
    }

    /// Adds the entry of a record, enum or sealed type, and returns the type's name.
    private String declare(TypeToken<?> type) {
        var rawType = type.getRawType();
        var name = nameWithArguments(type);
        if (rawType.isEnum()) {
            put(
                    Schema.ENUM + name,
                    Stream.of(rawType.getEnumConstants())
                            .map(it -> ((Enum<?>) it).name())
                            .toList());
        } else if (rawType.isSealed()) {
            if (entries.putIfAbsent(Schema.SEALED + name, "") == null) {
                putTypes(Schema.SEALED + name, CodecTypes.concreteSubtypes(type));
            }
        } else if (entries.putIfAbsent(Schema.RECORD + name, "") == null) {
            put(Schema.RECORD + name, fields(type, true));
            putRemoved(Schema.RECORD + name, rawType);
        }
        return name;
    }

    /// @param isNested whether the codec honours [Added], which it does not in a host's state
    private List<String> fields(TypeToken<?> type, boolean isNested) {
        var declared = Records.components(type.getRawType());
        var fields = new ArrayList<String>();
        for (var component : CodecTypes.components(type)) {
            var declaration = declared.get(fields.size());
            boolean isAdded = isNested && declaration.isAnnotationPresent(Added.class);
            var defaultText =
                    Optional.ofNullable(declaration.getAnnotation(Default.class))
                            .map(Default::value);
            fields.add(
                    new Schema.Field(
                                    describe(component.encoding()),
                                    component.name(),
                                    isAdded,
                                    defaultText)
                            .text());
        }
        return fields;
    }

    private String describe(Encoding encoding) {
        var name =
                switch (encoding) {
                    case Encoding.Primitive it -> it.codecMethodName();
                    case Encoding.EnumValue it -> declare(TypeToken.of(it.type()));
                    case Encoding.ModelType it -> declare(it.type());
                    case Encoding.SelfSerializing it -> nameOf(it.type());
                    case Encoding.OptionalValue _ -> "optional";
                    case Encoding.Nullable _ -> "nullable";
                    case Encoding.CollectionValue it -> Encoding.isSet(it.type()) ? "set" : "list";
                    case Encoding.MapValue _ -> "map";
                    case Encoding.LibraryValue it -> it.container().implementation().getName();
                };
        return withArguments(name, Values.map(encoding.nestedEncodings(), this::describe));
    }

    private String nameWithArguments(TypeToken<?> type) {
        return withArguments(
                nameOf(type.getRawType()),
                CodecExpressions.typeArguments(type).stream()
                        .map(this::nameWithArguments)
                        .toList());
    }

    private static String withArguments(String name, List<String> arguments) {
        return arguments.isEmpty() ? name : name + "<" + String.join(",", arguments) + ">";
    }

    /// Omits the package and the protocol's class, so that a type may move between them, unless
    /// the result could be taken for a built-in type or for another class.
    private String nameOf(Class<?> type) {
        var outer = type.getDeclaringClass();
        var prefix = outer == null || outer == protocolClass ? "" : nameOf(outer) + ".";
        var name = prefix + type.getSimpleName();
        boolean isUnique =
                !Character.isLowerCase(name.charAt(0))
                        && classesByName.computeIfAbsent(name, _ -> type) == type;
        return isUnique ? name : "." + type.getName();
    }
}
