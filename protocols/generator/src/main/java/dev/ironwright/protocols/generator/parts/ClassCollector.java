package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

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
    private final SharedMembers sharedMembers;
    private final Set<Declared> includedTypes = new LinkedHashSet<>();

    private final ServerMainFile serverFile;
    private final Optional<String> serverObstacle;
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
        this.typeNames =
                TypeNames.of(
                        modelSource,
                        roles,
                        new TypeNames.Placement(
                                layout::qualifiedName, messageTypes.addedSupertypes()));
        this.sharedMembers = new SharedMembers(modelSource, typeNames);
        this.typeText = new TypeDeclarationCopier(layout, messageTypes, typeNames);
        this.hostClasses =
                roles.stream()
                        .map(role -> HostCode.of(modelSource, role, typeNames, verbatimActions))
                        .toList();
        this.serverFile = new ServerMainFile(layout, messageTypes, modelTitle, instance, typeNames);
        this.serverObstacle = findServerObstacle();
        this.runsAsServer = serverObstacle.isEmpty();
        collectDeclarations();
    }

    private Optional<String> findServerObstacle() {
        if (messageTypes.isEmpty()) {
            return Optional.of(
                    "the model has no messages; declare a record that implements Message");
        }
        try {
            serverAdapters().forEach(HostAdapterFile::classCode);
            new CodecFile(layout, messageTypes, serverAdapters()).classCode();
            serverFile.classCode();
            return Optional.empty();
        } catch (Ungeneratable e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Returns why the project has no server, and the remedy; empty if it has one.
    Optional<String> serverObstacle() {
        return runsAsServer && serverAdapters().isEmpty()
                ? Optional.of("every role is outside the service; add a role that runs as a server")
                : serverObstacle;
    }

    /// Returns one source generator for each role that runs as a server. Each generates the
    /// adapter class through which the server runtime calls that role's code.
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

    ServerMainFile serverFile() {
        return serverFile;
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
            if (messageTypes.hasReset()) {
                codeByClass.put(ConnectionReset.class.getSimpleName(), typeText.resetMessage());
            }
            messageTypes.concreteTypes().stream()
                    .flatMap(type -> modelSource.outermost(type).stream())
                    .forEach(type -> typeNames.table().use(type.symbol()));
        }
        generateHostClasses();
        markTypesUsedByTemplates();
        int previousDeclarationCount;
        do {
            previousDeclarationCount = declarationCount();
            modelSource.types().stream()
                    .filter(this::isReferenced)
                    .toList()
                    .forEach(this::includeType);
            for (var role : roles()) {
                if (typeNames.states().contains(role.host())) {
                    stateRecordCodeByHost.computeIfAbsent(role.host(), _ -> stateRecordCode(role));
                }
            }
            sharedMembers.copyUsedMembers();
        } while (previousDeclarationCount != declarationCount());
        if (typeNames.table().usesCopyMethods()) {
            copyTypesAgain();
        }
        generateHostClasses();
        sharedMembers
                .classText()
                .ifPresent(text -> codeByClass.put(modelSource.protocol().name(), text));
    }

    private String stateRecordCode(Role role) {
        return new TypeDeclarationCopier(
                        layout, messageTypes, typeNames.insideCopy(role, role.state()))
                .stateRecordSource(role);
    }

    /// Gives the records the copy methods whose calls were found after the records were copied.
    private void copyTypesAgain() {
        if (!messageTypes.isEmpty() && messageTypes.declaredRootInterface().isEmpty()) {
            codeByClass.put(messageTypes.rootInterfaceName(), typeText.rootMessageInterface());
        }
        for (var type : includedTypes) {
            codeByClass.computeIfPresent(type.name(), (_, _) -> typeText.topLevelDeclaration(type));
        }
        for (var role : roles()) {
            stateRecordCodeByHost.computeIfPresent(role.host(), (_, _) -> stateRecordCode(role));
        }
    }

    private int declarationCount() {
        return includedTypes.size()
                + stateRecordCodeByHost.size()
                + sharedMembers.size()
                + typeNames.table().usedSymbols().size();
    }

    /// Marks the model types that generated boilerplate code refers to, such as the hosts'
    /// state types, so that they are included in the generated project.
    private void markTypesUsedByTemplates() {
        var classes = new ArrayList<Class<?>>();
        roles().forEach(role -> classes.add(role.state().type()));
        var readsBounds =
                hostClasses.stream()
                        .flatMap(host -> host.start().parameters().stream())
                        .anyMatch(parameter -> parameter.type().equals(modelSource.bounds()));
        if (readsBounds || runsAsServer) {
            classes.add(modelSource.boundsClass());
        }
        if (runsAsServer) {
            serverFile
                    .instance()
                    .setup()
                    .programs()
                    .ifPresent(programs -> classes.add(programs.conversation()));
            Optional.ofNullable(modelSource.model().type().getAnnotation(Replicated.class))
                    .ifPresent(replicated -> classes.add(replicated.value()));
            serverAdapters()
                    .forEach(it ->
                            LibraryFiles.of(it).map(LibraryFiles::rules).ifPresent(classes::add));
        }
        classes.stream()
                .flatMap(type -> modelSource.outermost(type).stream())
                .forEach(type -> typeNames.table().use(type.symbol()));
    }

    private List<Role> roles() {
        return layout.roles();
    }

    private boolean isReferenced(Declared type) {
        return (typeNames.table().usedSymbols().contains(type.symbol())
                        || implementsExtensionInterface(type))
                && layout.roleWithState(type).filter(Role::hasFields).isEmpty();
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
        typeNames.table().use(type.symbol());
        // A sealed type needs all its subtypes, even those that are not nested in it.
        Stream.ofNullable(type.type().getPermittedSubclasses())
                .flatMap(Arrays::stream)
                .flatMap(subtype -> modelSource.outermost(subtype).stream())
                .forEach(subtype -> typeNames.table().use(subtype.symbol()));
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
            for (var adapter : serverAdapters()) {
                codeByClass.put(HostAdapterFile.className(adapter.role()), adapter.classCode());
            }
            codeByClass.put(ServerMainFile.className(layout), serverFile.classCode());
            for (var adapter : serverAdapters()) {
                var nodeFile = new NodeFile(adapter);
                codeByClass.put(nodeFile.className(), nodeFile.classCode());
                LibraryFiles.of(adapter).ifPresent(it -> codeByClass.putAll(it.codeByClass()));
            }
            var setup = serverFile.instance().setup();
            if (setup.serves()) {
                var clientFile = new ClientFile(layout, messageTypes, setup, typeNames);
                codeByClass.put(ClientFile.className(layout), clientFile.classCode());
            }
        }
    }

    /// Returns the code of every class, by name.
    Map<String, String> codeByClass() {
        return codeByClass;
    }
}
