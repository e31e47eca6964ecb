package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.generator.compile.ExactText;
import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.steps.ActionText;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.internal.host.Refactorings;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.Schema;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/// Assembles a generated project: sources, support classes, tests, configuration and POM.
public final class Projects {

    private final ModelSource modelSource;
    private final ClassCollector classCollector;
    private final ProjectLayout layout;
    private final RuntimeFiles runtimeFiles;
    private final String modelTitle;
    private final String boundsExpression;
    private final Instance instance;
    private final ExportNames names;
    private final Map<String, String> textsByPath = new LinkedHashMap<>();

    private Projects(
            ModelSource modelSource,
            ClassCollector classCollector,
            String modelTitle,
            String boundsExpression,
            Instance instance,
            ExportNames names) {
        this.modelSource = modelSource;
        this.classCollector = classCollector;
        this.layout = classCollector.layout();
        this.runtimeFiles = new RuntimeFiles(layout, classCollector.typeNames());
        this.modelTitle = modelTitle;
        this.boundsExpression = boundsExpression;
        this.instance = instance;
        this.names = names;
    }

    /// Assembles the project of a model.
    ///
    /// @param modelTitle the model's name, with its variant
    /// @param instance the model within its default bounds
    /// @param verbatimActions the actions to copy instead of rewriting
    public static Project of(
            ModelSource modelSource,
            List<Role> roles,
            String modelTitle,
            Instance instance,
            Set<String> verbatimActions) {
        return of(modelSource, roles, modelTitle, instance, verbatimActions, ExportNames.DEFAULT);
    }

    /// Assembles a project with the given package and coordinates.
    /// For internal use; this member is not public API.
    public static Project of(
            ModelSource source,
            List<Role> roles,
            String modelTitle,
            Instance instance,
            Set<String> verbatimActions,
            ExportNames names) {
        var modelSource = source.withTargetPackage(names.packageName());
        var classCollector =
                new ClassCollector(modelSource, roles, verbatimActions, instance, modelTitle);
        var boundsExpression =
                BoundsText.constructorCall(
                        modelSource.bounds(), BoundsType.configured(instance.bounds()));
        return new Projects(
                        modelSource, classCollector, modelTitle, boundsExpression, instance, names)
                .assemble(!verbatimActions.contains(HostClaimsFile.WITHOUT_CODE));
    }

    private Project assemble(boolean exportsClaims) {
        var readme = createReadme(instance.setup().network());
        textsByPath.put("README.md", "");
        var codeByClass = new LinkedHashMap<String, String>();
        classCollector.hostClasses().forEach(host -> copyClass(host.role().host(), codeByClass));
        classCollector
                .codeByClass()
                .keySet()
                .forEach(className -> copyClass(className, codeByClass));
        if (!classCollector.messages().isEmpty()) {
            var codecFile =
                    new CodecFile(
                            layout, classCollector.messages(), classCollector.adaptersIfServer());
            codeByClass.put(CodecFile.className(layout), codecFile.classCode());
        }
        var importResolver =
                new ImportResolver(
                        layout,
                        classCollector.typeNames().table(),
                        runtimeFiles.classNames(),
                        ServerMainFile.IMPORTS_BY_SIMPLE_NAME);
        var conditions = conditionClasses(exportsClaims);
        addOverflowChecks(codeByClass, conditions, importResolver);
        codeByClass.forEach((className, classCode) ->
                textsByPath.put(
                        pathOf(className),
                        JavaLineWrapper.wrapLines(
                                importResolver.fileWithImports(
                                        className, generatedByComment(), classCode))));
        textsByPath.putAll(requiredSupportFiles(codeByClass));
        conditions.forEach((copier, classCode) -> {
            var file = conditionFile(copier, classCode);
            textsByPath.put(pathOf(copier.className()), JavaLineWrapper.wrapLines(file));
            textsByPath.putAll(supportFilesOf(file));
        });
        var export = describe();
        addSchema(export);
        addRefactorings();
        addClientExample();
        addTests();
        classCollector
                .implementationsByService()
                .forEach((serviceName, implementationNames) ->
                        textsByPath.put(
                                "src/main/resources/META-INF/services/" + serviceName,
                                String.join("\n", implementationNames) + "\n"));
        serverClassName()
                .ifPresent(_ ->
                        textsByPath.put("cluster.conf", ClusterConfigFile.configText(instance)));
        addBuildFiles();
        textsByPath.put(Export.FILE, export.json());
        return new Project(
                layout.basePackage(),
                textsByPath,
                methodsByAction(),
                hostClassesByStateType(),
                generatedTypeNames(),
                readme);
    }

