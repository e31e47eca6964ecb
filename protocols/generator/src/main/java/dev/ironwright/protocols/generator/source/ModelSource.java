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
            var unit = parse(parser, file);
            imports.addAll(unit.getImports());
            for (var node : unit.getTypes()) {
                classOf(model, unit, node)
                        .ifPresent(type -> topLevelTypes.add(declared(node, file, type)));
            }
        }
        var protocol =
                topLevelTypes.stream().map(t -> find(t, model.type())).flatMap(Optional::stream);
        return of(
                model,
                protocol.findFirst().orElseThrow(() -> missingSourceError(model, files)),
                topLevelTypes,
                imports);
    }

    private static ModelSource of(
            Model model,
            Declared protocol,
            List<Declared> topLevelTypes,
            List<ImportDeclaration> imports) {
        var otherTypes =
                topLevelTypes.stream().filter(each -> find(each, model.type()).isEmpty()).toList();
        var homes =
                Stream.concat(
                                Stream.of(protocol),
                                otherTypes.stream().filter(each -> isHome(each.type(), model)))
                        .toList();
        var types =
                Stream.concat(
                                homes.stream().flatMap(home -> nested(home).stream()),
                                otherTypes.stream().filter(each -> !isHome(each.type(), model)))
                        .toList();
        return new ModelSource(model, homes, types, distinctImports(imports));
    }

    /// Removes duplicate imports, because every name lookup scans the list.
    private static List<ImportDeclaration> distinctImports(List<ImportDeclaration> imports) {
        var texts = new HashSet<String>();
        return imports.stream().filter(each -> texts.add(each.toString())).toList();
    }

    private static boolean isHome(Class<?> type, Model model) {
        return type.isInterface() && type.isAssignableFrom(model.type());
    }

    private static CompilationUnit parse(JavaParser parser, SourceFile file) {
        var result = parser.parse(file.text());
        return result.getResult()
                .filter(_ -> result.isSuccessful())
                .orElseThrow(() -> parseError(file, result.getProblems()));
    }

    private static Ungeneratable parseError(SourceFile file, List<Problem> problems) {
        var problem = problems.getFirst().getVerboseMessage().lines().findFirst().orElse("");
        return new Ungeneratable(
                "the code generator cannot parse %s: %s; if an enum".formatted(file.name(), problem)
                        + " is declared inside a method, move it out");
    }

    private static Declared declared(TypeDeclaration<?> node, SourceFile file, Class<?> type) {
        return new Declared(node, Text.of(file.name(), file.text()), type);
    }

    private static Optional<Class<?>> classOf(
            Model model, CompilationUnit unit, TypeDeclaration<?> node) {
        var inPackage = unit.getPackageDeclaration().map(p -> p.getNameAsString() + ".").orElse("");
        try {
            var loader = model.type().getClassLoader();
            return Optional.of(Class.forName(inPackage + node.getNameAsString(), false, loader));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    /// Searches a declaration and its nested types for the declaration of the class.
    private static Optional<Declared> find(Declared outer, Class<?> type) {
        return outer.type() == type
                ? Optional.of(outer)
                : nested(outer).stream().flatMap(each -> find(each, type).stream()).findFirst();
    }

    /// Returns the types that are declared directly in the given type.
    public static List<Declared> nested(Declared outer) {
        return outer.node().getMembers().stream()
                .filter(TypeDeclaration.class::isInstance)
                .flatMap(member -> nested(outer, (TypeDeclaration<?>) member).stream())
                .toList();
    }

    private static Optional<Declared> nested(Declared outer, TypeDeclaration<?> member) {
        return Arrays.stream(outer.type().getDeclaredClasses())
                .filter(type -> type.getSimpleName().equals(member.getNameAsString()))
                .findFirst()
                .map(type -> new Declared(member, outer.text(), type));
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
        return types.stream().flatMap(each -> find(each, type).stream()).findFirst();
    }

    /// Returns the element of [#types] with this simple name, if any.
    public Optional<Declared> type(String name) {
        return types.stream().filter(each -> each.name().equals(name)).findFirst();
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
        return homes.stream().anyMatch(home -> Nodes.same(home.node(), type));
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
        return homes.stream().flatMap(home -> home.methods().stream()).toList();
    }

    /// Returns the source order of actions: by file, then by position in the file.
    public Comparator<Declared> order() {
        var files = homes.stream().map(home -> home.text().file()).distinct().toList();
        return Comparator.<Declared>comparingInt(each -> files.indexOf(each.text().file()))
                .thenComparingInt(each -> each.text().begin(each.node()));
    }

    /// Resolves a simple name that is imported from an enclosing model type.
    public Optional<Class<?>> imported(String name) {
        return type(name).isPresent()
                ? Optional.empty()
                : imports.stream()
                        .filter(each -> !each.isStatic() && !each.isModule())
                        .filter(each -> each.isAsterisk() || isNamed(each, name))
                        .map(each -> each.getNameAsString() + (each.isAsterisk() ? "." + name : ""))
                        .flatMap(qualifiedName -> nested(qualifiedName).stream())
                        .findFirst();
    }

    private static boolean isNamed(ImportDeclaration each, String name) {
        return each.getName().getIdentifier().equals(name);
    }

    /// Returns the class with the given canonical name, if it is nested in one of the model's
    /// types.
    private Optional<Class<?>> nested(String qualifiedName) {
        return types.stream()
                .map(Declared::type)
                .filter(type -> qualifiedName.startsWith(type.getCanonicalName() + "."))
                .flatMap(type ->
                        nested(type).filter(n -> n.getCanonicalName().equals(qualifiedName)))
                .findFirst();
    }

    private static Stream<Class<?>> nested(Class<?> type) {
        return Arrays.stream(type.getDeclaredClasses())
                .flatMap(each -> Stream.concat(Stream.of(each), nested(each)));
    }

    /// Returns the element of [#types] that is or encloses the class.
    public Optional<Declared> outermost(Class<?> type) {
        return types.stream().filter(each -> find(each, type).isPresent()).findFirst();
    }

    /// Returns the given identifiers that the model imports statically from a class in
    /// another package.
    public Stream<String> staticImports(Declared from, Set<String> identifiers) {
        var type = from.type();
        if (type.getPackageName().equals(protocol().type().getPackageName())) {
            return Stream.empty();
        }
        return Stream.<Member>concat(
                        Arrays.stream(type.getMethods()), Arrays.stream(type.getFields()))
                .filter(member -> Modifier.isStatic(member.getModifiers()))
                .map(Member::getName)
                .filter(identifiers::contains)
                .filter(name -> imports.stream().anyMatch(each -> importsMember(each, type, name)));
    }

    private static boolean importsMember(ImportDeclaration each, Class<?> type, String name) {
        return each.isStatic()
                && each.getNameAsString()
                        .equals(type.getName() + (each.isAsterisk() ? "" : "." + name));
    }

    /// Returns whether the import refers to one of the model's packages.
    public boolean isOwn(ImportDeclaration each) {
        var name = each.getNameAsString();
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
    public boolean isUsedOutside(TypeDeclaration<?> type, String member) {
        return compilationUnits().anyMatch(node -> mentions(node, member, type));
    }

    private static boolean mentions(Node node, String member, Node excluded) {
        if (Nodes.same(node, excluded)) {
            return false;
        }
        var isName = node instanceof SimpleName name && name.getIdentifier().equals(member);
        return isName
                || node.getChildNodes().stream().anyMatch(each -> mentions(each, member, excluded));
    }

    /// Returns the syntax tree of each file once. Trees are compared by identity, because
    /// node equality is structural.
    private Stream<Node> compilationUnits() {
        Set<Node> files = Collections.newSetFromMap(new IdentityHashMap<>());
        Stream.concat(homes.stream(), types.stream())
                .map(Declared::node)
                .forEach(node -> files.add(node.findCompilationUnit().orElseThrow()));
        return files.stream();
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
