package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.body.FieldDeclaration;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Collects a generated project's classes: the hosts and every model declaration they depend
/// on.
final class Assembly {

    private final ModelSource model;
    private final Layout layout;
    private final Messages messages;
    private final TypeNames types;
    private final TypeText typeText;
    private final List<HostCode> hosts;

    /// The code of each top-level class, without its package and imports.
    private final Map<String, String> code = new LinkedHashMap<>();

    private final Map<String, String> states = new TreeMap<>();
    private final Map<String, String> sharedMembers = new LinkedHashMap<>();
    private final Set<Declared> included = new LinkedHashSet<>();

    private final ServerFile server;
    private final boolean runsAsServer;

    /// @param verbatim the actions to copy instead of rewriting
    /// @param title the model's name, with its variant
    Assembly(
            ModelSource model,
            List<Role> roles,
            Set<String> verbatim,
            Instance instance,
            String title) {
        this.model = model;
        this.messages = Messages.of(model);
        this.layout = Layout.of(model, roles, messages);
        this.types = TypeNames.of(model, roles);
        this.typeText = new TypeText(layout, messages, types);
        this.hosts = roles.stream().map(role -> HostCode.of(model, role, types, verbatim)).toList();
        this.server = new ServerFile(layout, messages, title, instance, types);
        this.runsAsServer = isRunnable();
        collectDeclarations();
    }

    /// Returns false if the model uses a feature that servers do not support.
    private boolean isRunnable() {
        if (messages.isEmpty()) {
            return false;
        }
        try {
            serverAdapters().forEach(HostAdapterFile::text);
            new CodecFile(layout, messages, serverAdapters()).text();
            return !server.text().isEmpty();
        } catch (Ungeneratable _) {
            return false;
        }
    }

    /// Returns the runtime adapter of each role that runs as a server.
    private List<HostAdapterFile> serverAdapters() {
        return hosts.stream()
                .filter(host -> server.isServer(host.role()))
                .map(host -> new HostAdapterFile(layout, messages, host, server.instance(), types))
                .toList();
    }

    /// Returns the adapters of the server roles, or none if the model cannot run as a server.
    List<HostAdapterFile> adapters() {
        return runsAsServer ? serverAdapters() : List.of();
    }

    Layout layout() {
        return layout;
    }

    Messages messages() {
        return messages;
    }

    TypeNames types() {
        return types;
    }

    List<HostCode> hosts() {
        return hosts;
    }

    Set<Declared> included() {
        return included;
    }

    /// Returns the names of the members of the class of shared helpers.
    Set<String> sharedNames() {
        return sharedMembers.keySet();
    }

    /// Returns true if generated code uses the role's state record as a value.
    boolean hasState(Role role) {
        return states.containsKey(role.host());
    }

    /// Adds referenced declarations until a fixed point is reached.
    private void collectDeclarations() {
        if (!messages.isEmpty()) {
            if (messages.declaredRoot().isEmpty()) {
                code.put(messages.root(), typeText.generatedRoot());
            }
            model.types().stream()
                    .filter(type ->
                            messages.records().stream().anyMatch(m -> isDeclaredIn(m, type)))
                    .forEach(this::include);
        }
        int before;
        do {
            before = included.size() + states.size() + sharedMembers.size();
            writeHosts();
            var identifiers = usedIdentifiers();
            model.types().stream()
                    .filter(type -> isReferenced(type, identifiers))
                    .forEach(this::include);
            for (var role : roles()) {
                if (types.states().contains(role.host())) {
                    states.computeIfAbsent(
                            role.host(),
                            _ ->
                                    new TypeText(layout, messages, types.inside(role))
                                            .stateRecord(role));
                }
            }
            collectSharedMembers(identifiers);
        } while (before != included.size() + states.size() + sharedMembers.size());
        writeShared();
    }

    private List<Role> roles() {
        return layout.roles();
    }

    private static boolean isDeclaredIn(Class<?> message, Declared type) {
        for (Class<?> each = message; each != null; each = each.getDeclaringClass()) {
            if (each == type.type()) {
                return true;
            }
        }
        return false;
    }

    private boolean isReferenced(Declared type, Set<String> identifiers) {
        var isStateRecord = layout.role(type).filter(Role::hasFields).isPresent();
        var isAction = roles().stream().flatMap(r -> r.actions().stream()).anyMatch(type::equals);
        return (identifiers.contains(type.name())
                        || isImplementation(type)
                        || model.staticImports(type, identifiers).findAny().isPresent())
                && !isStateRecord
                && !isAction;
    }