    /// Returns the code of the classes with which servers check their initial and converted states.
    private Map<ConditionCopier, String> conditionClasses(boolean exportsClaims) {
        var codeByCopier = new LinkedHashMap<ConditionCopier, String>();
        if (serverClassName().isEmpty()) {
            return codeByCopier;
        }
        var conditions = new InitialConditionsFile(classCollector);
        if (conditions.isNeeded()) {
            var copier = conditions.newCopier();
            codeByCopier.put(copier, conditions.classCode(copier));
        }
        var claims = new HostClaimsFile(classCollector);
        if (claims.isNeeded()) {
            var copier = claims.newCopier();
            codeByCopier.put(copier, claims.classCode(copier, exportsClaims));
        }
        return codeByCopier;
    }

    private String conditionFile(ConditionCopier copier, String classCode) {
        return copier.fileText(generatedByComment(), classCode, runtimeFiles.classNames());
    }

    private String pathOf(String className) {
        return layout.sourcePathOf(layout.basePackage() + "." + className);
    }

    private Map<String, String> supportFilesOf(String file) {
        // A static import names its class only in qualified form.
        return requiredSupportFiles(Map.of("", file.replace(layout.runtimePackage() + ".", "")));
    }

    private Export describe() {
        return new Export(
                Optional.of(layout.basePackage() + "." + CodecFile.className(layout))
                        .filter(_ -> !classCollector.messages().isEmpty()),
                serverClassName().map(this::describeServer),
                classCollector.serverObstacle());
    }

    private Export.Server describeServer(String mainClass) {
        var adapters = classCollector.adaptersIfServer();
        var clock = new ClockText(modelSource, instance);
        return new Export.Server(
                mainClass,
                adapters.stream().anyMatch(it -> LibraryFiles.of(it).isPresent()),
                serverGuide().map(ServerGuide::startCommand),
                classCollector.serverFile().defaults(),
                clock.epoch(),
                clock.preservesSkew(),
                CompatibleCodeText.compatibleDigests(modelSource.model().type()),
                SchemaBuilder.of(instance, classCollector.messages(), adapters).entries());
    }

    private void addBuildFiles() {
        var pom =
                new PomFile(
                        MavenCoordinates.of(names, modelTitle),
                        List.copyOf(textsByPath.values()),
                        serverClassName());
        textsByPath.put("pom.xml", pom.pomXml());
        textsByPath.putAll(MavenWrapper.texts());
        textsByPath.put(
                RepositoryFiles.GITIGNORE,
                RepositoryFiles.gitignoreText(serverClassName().isPresent()));
        textsByPath.put(
                RepositoryFiles.LICENCE, RepositoryFiles.licenceText(modelSource.model().type()));
        if (!names.equals(ExportNames.DEFAULT)) {
            textsByPath.put(ExportNames.FILE, names.fileText());
        }
    }

    /// Returns the name of the server's main class, if the project has one.
    private Optional<String> serverClassName() {
        return classCollector.adaptersIfServer().isEmpty()
                ? Optional.empty()
                : Optional.of(layout.basePackage() + "." + ServerMainFile.className(layout));
    }

    /// Makes generated arithmetic throw on overflow, as it does during model checking. Conditions
    /// use the other classes, so one run of javac resolves them all.
    private void addOverflowChecks(
            Map<String, String> codeByClass,
            Map<ConditionCopier, String> conditions,
            ImportResolver importResolver) {
        var sources = new LinkedHashMap<String, String>();
        codeByClass.forEach((className, classCode) ->
                sources.put(
                        pathOf(className),
                        importResolver.fileWithImports(
                                className, generatedByComment(), classCode)));
        sources.putAll(requiredSupportFiles(codeByClass));
        conditions.forEach((copier, classCode) -> {
            var file = conditionFile(copier, classCode);
            sources.putAll(supportFilesOf(file));
            sources.put(pathOf(copier.className()), file);
        });
        var exactSources = ExactText.of(sources, classCollector.typeNames()::runtime);
        BinaryOperator<String> exactCode =
                (className, classCode) -> {
                    var path = pathOf(className);
                    // Drop the header, because the imports are computed again.
                    int headerLength =
                            sources.getOrDefault(path, "").length() - classCode.length() - 1;
                    return exactSources
                            .getOrDefault(path, "")
                            .substring(headerLength)
                            .stripTrailing();
                };
        codeByClass.replaceAll((className, classCode) ->
                classCollector.codeByClass().containsKey(className)
                        ? exactCode.apply(className, classCode)
                        : classCode);
        conditions.replaceAll(
                (copier, classCode) -> exactCode.apply(copier.className(), classCode));
    }

