package dev.ironwright.protocols.generator.source;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Problem;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.SimpleName;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A model together with its parsed source files.
///
/// @param homes the protocol class and the model interfaces that it implements
/// @param types the types nested directly in `homes`, and the other top-level types
/// @param imports the imports of all files
public record ModelSource(
        Model model, List<Declared> homes, List<Declared> types, List<ImportDeclaration> imports) {

    /// Parses the files of a model.
    ///
    /// @throws Ungeneratable if no file declares the protocol class, or a file does not parse
    public static ModelSource read(Model model, List<SourceFile> files) {
        var parser =
                new JavaParser(
                        new ParserConfiguration()
                                .setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_25));
        var topLevelTypes = new ArrayList<Declared>();
        var imports = new ArrayList<ImportDeclaration>();
        for (var file : files) {
            var compilationUnit = parse(parser, file);
            imports.addAll(compilationUnit.getImports());
            for (var node : compilationUnit.getTypes()) {
                loadClass(model, compilationUnit, node)
                        .ifPresent(type -> topLevelTypes.add(toDeclared(node, file, type)));
            }
        }
        var protocolMatches =
                topLevelTypes.stream()
                        .map(topLevelType -> findDeclaration(topLevelType, model.type()))
                        .flatMap(Optional::stream);
        return of(
                model,
                protocolMatches.findFirst().orElseThrow(() -> missingSourceError(model, files)),
                topLevelTypes,
                imports);
    }

    private static ModelSource of(
            Model model,
            Declared protocolClass,
            List<Declared> topLevelTypes,
            List<ImportDeclaration> imports) {
        var otherTypes =
                topLevelTypes.stream()
                        .filter(topLevelType ->
                                findDeclaration(topLevelType, model.type()).isEmpty())
                        .toList();
        var protocolTypes =
                Stream.concat(
                                Stream.of(protocolClass),
                                otherTypes.stream()
                                        .filter(topLevelType ->
                                                isProtocolInterface(topLevelType.type(), model)))
                        .toList();
        var types =
                Stream.concat(
                                protocolTypes.stream()
                                        .flatMap(protocolType -> nested(protocolType).stream()),
                                otherTypes.stream()
                                        .filter(topLevelType ->
                                                !isProtocolInterface(topLevelType.type(), model)))
                        .toList();
        return new ModelSource(model, protocolTypes, types, distinctImports(imports));
    }

    /// Removes duplicate imports, because every name lookup scans the list.
    private static List<ImportDeclaration> distinctImports(List<ImportDeclaration> imports) {
        var seenImports = new HashSet<String>();
        return imports.stream()
                .filter(importDeclaration -> seenImports.add(importDeclaration.toString()))
                .toList();
    }

    private static boolean isProtocolInterface(Class<?> type, Model model) {
        return type.isInterface() && type.isAssignableFrom(model.type());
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

    private static Declared toDeclared(TypeDeclaration<?> node, SourceFile file, Class<?> type) {
        return new Declared(node, Text.of(file.name(), file.text()), type);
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
    private static Optional<Declared> findDeclaration(Declared outerType, Class<?> type) {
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

    /// Returns whether this is the name of the protocol class or an interface that it
    /// implements.
    public boolean isHome(String name) {
        return homes.stream()
                .map(Declared::type)
                .anyMatch(type -> name.equals(type.getSimpleName()) || name.equals(type.getName()));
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

    /// Resolves a simple name that is imported from an enclosing model type.
    public Optional<Class<?>> imported(String name) {
        return type(name).isPresent()
                ? Optional.empty()
                : imports.stream()
                        .filter(importDeclaration ->
                                !importDeclaration.isStatic() && !importDeclaration.isModule())
                        .filter(importDeclaration ->
                                importDeclaration.isAsterisk()
                                        || importsSimpleName(importDeclaration, name))
                        .map(importDeclaration ->
                                importDeclaration.getNameAsString()
                                        + (importDeclaration.isAsterisk() ? "." + name : ""))
                        .flatMap(qualifiedName -> findNestedClass(qualifiedName).stream())
                        .findFirst();
    }

    private static boolean importsSimpleName(ImportDeclaration importDeclaration, String name) {
        return importDeclaration.getName().getIdentifier().equals(name);
    }

    /// Returns the class with the given canonical name, if it is nested in one of the model's
    /// types.
    private Optional<Class<?>> findNestedClass(String qualifiedName) {
        return types.stream()
                .map(Declared::type)
                .filter(type -> qualifiedName.startsWith(type.getCanonicalName() + "."))
                .flatMap(type ->
                        allNestedClasses(type)
                                .filter(nestedClass ->
                                        nestedClass.getCanonicalName().equals(qualifiedName)))
                .findFirst();
    }

    private static Stream<Class<?>> allNestedClasses(Class<?> type) {
        return Arrays.stream(type.getDeclaredClasses())
                .flatMap(nestedClass ->
                        Stream.concat(Stream.of(nestedClass), allNestedClasses(nestedClass)));
    }

    /// Returns the element of [#types] that is or encloses the class.
    public Optional<Declared> outermost(Class<?> type) {
        return types.stream()
                .filter(declaredType -> findDeclaration(declaredType, type).isPresent())
                .findFirst();
    }

    /// Returns the given identifiers that the model imports statically from a class in
    /// another package.
    public Stream<String> staticImports(Declared declaringType, Set<String> identifiers) {
        var type = declaringType.type();
        if (type.getPackageName().equals(protocol().type().getPackageName())) {
            return Stream.empty();
        }
        return Stream.<Member>concat(
                        Arrays.stream(type.getMethods()), Arrays.stream(type.getFields()))
                .filter(member -> Modifier.isStatic(member.getModifiers()))
                .map(Member::getName)
                .filter(identifiers::contains)
                .filter(name ->
                        imports.stream()
                                .anyMatch(importDeclaration ->
                                        importsMember(importDeclaration, type, name)));
    }

    private static boolean importsMember(
            ImportDeclaration importDeclaration, Class<?> type, String name) {
        return importDeclaration.isStatic()
                && importDeclaration
                        .getNameAsString()
                        .equals(
                                type.getName()
                                        + (importDeclaration.isAsterisk() ? "" : "." + name));
    }

    /// Returns whether the import refers to one of the model's packages.
    public boolean isOwn(ImportDeclaration importDeclaration) {
        var name = importDeclaration.getNameAsString();
        return types.stream()
                .map(type -> type.type().getPackageName())
                .distinct()
                .anyMatch(packageName ->
                        !packageName.isEmpty() && name.startsWith(packageName + "."));
    }

    /// Returns the protocol's `setup` method.
    public MethodDeclaration setup() {
        return protocol().methods().stream()
                .filter(method -> method.getNameAsString().equals("setup"))
                .filter(method -> method.getParameters().size() == 1)
                .findFirst()
                .orElseThrow(() ->
                        new Ungeneratable(
                                "cannot generate code from an inherited setup method;"
                                        + " declare it in "
                                        + protocol().name()));
    }

    /// The names of the components of all records.
    public Set<String> componentNames() {
        return compilationUnits()
                .flatMap(node -> node.findAll(RecordDeclaration.class).stream())
                .flatMap(record -> record.getParameters().stream())
                .map(Parameter::getNameAsString)
                .collect(Collectors.toSet());
    }

    /// Returns true if the member's name occurs outside its declaring type.
    public boolean isUsedOutside(TypeDeclaration<?> type, String memberName) {
        return compilationUnits().anyMatch(node -> mentionsName(node, memberName, type));
    }

    private static boolean mentionsName(Node node, String memberName, Node excludedNode) {
        if (Nodes.same(node, excludedNode)) {
            return false;
        }
        var isMemberName =
                node instanceof SimpleName name && name.getIdentifier().equals(memberName);
        return isMemberName
                || node.getChildNodes().stream()
                        .anyMatch(child -> mentionsName(child, memberName, excludedNode));
    }

    /// Returns the syntax tree of each file once. Trees are compared by identity, because
    /// node equality is structural.
    private Stream<Node> compilationUnits() {
        Set<Node> compilationUnits = Collections.newSetFromMap(new IdentityHashMap<>());
        Stream.concat(homes.stream(), types.stream())
                .map(Declared::node)
                .forEach(node -> compilationUnits.add(node.findCompilationUnit().orElseThrow()));
        return compilationUnits.stream();
    }

    /// Returns the simple name of the record that configures hosts: the parameters record if
    /// the bounds contain one, and otherwise the bounds record.
    public String bounds() {
        return model.bounds().parameters().orElse(model.bounds().record()).getSimpleName();
    }

    /// Returns the name of the bounds component that holds the parameters record, if any.
    public Optional<String> parametersInBounds() {
        return Records.components(model.bounds().record()).stream()
                .filter(component -> component.getType().isRecord())
                .map(RecordComponent::getName)
                .findFirst();
    }
}
