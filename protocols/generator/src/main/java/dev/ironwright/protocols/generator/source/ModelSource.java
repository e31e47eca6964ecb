package dev.ironwright.protocols.generator.source;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Problem;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;

import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A model together with its parsed source files, whose names are resolved to [Symbols].
///
/// @param homes the protocol class, its supertypes in the model, and the classes that enclose it
/// @param types the types nested directly in `homes`, the other top-level types, and roles
/// @param imports the imports of all files
/// @param targetPackage the package of the generated code, unless it is the default
public record ModelSource(
        Model model,
        List<Declared> homes,
        List<Declared> types,
        List<ImportDeclaration> imports,
        Optional<String> targetPackage) {

    /// Returns a copy with the given [#targetPackage].
    public ModelSource withTargetPackage(Optional<String> packageName) {
        return new ModelSource(model, homes, types, imports, packageName);
    }

    /// Parses and resolves the files of a model.
    ///
    /// @throws Ungeneratable if no file declares the protocol class, or a file does not parse
    public static ModelSource read(Model model, List<SourceFile> files) {
        var parser =
                new JavaParser(
                        new ParserConfiguration()
                                .setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_25));
        var topLevelTypes = new ArrayList<Declared>();
        var imports = new ArrayList<ImportDeclaration>();
        var units = new LinkedHashMap<SourceFile, CompilationUnit>();
        for (var original : files) {
            var file = new SourceFile(original.name(), Escapes.normalize(original.text()));
            var compilationUnit = parse(parser, file);
            compilationUnit.setData(Text.OF_FILE, Text.of(file.name(), file.text()));
            units.put(file, compilationUnit);
            imports.addAll(compilationUnit.getImports());
            for (var node : compilationUnit.getTypes()) {
                loadClass(model, compilationUnit, node)
                        .ifPresent(type ->
                                topLevelTypes.add(new Declared(node, Text.containing(node), type)));
            }
        }
        var protocolClass =
                topLevelTypes.stream()
                        .flatMap(type -> findDeclaration(type, model.type()).stream())
                        .findFirst()
                        .orElseThrow(() -> missingSourceError(model, files));
        var setup = model.within(Map.of(), Optional.empty()).setup();
        ResolvedSources.read(
                model,
                List.copyOf(units.keySet()),
                javac -> {
                    var resolver = new SymbolResolver(javac);
                    javac.syntaxTreesByFile()
                            .forEach((file, tree) ->
                                    resolver.resolve(
                                            tree, Objects.requireNonNull(units.get(file))));
                    setup.programs()
                            .map(programs -> ForwardedMessages.find(javac, model, programs))
                            .ifPresent(it ->
                                    protocolClass
                                            .node()
                                            .setData(ForwardedMessages.OF_PROTOCOL, it));
                    return resolver;
                });
        var roles = setup.roles().stream().<Class<?>>map(role -> role.state()).toList();
        var selection = new TypeSelection(protocolClass, topLevelTypes);
        var source =
                new ModelSource(
                        model,
                        selection.homes(),
                        selection.movedTypes(roles),
                        List.copyOf(imports),
                        Optional.empty());
        CheckerOnly.mark(source);
        UniqueNames.assign(source, roles);
        return source;
    }

    private static CompilationUnit parse(JavaParser parser, SourceFile file) {
        var parseResult = parser.parse(file.text());
        return parseResult
                .getResult()
                .filter(_ -> parseResult.isSuccessful())
                .orElseThrow(() -> parseError(file, parseResult.getProblems()));
    }

    private static Ungeneratable parseError(SourceFile file, List<Problem> problems) {
        var problemMessage = problems.getFirst().getVerboseMessage().lines().findFirst().orElse("");
        return new Ungeneratable(
                "the code generator cannot parse %s: %s; if an enum"
                                .formatted(file.name(), problemMessage)
                        + " is declared inside a method, move it out");
    }

    private static Optional<Class<?>> loadClass(
            Model model, CompilationUnit compilationUnit, TypeDeclaration<?> node) {
        var packagePrefix =
                compilationUnit
                        .getPackageDeclaration()
                        .map(packageDeclaration -> packageDeclaration.getNameAsString() + ".")
                        .orElse("");
        try {
            var loader = model.type().getClassLoader();
            return Optional.of(
                    Class.forName(packagePrefix + node.getNameAsString(), false, loader));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    /// Searches a declaration and its nested types for the declaration of the class.
    static Optional<Declared> findDeclaration(Declared outerType, Class<?> type) {
        return outerType.type() == type
                ? Optional.of(outerType)
                : nested(outerType).stream()
                        .flatMap(nestedType -> findDeclaration(nestedType, type).stream())
                        .findFirst();
    }

    /// Returns the types that are declared directly in the given type.
    public static List<Declared> nested(Declared outerType) {
        return outerType.node().getMembers().stream()
                .filter(TypeDeclaration.class::isInstance)
                .flatMap(member ->
                        nestedDeclaration(outerType, (TypeDeclaration<?>) member).stream())
                .toList();
    }

    private static Optional<Declared> nestedDeclaration(
            Declared outerType, TypeDeclaration<?> member) {
        return Arrays.stream(outerType.type().getDeclaredClasses())
                .filter(type -> type.getSimpleName().equals(member.getNameAsString()))
                .findFirst()
                .map(type -> new Declared(member, outerType.text(), type));
    }

    private static Ungeneratable missingSourceError(Model model, List<SourceFile> files) {
        return new Ungeneratable(
                "cannot find the source of %s in %s; load the model from its .java"
                                .formatted(
                                        model.type().getName(),
                                        files.stream().map(SourceFile::name).toList())
                        + " file, or from a jar that includes the source");
    }

    /// Returns the declaration of a class at any nesting depth.
    public Optional<Declared> find(Class<?> type) {
        return types.stream()
                .flatMap(declaredType -> findDeclaration(declaredType, type).stream())
                .findFirst();
    }

    /// Returns the element of [#types] with this simple name, if any.
    public Optional<Declared> type(String name) {
        return types.stream().filter(declaredType -> declaredType.name().equals(name)).findFirst();
    }

    /// Returns the element of [#types] that the symbol stands for, if any.
    public Optional<Declared> type(Symbol symbol) {
        return types.stream().filter(type -> type.symbol().equals(symbol)).findFirst();
    }

    /// Returns whether generated code may declare a class of this name for one of the model's.
    public boolean isTopLevelName(String name) {
        return type(name).isPresent() || protocol().name().equals(name);
    }

    /// The declaration of an action.
    public Declared action(ActionType action) {
        return find(action.record())
                .orElseThrow(() ->
                        new Ungeneratable(
                                "cannot find the source code of action " + action.name()));
    }

    /// The protocol class itself.
    public Declared protocol() {
        return homes.getFirst();
    }

    /// Returns whether the node declares the protocol class or an interface that it
    /// implements.
    public boolean isHome(Node type) {
        return homes.stream().anyMatch(protocolType -> Nodes.same(protocolType.node(), type));
    }

    /// Returns whether the symbol is one of the [#homes].
    public boolean isHome(Symbol type) {
        return homes.stream().anyMatch(home -> home.symbol().equals(type));
    }

    /// Returns the method that runs when the given one is called on the protocol object. Returns
    /// any other symbol unchanged.
    public Symbol implementation(Symbol member) {
        if (member.overridingMethods().isEmpty() || member.owner().filter(this::isHome).isEmpty()) {
            return member;
        }
        return member.overridingMethods().stream()
                .filter(method -> method.owner().filter(this::isHome).isPresent())
                .findFirst()
                .map(this::implementation)
                .orElse(member);
    }

    /// The methods of the protocol class and of the interfaces that it implements.
    public List<MethodDeclaration> methods() {
        return homes.stream().flatMap(protocolType -> protocolType.methods().stream()).toList();
    }

    /// Returns the source order of actions: by file, then by position in the file.
    public Comparator<Declared> order() {
        var fileNames =
                homes.stream().map(protocolType -> protocolType.text().file()).distinct().toList();
        return Comparator.<Declared>comparingInt(
                        declaredType -> fileNames.indexOf(declaredType.text().file()))
                .thenComparingInt(declaredType -> declaredType.text().begin(declaredType.node()));
    }

    /// Returns the element of [#types] that is or encloses the class.
    public Optional<Declared> outermost(Class<?> type) {
        return types.stream()
                .filter(declaredType -> findDeclaration(declaredType, type).isPresent())
                .findFirst();
    }

    /// Returns the protocol's `setup` method, which may be inherited.
    public MethodDeclaration setup() {
        return homes.stream()
                .flatMap(home -> home.apiMethod("setup").flatMap(Symbols::of).stream())
                .flatMap(method -> implementation(method).declaration().stream())
                .map(MethodDeclaration.class::cast)
                .findFirst()
                .orElseThrow(() ->
                        new Ungeneratable(
                                "cannot find the source of the setup method; declare it in "
                                        + protocol().name()));
    }

    /// Returns the record that configures hosts: the parameters record if the bounds contain
    /// one, and otherwise the bounds record.
    public Class<?> boundsClass() {
        return model.bounds().parameters().orElse(model.bounds().record());
    }

    /// Returns the name of [#boundsClass] in generated code.
    public String bounds() {
        return relativeName(boundsClass());
    }

    private String relativeName(Class<?> type) {
        var declaration = find(type);
        return declaration.isEmpty() || type(declaration.get().symbol()).isPresent()
                ? declaration.map(Declared::name).orElse(type.getSimpleName())
                : relativeName(type.getDeclaringClass()) + "." + type.getSimpleName();
    }

    /// Returns whether the variable has the type [#boundsClass].
    public boolean isBounds(Parameter variable) {
        return Symbols.of(variable.getType()).filter(type -> type.is(boundsClass())).isPresent();
    }

    /// Returns the name of the bounds component that holds the parameters record, if any.
    public Optional<String> parametersInBounds() {
        return Records.components(model.bounds().record()).stream()
                .filter(component -> component.getType().isRecord())
                .map(RecordComponent::getName)
                .findFirst();
    }
}