    private void copyClass(String className, Map<String, String> codeByClass) {
        codeByClass.put(className, classCollector.codeByClass().get(className));
    }

    private String generatedByComment() {
        return "// Generated by Ironwright from %s."
                .formatted(modelSource.protocol().text().file());
    }

    private Map<String, String> requiredSupportFiles(Map<String, String> codeByClass) {
        var identifiers = new LinkedHashSet<String>();
        codeByClass
                .values()
                .forEach(classCode -> identifiers.addAll(Tokens.unqualifiedNames(classCode)));
        identifiers.add(classCollector.typeNames().runtime("Outbox"));
        var typeNames = classCollector.typeNames();
        if (typeNames.table().usedSymbols().stream().anyMatch(type -> type.isApi("Values"))) {
            // Its methods are usually called without the name of the class.
            identifiers.add(typeNames.runtime("Values"));
        }
        if (!classCollector.implementationsByService().isEmpty()) {
            // A custom class may need any of them.
            identifiers.addAll(List.of("StableSet", "StableMap", "StableHashSet", "StableHashMap"));
        }
        var requiredFiles = new LinkedHashMap<String, String>();
        runtimeFiles
                .sourcesReferencedBy(identifiers)
                .forEach((className, classCode) ->
                        requiredFiles.put(
                                layout.sourcePathOf(layout.runtimePackage() + "." + className),
                                classCode));
        return requiredFiles;
    }

    private void addSchema(Export export) {
        if (export.server().isPresent()) {
            textsByPath.put(
                    layout.sourcePathOf(layout.runtimePackage() + "." + ExportedSchema.CLASS_NAME),
                    SchemaFile.of(new Schema(export.server().get().schema()))
                            .text(export.codecClass().orElseThrow()));
        }
    }

    private void addRefactorings() {
        var path = layout.sourcePathOf(layout.runtimePackage() + "." + Refactorings.CLASS_NAME);
        CompatibleCodeText.refactoringsCode(instance.model().type(), layout.runtimePackage())
                .ifPresent(code -> textsByPath.put(path, code));
    }

    private void addClientExample() {
        if (serverClassName().isPresent() && instance.setup().serves()) {
            var example = new ClientExampleFile(layout, instance.setup());
            textsByPath.put(
                    layout.sourcePathOf(example.qualifiedName()),
                    JavaLineWrapper.wrapLines(generatedByComment() + "\n" + example.text()));
        }
    }

    private void addTests() {
        if (classCollector.messages().isEmpty()) {
            return;
        }
        var codecTestFile = new CodecTestFile(layout, classCollector.messages());
        var importResolver =
                new ImportResolver(
                        layout,
                        classCollector.typeNames().table(),
                        runtimeFiles.classNames(),
                        CodecTestFile.IMPORTS_BY_SIMPLE_NAME);
        var path =
                "src/test/java/"
                        + layout.basePackage().replace('.', '/')
                        + "/"
                        + codecTestFile.className()
                        + ".java";
        textsByPath.put(
                path,
                JavaLineWrapper.wrapLines(
                        codecTestFile.fileTextWithImports(importResolver, generatedByComment())));
    }

    private Map<String, Project.Method> methodsByAction() {
        var methodsByAction = new LinkedHashMap<String, Project.Method>();
        for (var host : classCollector.hostClasses()) {
            var className = layout.basePackage() + "." + host.role().host();
            var path = layout.sourcePathOf(className);
            for (var action : host.actions()) {
                methodsByAction.put(action.action(), locateMethod(className, path, action));
            }
        }
        return methodsByAction;
    }

    private Project.Method locateMethod(String className, String path, ActionText action) {
        var fileText = textsByPath.getOrDefault(path, "");
        var lines = fileText.lines().toList();
        int signatureLineIndex = 0;
        while (!isSignatureLine(lines.get(signatureLineIndex), action)) {
            signatureLineIndex++;
        }
        int firstLineIndex = signatureLineIndex;
        while (lines.get(firstLineIndex - 1).strip().startsWith("///")) {
            firstLineIndex--;
        }
        var start =
                lines.stream().limit(signatureLineIndex).mapToInt(line -> line.length() + 1).sum();
        // A verbatim action consists of a method and a record.
        var end = endOfBlocks(fileText, start, action.rule().isEmpty() ? 1 : 2);
        int lastLineIndex = (int) fileText.substring(0, end).lines().count() - 1;
        return new Project.Method(
                className, action.name(), path, firstLineIndex + 1, lastLineIndex + 1);
    }

