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
final class ClassCollector {

    private final ModelSource modelSource;
    private final ProjectLayout layout;
    private final MessageTypes messageTypes;
    private final TypeNames typeNames;
    private final TypeDeclarationCopier typeText;
    private final List<HostCode> hostClasses;

    /// The code of each top-level class, without its package and imports.
    private final Map<String, String> codeByClass = new LinkedHashMap<>();

    private final Map<String, String> stateRecordCodeByHost = new TreeMap<>();
    private final Map<String, String> sharedMemberCodeByName = new LinkedHashMap<>();
    private final Set<Declared> includedTypes = new LinkedHashSet<>();

    private final ServerMainFile serverFile;
    private final boolean runsAsServer;

    /// @param verbatimActions the actions to copy instead of rewriting
    /// @param modelTitle the model's name, with its variant
    ClassCollector(
            ModelSource modelSource,
            List<Role> roles,
            Set<String> verbatimActions,
            Instance instance,
            String modelTitle) {
        this.modelSource = modelSource;
        this.messageTypes = MessageTypes.of(modelSource);
        this.layout = ProjectLayout.of(modelSource, roles, messageTypes);
        this.typeNames = TypeNames.of(modelSource, roles);
        this.typeText = new TypeDeclarationCopier(layout, messageTypes, typeNames);
        this.hostClasses =
                roles.stream()
                        .map(role -> HostCode.of(modelSource, role, typeNames, verbatimActions))
                        .toList();
        this.serverFile = new ServerMainFile(layout, messageTypes, modelTitle, instance, typeNames);
        this.runsAsServer = canRunAsServer();
        collectDeclarations();
    }

    /// Returns whether a runnable server can be generated, which requires that the model has
    /// messages and uses only features that servers support.
    private boolean canRunAsServer() {
        if (messageTypes.isEmpty()) {
            return false;
        }
        try {
            serverAdapters().forEach(HostAdapterFile::classCode);
            new CodecFile(layout, messageTypes, serverAdapters()).classCode();
            return !serverFile.classCode().isEmpty();
        } catch (Ungeneratable _) {
            return false;
        }
    }

    /// Returns, for each server role, the generator of the adapter class that connects the
    /// role's host class to the server runtime.
    private List<HostAdapterFile> serverAdapters() {
        return hostClasses.stream()
                .filter(host -> serverFile.isServerRole(host.role()))
                .map(host ->
                        new HostAdapterFile(
                                layout, messageTypes, host, serverFile.instance(), typeNames))
                .toList();
    }

    /// Returns the adapters of the server roles, or none if the model cannot run as a server.
    List<HostAdapterFile> adaptersIfServer() {
        return runsAsServer ? serverAdapters() : List.of();
    }

    ProjectLayout layout() {
        return layout;
    }

    MessageTypes messages() {
        return messageTypes;
    }

    TypeNames typeNames() {
        return typeNames;
    }

    List<HostCode> hostClasses() {
        return hostClasses;
    }

    Set<Declared> includedTypes() {
        return includedTypes;
    }

    /// Returns the names of the members of the class of shared helpers.
    Set<String> sharedMemberNames() {
        return sharedMemberCodeByName.keySet();
    }

    /// Returns true if generated code uses the role's state record as a value.
    boolean usesStateRecord(Role role) {
        return stateRecordCodeByHost.containsKey(role.host());
    }

    /// Collects the model's declarations that the generated code refers to, directly or
    /// indirectly, repeating until no new one is found.
    private void collectDeclarations() {
        if (!messageTypes.isEmpty()) {
            if (messageTypes.declaredRootInterface().isEmpty()) {
                codeByClass.put(messageTypes.rootInterfaceName(), typeText.rootMessageInterface());
            }
            modelSource.types().stream()
                    .filter(type ->
                            messageTypes.concreteTypes().stream()
                                    .anyMatch(messageType -> isDeclaredIn(messageType, type)))
                    .forEach(this::includeType);
        }
        int previousDeclarationCount;
        do {
            previousDeclarationCount =
                    includedTypes.size()
                            + stateRecordCodeByHost.size()
                            + sharedMemberCodeByName.size();
            generateHostClasses();
            var identifiers = usedIdentifiers();
            modelSource.types().stream()
                    .filter(type -> isReferenced(type, identifiers))
                    .forEach(this::includeType);
            for (var role : roles()) {
                if (typeNames.states().contains(role.host())) {
                    stateRecordCodeByHost.computeIfAbsent(
                            role.host(),
                            _ ->
                                    new TypeDeclarationCopier(
                                                    layout, messageTypes, typeNames.inside(role))
                                            .stateRecordSource(role));
                }
            }
            collectSharedMembers(identifiers);
        } while (previousDeclarationCount
                != includedTypes.size()
                        + stateRecordCodeByHost.size()
                        + sharedMemberCodeByName.size());
        generateSharedClass();
    }

    private List<Role> roles() {
        return layout.roles();
    }

    private static boolean isDeclaredIn(Class<?> messageType, Declared type) {
        for (Class<?> enclosingClass = messageType;
                enclosingClass != null;
                enclosingClass = enclosingClass.getDeclaringClass()) {
            if (enclosingClass == type.type()) {
                return true;
            }
        }
        return false;
    }