    /// Returns true if the type implements an included extension interface.
    private boolean isImplementation(Declared type) {
        return included.stream()
                .map(Declared::type)
                .anyMatch(each ->
                        each != type.type()
                                && Encodings.isSelfSerializing(each)
                                && each.isAssignableFrom(type.type()));
    }

    /// Returns the model's implementations of each extension interface.
    Map<String, List<String>> services() {
        var services = new TreeMap<String, List<String>>();
        included.stream()
                .filter(type -> Encodings.isSelfSerializing(type.type()))
                .forEach(type ->
                        services.put(
                                layout.qualified(type),
                                included.stream()
                                        .filter(each -> each.type() != type.type())
                                        .filter(each -> type.type().isAssignableFrom(each.type()))
                                        .map(layout::qualified)
                                        .toList()));
        return services;
    }

    /// Includes a type together with its sealed parent and subtypes.
    private void include(Declared type) {
        if (!included.add(type)) {
            return;
        }
        var parent = layout.sealedParents().get(type.name());
        if (parent != null) {
            model.type(parent).ifPresent(this::include);
        } else {
            code.put(type.name(), typeText.topLevelDeclaration(type));
        }
        layout.nestedSubtypes(type.name()).forEach(this::include);
    }

    private void writeHosts() {
        for (var host : hosts) {
            var role = host.role();
            var copiedMembers = HostFile.copiedMembers(role, types);
            var file = new HostFile(layout, host, types);
            code.put(role.host(), file.text(states.getOrDefault(role.host(), ""), copiedMembers));
        }
        if (runsAsServer) {
            serverAdapters()
                    .forEach(host -> code.put(HostAdapterFile.name(host.role()), host.text()));
            code.put(ServerFile.name(layout), server.text());
        }
    }

    private Set<String> usedIdentifiers() {
        var identifiers = new LinkedHashSet<String>();
        code.values().forEach(text -> identifiers.addAll(Tokens.of(text)));
        sharedMembers.values().forEach(text -> identifiers.addAll(Tokens.of(text)));
        if (code.values().stream().anyMatch(text -> text.contains(model.protocol().name() + "."))) {
            model.methods().forEach(m -> identifiers.add(m.getNameAsString()));
            model.homes().stream()
                    .flatMap(declaringType -> declaringType.fields().stream())
                    .forEach(field -> identifiers.add(name(field)));
        }
        Set.copyOf(identifiers).stream()
                .flatMap(word -> model.imported(word).stream())
                .flatMap(type -> model.outermost(type).stream())
                .forEach(type -> identifiers.add(type.name()));
        return identifiers;
    }

    private void collectSharedMembers(Set<String> identifiers) {
        for (var declaringType : model.homes()) {
            collectSharedMembers(declaringType, identifiers);
        }
    }

    private void collectSharedMembers(Declared declaringType, Set<String> identifiers) {
        for (var field : declaringType.fields()) {
            if (field.getVariables().stream()
                    .anyMatch(v -> identifiers.contains(v.getNameAsString()))) {
                sharedMembers.putIfAbsent(name(field), SharedText.of(declaringType, field, types));
            }
        }
        for (var method : declaringType.methods()) {
            if (identifiers.contains(method.getNameAsString())
                    && !Nodes.same(method, model.setup())) {
                sharedMembers.merge(
                        method.getNameAsString(),
                        SharedText.of(declaringType, method, types),
                        (one, other) -> one.contains(other) ? one : one + "\n\n" + other);
            }
        }
    }

    private static String name(FieldDeclaration field) {
        return field.getVariable(0).getNameAsString();
    }

    private void writeShared() {
        if (sharedMembers.isEmpty()) {
            return;
        }
        var members = new ArrayList<String>();
        members.add("private %s() {}".formatted(model.protocol().name()));
        members.addAll(sharedMembers.values());
        code.put(
                model.protocol().name(),
                ("/// Constants and helper methods shared by the hosts.\nfinal class"
                                + " %s {\n\n%s\n}")
                        .formatted(
                                model.protocol().name(),
                                Indent.by(4, String.join("\n\n", members))));
    }

    /// Returns the code of every class, by name.
    Map<String, String> code() {
        return code;
    }
}