    /// Returns the offset just after the closing brace of the last of `blockCount` consecutive
    /// `{…}` blocks, counted from the offset `start`. Nested blocks are not counted.
    private static int endOfBlocks(String code, int start, int blockCount) {
        int depth = 0;
        int remainingBlocks = blockCount;
        for (var token : Tokens.significant(code)) {
            if (token.begin() < start) {
                continue;
            }
            depth += token.is("{") ? 1 : 0;
            if (token.is("}") && --depth == 0 && --remainingBlocks == 0) {
                return token.end();
            }
        }
        throw new IllegalStateException("unbalanced braces in generated code: " + code);
    }

    private static boolean isSignatureLine(String line, ActionText action) {
        return line.matches("    public \\w+ " + Pattern.quote(action.name()) + "\\(.*");
    }

    private Map<String, String> hostClassesByStateType() {
        var hostClassesByStateType = new LinkedHashMap<String, String>();
        for (var role : layout.roles()) {
            hostClassesByStateType.put(
                    role.state().type().getName(), layout.basePackage() + "." + role.host());
        }
        return hostClassesByStateType;
    }

    /// Returns a map from the binary name of each copied model class to the binary name of the
    /// corresponding generated class.
    private Map<String, String> generatedTypeNames() {
        var generatedTypeNames = new LinkedHashMap<String, String>();
        for (var type : classCollector.includedTypes()) {
            addTypeMapping(type.type(), generatedTypeNames);
        }
        for (var role : layout.roles()) {
            var name = role.state().type().getName();
            addTypeMapping(role.state().type(), generatedTypeNames);
            generatedTypeNames.remove(name);
            if (!role.hasFields()) {
                generatedTypeNames.put(name, layout.basePackage() + "." + role.state().name());
            } else if (classCollector.usesStateRecord(role)) {
                generatedTypeNames.put(
                        name, layout.basePackage() + "." + role.host() + "$" + role.stateType());
            }
        }
        if (classCollector.messages().hasReset()) {
            addTypeMapping(ConnectionReset.class, generatedTypeNames);
        }
        return generatedTypeNames;
    }

    private void addTypeMapping(Class<?> type, Map<String, String> generatedTypeNames) {
        layout.qualifiedName(type)
                .map(name -> name.substring(layout.basePackage().length() + 1).replace('.', '$'))
                .ifPresent(name ->
                        generatedTypeNames.put(type.getName(), layout.basePackage() + "." + name));
        for (var nestedClass : type.getDeclaredClasses()) {
            addTypeMapping(nestedClass, generatedTypeNames);
        }
    }

    private Optional<ServerGuide> serverGuide() {
        var jarPath = MavenCoordinates.of(names, modelTitle).jarPath();
        return serverClassName()
                .map(_ ->
                        new ServerGuide(
                                layout, instance, classCollector.adaptersIfServer(), jarPath));
    }

    private Readme createReadme(Network network) {
        var guide = serverGuide();
        return new Readme(
                modelTitle,
                modelSource.protocol().doc().prose(),
                modelSource.protocol().text().file(),
                network,
                classCollector.hostClasses().stream().map(Projects::readmeHost).toList(),
                boundsExpression,
                Optional.of(CodecFile.className(layout))
                        .filter(_ -> !classCollector.messages().isEmpty()),
                classCollector.typeNames().runtime("Step"),
                classCollector.typeNames().runtime("Choice"),
                serverClassName().isPresent()
                        ? Optional.of(ClusterConfigFile.firstServerName(instance))
                        : Optional.empty(),
                extensionInterfaces(),
                classCollector.serverObstacle(),
                guide.map(ServerGuide::demonstrationNotice).orElse(""),
                guide.map(ServerGuide::text).orElse(""));
    }

    private List<Readme.Open> extensionInterfaces() {
        return classCollector.implementationsByService().entrySet().stream()
                .map(service -> {
                    var interfaceName =
                            service.getKey().substring(layout.basePackage().length() + 1);
                    var examplePath = layout.sourcePathOf(service.getValue().getFirst());
                    return new Readme.Open(
                            interfaceName,
                            modelSource.type(interfaceName).orElseThrow().doc().prose(),
                            examplePath);
                })
                .toList();
    }

    private static Readme.Host readmeHost(HostCode host) {
        return new Readme.Host(
                host.role().host(),
                host.role().state().name(),
                host.start(),
                host.actions().stream().map(ActionText::signature).toList());
    }
}