    private boolean isReferenced(Declared type, Set<String> identifiers) {
        var isStateRecord = layout.roleWithState(type).filter(Role::hasFields).isPresent();
        var isAction =
                roles().stream().flatMap(role -> role.actions().stream()).anyMatch(type::equals);
        return (identifiers.contains(type.name())
                        || implementsExtensionInterface(type)
                        || modelSource.staticImports(type, identifiers).findAny().isPresent())
                && !isStateRecord
                && !isAction;
    }

    /// Returns whether the type implements an extension interface (one that users may
    /// implement) that is already part of the generated project.
    private boolean implementsExtensionInterface(Declared type) {
        return includedTypes.stream()
                .map(Declared::type)
                .anyMatch(includedClass ->
                        includedClass != type.type()
                                && Encodings.isSelfSerializing(includedClass)
                                && includedClass.isAssignableFrom(type.type()));
    }

    /// Returns the model's implementations of each extension interface.
    Map<String, List<String>> implementationsByService() {
        var implementationsByService = new TreeMap<String, List<String>>();
        includedTypes.stream()
                .filter(type -> Encodings.isSelfSerializing(type.type()))
                .forEach(type ->
                        implementationsByService.put(
                                layout.qualifiedName(type),
                                includedTypes.stream()
                                        .filter(implementation ->
                                                implementation.type() != type.type())
                                        .filter(implementation ->
                                                type.type().isAssignableFrom(implementation.type()))
                                        .map(layout::qualifiedName)
                                        .toList()));
        return implementationsByService;
    }

    /// Adds a type to the generated project, together with its sealed supertype and its nested
    /// subtypes.
    private void includeType(Declared type) {
        if (!includedTypes.add(type)) {
            return;
        }
        var sealedParentName = layout.sealedParentNames().get(type.name());
        if (sealedParentName != null) {
            modelSource.type(sealedParentName).ifPresent(this::includeType);
        } else {
            codeByClass.put(type.name(), typeText.topLevelDeclaration(type));
        }
        layout.nestedSubtypes(type.name()).forEach(this::includeType);
    }

    private void generateHostClasses() {
        for (var host : hostClasses) {
            var role = host.role();
            var copiedMembers = HostFile.copiedMembers(role, typeNames);
            var hostFile = new HostFile(layout, host, typeNames);
            codeByClass.put(
                    role.host(),
                    hostFile.classCode(
                            stateRecordCodeByHost.getOrDefault(role.host(), ""), copiedMembers));
        }
        if (runsAsServer) {
            serverAdapters()
                    .forEach(host ->
                            codeByClass.put(
                                    HostAdapterFile.className(host.role()), host.classCode()));
            codeByClass.put(ServerMainFile.className(layout), serverFile.classCode());
        }
    }

    private Set<String> usedIdentifiers() {
        var identifiers = new LinkedHashSet<String>();
        codeByClass
                .values()
                .forEach(classCode ->
                        identifiers.addAll(IdentifierScanner.identifiersIn(classCode)));
        sharedMemberCodeByName
                .values()
                .forEach(classCode ->
                        identifiers.addAll(IdentifierScanner.identifiersIn(classCode)));
        if (codeByClass.values().stream()
                .anyMatch(classCode -> classCode.contains(modelSource.protocol().name() + "."))) {
            modelSource.methods().forEach(method -> identifiers.add(method.getNameAsString()));
            modelSource.homes().stream()
                    .flatMap(declaringType -> declaringType.fields().stream())
                    .forEach(field -> identifiers.add(fieldName(field)));
        }
        Set.copyOf(identifiers).stream()
                .flatMap(identifier -> modelSource.imported(identifier).stream())
                .flatMap(type -> modelSource.outermost(type).stream())
                .forEach(type -> identifiers.add(type.name()));
        return identifiers;
    }

    private void collectSharedMembers(Set<String> identifiers) {
        for (var declaringType : modelSource.homes()) {
            collectSharedMembers(declaringType, identifiers);
        }
    }

    private void collectSharedMembers(Declared declaringType, Set<String> identifiers) {
        for (var field : declaringType.fields()) {
            if (field.getVariables().stream()
                    .anyMatch(variable -> identifiers.contains(variable.getNameAsString()))) {
                sharedMemberCodeByName.putIfAbsent(
                        fieldName(field),
                        SharedMemberText.copyAsStaticMember(declaringType, field, typeNames));
            }
        }
        for (var method : declaringType.methods()) {
            if (identifiers.contains(method.getNameAsString())
                    && !Nodes.same(method, modelSource.setup())) {
                sharedMemberCodeByName.merge(
                        method.getNameAsString(),
                        SharedMemberText.copyAsStaticMember(declaringType, method, typeNames),
                        (existingCode, overloadCode) ->
                                existingCode.contains(overloadCode)
                                        ? existingCode
                                        : existingCode + "\n\n" + overloadCode);
            }
        }
    }

    private static String fieldName(FieldDeclaration field) {
        return field.getVariable(0).getNameAsString();
    }

    private void generateSharedClass() {
        if (sharedMemberCodeByName.isEmpty()) {
            return;
        }
        var members = new ArrayList<String>();
        members.add("private %s() {}".formatted(modelSource.protocol().name()));
        members.addAll(sharedMemberCodeByName.values());
        codeByClass.put(
                modelSource.protocol().name(),
                ("/// Constants and helper methods shared by the hosts.\nfinal class"
                                + " %s {\n\n%s\n}")
                        .formatted(
                                modelSource.protocol().name(),
                                Indent.allLines(4, String.join("\n\n", members))));
    }

    /// Returns the code of every class, by name.
    Map<String, String> codeByClass() {
        return codeByClass;
    }
}
