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
    private final Map<String, String> codeByClass = new LinkedHashMap<>();

    private final Map<String, String> states = new TreeMap<>();
    private final Map<String, String> sharedMembers = new LinkedHashMap<>();
    private final Set<Declared> includedTypes = new LinkedHashSet<>();

    private final ServerFile server;
    private final boolean runsAsServer;

    /// @param verbatimActions the actions to copy instead of rewriting
    /// @param title the model's name, with its variant
    Assembly(
            ModelSource model,
            List<Role> roles,
            Set<String> verbatimActions,
            Instance instance,
            String title) {
        this.model = model;
        this.messages = Messages.of(model);
        this.layout = Layout.of(model, roles, messages);
        this.types = TypeNames.of(model, roles);
        this.typeText = new TypeText(layout, messages, types);
        this.hosts =
                roles.stream()
                        .map(role -> HostCode.of(model, role, types, verbatimActions))
                        .toList();
        this.server = new ServerFile(layout, messages, title, instance, types);
        this.runsAsServer = isRunnable();
        collectDeclarations();
    }

    /// Returns whether a runnable server can be generated, which requires that the model has
    /// messages and uses only features that servers support.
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

    /// Returns, for each server role, the generator of the adapter class that connects the
    /// role's host class to the server runtime.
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
        return includedTypes;
    }

    /// Returns the names of the members of the class of shared helpers.
    Set<String> sharedNames() {
        return sharedMembers.keySet();
    }

    /// Returns true if generated code uses the role's state record as a value.
    boolean hasState(Role role) {
        return states.containsKey(role.host());
    }

    /// Collects the model's declarations that the generated code refers to, directly or
    /// indirectly, repeating until no new one is found.
    private void collectDeclarations() {
        if (!messages.isEmpty()) {
            if (messages.declaredRoot().isEmpty()) {
                codeByClass.put(messages.root(), typeText.generatedRoot());
            }
            model.types().stream()
                    .filter(type ->
                            messages.records().stream().anyMatch(m -> isDeclaredIn(m, type)))
                    .forEach(this::include);
        }
        int previousCount;
        do {
            previousCount = includedTypes.size() + states.size() + sharedMembers.size();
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
        } while (previousCount != includedTypes.size() + states.size() + sharedMembers.size());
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

    /// Returns whether the type implements an extension interface (one that users may
    /// implement) that is already part of the generated project.
    private boolean isImplementation(Declared type) {
        return includedTypes.stream()
                .map(Declared::type)
                .anyMatch(each ->
                        each != type.type()
                                && Encodings.isSelfSerializing(each)
                                && each.isAssignableFrom(type.type()));
    }

    /// Returns the model's implementations of each extension interface.
    Map<String, List<String>> services() {
        var services = new TreeMap<String, List<String>>();
        includedTypes.stream()
                .filter(type -> Encodings.isSelfSerializing(type.type()))
                .forEach(type ->
                        services.put(
                                layout.qualified(type),
                                includedTypes.stream()
                                        .filter(each -> each.type() != type.type())
                                        .filter(each -> type.type().isAssignableFrom(each.type()))
                                        .map(layout::qualified)
                                        .toList()));
        return services;
    }

    /// Adds a type to the generated project, together with its sealed supertype and its nested
    /// subtypes.
    private void include(Declared type) {
        if (!includedTypes.add(type)) {
            return;
        }
        var parent = layout.sealedParents().get(type.name());
        if (parent != null) {
            model.type(parent).ifPresent(this::include);
        } else {
            codeByClass.put(type.name(), typeText.topLevelDeclaration(type));
        }
        layout.nestedSubtypes(type.name()).forEach(this::include);
    }

    private void writeHosts() {
        for (var host : hosts) {
            var role = host.role();
            var copiedMembers = HostFile.copiedMembers(role, types);
            var file = new HostFile(layout, host, types);
            codeByClass.put(
                    role.host(), file.text(states.getOrDefault(role.host(), ""), copiedMembers));
        }
        if (runsAsServer) {
            serverAdapters()
                    .forEach(host ->
                            codeByClass.put(HostAdapterFile.name(host.role()), host.text()));
            codeByClass.put(ServerFile.name(layout), server.text());
        }
    }

    private Set<String> usedIdentifiers() {
        var identifiers = new LinkedHashSet<String>();
        codeByClass.values().forEach(text -> identifiers.addAll(Tokens.of(text)));
        sharedMembers.values().forEach(text -> identifiers.addAll(Tokens.of(text)));
        if (codeByClass.values().stream()
                .anyMatch(text -> text.contains(model.protocol().name() + "."))) {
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
        codeByClass.put(
                model.protocol().name(),
                ("/// Constants and helper methods shared by the hosts.\nfinal class"
                                + " %s {\n\n%s\n}")
                        .formatted(
                                model.protocol().name(),
                                Indent.allLines(4, String.join("\n\n", members))));
    }

    /// Returns the code of every class, by name.
    Map<String, String> code() {
        return codeByClass;
    }
}
