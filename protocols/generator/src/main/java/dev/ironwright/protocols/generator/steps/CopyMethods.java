package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.TypeParameter;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.ElementKind;

/// Replaces `Copyable` with plain methods: `entry.with(Entry::term, 2)` becomes
/// `entry.withTerm(2)`, and the record gets that method.
public final class CopyMethods {

    /// The types to which `with`, like an assignment, narrows an `int` constant.
    private static final Map<String, String> PRIMITIVE_BY_NARROW_TYPE =
            Map.of(
                    "byte", "byte",
                    "Byte", "byte",
                    "short", "short",
                    "Short", "short",
                    "char", "char",
                    "Character", "char");

    private CopyMethods() {}

    /// Rewrites the name and the first argument of a `with` call, the supertype `Copyable`, and
    /// the declaration of a record that needs copy methods. Returns empty for other nodes.
    static Optional<String> replace(Node node, TypeNames typeNames) {
        var parent = node.getParentNode().orElse(node);
        if (node instanceof RecordDeclaration record) {
            if (copiedComponents(record, typeNames).isEmpty()) {
                return Optional.empty();
            }
            Edits.Rule childRule =
                    child ->
                            Nodes.same(child, record) ? Optional.empty() : typeNames.replace(child);
            var recordText = Edits.apply(Text.containing(record), record, childRule);
            return Optional.of(appendTo(recordText, record, typeNames));
        }
        if (node instanceof ClassOrInterfaceType && parent instanceof TypeDeclaration) {
            return Symbols.isApi(node, "Copyable") ? Optional.of("") : Optional.empty();
        }
        return WithCall.isAccessor(node)
                ? Optional.of("")
                : WithCall.parse(parent)
                        .filter(withCall -> Nodes.same(node, withCall.call().getName()))
                        .map(withCall -> useMethod(withCall, typeNames));
    }

    /// Marks the method that replaces the call for inclusion, and returns its name.
    static String useMethod(WithCall call, TypeNames typeNames) {
        typeNames.table().useCopyMethod(call.recordType(), call.componentName());
        var record = (RecordDeclaration) call.recordType().declaration().orElseThrow();
        return methodName(record, call.componentName());
    }

    /// Returns a name that neither clashes with a method of the record nor hides one that it
    /// calls.
    private static String methodName(RecordDeclaration record, String componentName) {
        var inheritedMembers =
                Symbols.of(record).orElseThrow().supertypes().stream().flatMap(Symbol::members);
        var usedNames =
                Stream.concat(Symbols.in(record).stream(), inheritedMembers)
                        .filter(symbol -> symbol.kind() == ElementKind.METHOD)
                        .map(Symbol::generatedName)
                        .collect(Collectors.toCollection(HashSet::new));
        record.getParameters().forEach(component -> usedNames.add(component.getNameAsString()));
        var namesByComponent = new HashMap<String, String>();
        for (var component : record.getParameters()) {
            var suffix = Names.capitalized(component.getNameAsString());
            var name = Names.pick(usedNames, "with" + suffix, "copyWith" + suffix);
            usedNames.add(name);
            namesByComponent.put(component.getNameAsString(), name);
        }
        return namesByComponent.getOrDefault(componentName, componentName);
    }

    /// Adds the copy methods that generated code has used so far to a type's declaration.
    ///
    /// @param typeText the rewritten declaration, still indented as in the model
    public static String appendTo(String typeText, TypeDeclaration<?> type, TypeNames typeNames) {
        if (!(type instanceof RecordDeclaration record)) {
            return typeText;
        }
        int indentWidth = Text.containing(record).indent(record);
        var methods =
                copiedComponents(record, typeNames).stream()
                        .map(component -> methodText(record, component, typeNames))
                        .collect(Collectors.joining("\n\n"));
        if (methods.isEmpty()) {
            return typeText;
        }
        return typeText.substring(0, typeText.lastIndexOf('}')).stripTrailing()
                + "\n\n"
                + Indent.allLines(indentWidth, Indent.allLines(4, methods) + "\n}");
    }

    private static List<Parameter> copiedComponents(RecordDeclaration record, TypeNames typeNames) {
        var recordType = Symbols.of(record).orElseThrow();
        var componentNames = new HashSet<>(typeNames.table().copiedComponents(recordType));
        // A record inside a method or an action is copied before its uses are rewritten.
        if (recordType.withOwners().anyMatch(type -> type.isLocalType() || type.isAction())) {
            record.findRootNode().findAll(MethodCallExpr.class).stream()
                    .filter(call -> Symbols.isApi(call, "Copyable.with"))
                    .flatMap(call -> Symbols.of(call.getArgument(0)).stream())
                    .filter(accessor -> accessor.isMemberOf(recordType))
                    .forEach(accessor -> componentNames.add(accessor.name()));
        }
        return record.getParameters().stream()
                .filter(component -> componentNames.contains(component.getNameAsString()))
                .toList();
    }

    private static String methodText(
            RecordDeclaration record, Parameter component, TypeNames typeNames) {
        var text = Text.containing(record);
        var componentName = component.getNameAsString();
        var parameterType =
                Edits.apply(text, component.getType(), typeNames)
                        + (component.isVarArgs() ? "[]" : "");
        var narrowType = PRIMITIVE_BY_NARROW_TYPE.get(parameterType);
        var arguments =
                record.getParameters().stream()
                        .map(Parameter::getNameAsString)
                        .map(name ->
                                narrowType != null && name.equals(componentName)
                                        ? "(" + narrowType + ") " + name
                                        : name)
                        .collect(Collectors.joining(", "));
        var recordName = Edits.apply(text, record.getName(), typeNames);
        var typeArguments =
                record.getTypeParameters().stream()
                        .map(TypeParameter::getNameAsString)
                        .collect(Collectors.joining(", ", "<", ">"));
        return "public %s %s(%s %s) {\n    return new %s(%s);\n}"
                .formatted(
                        record.isGeneric() ? recordName + typeArguments : recordName,
                        methodName(record, componentName),
                        narrowType == null ? parameterType : "int",
                        componentName,
                        record.isGeneric() ? recordName + "<>" : recordName,
                        arguments);
    }
}
