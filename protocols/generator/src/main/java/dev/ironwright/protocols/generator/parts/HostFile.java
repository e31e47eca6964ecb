package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.body.Parameter;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.Copies;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.HostMembers;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates a host class, with a field per state component and a method per action.
final class HostFile {

    private static final int MAX_FORMAT_LITERAL_LENGTH = 60;

    private final ProjectLayout layout;
    private final HostCode hostCode;
    private final Role role;
    private final TypeNames typeNames;
    private final List<GeneratedField> stateFields;

    HostFile(ProjectLayout layout, HostCode hostCode, TypeNames typeNames) {
        this.layout = layout;
        this.hostCode = hostCode;
        this.role = hostCode.role();
        this.typeNames = typeNames.inside(role);
        this.stateFields =
                role.hasFields()
                        ? role.state().components().stream().map(this::fieldFor).toList()
                        : List.of(new GeneratedField(role.state().name(), role.whole(), List.of()));
    }

    /// A field of the generated host class, with its doc comment.
    private record GeneratedField(String typeName, String name, List<String> docLines) {}

    private GeneratedField fieldFor(Parameter component) {
        var name = component.getNameAsString();
        var typeName = Edits.apply(role.state().text(), component.getType(), typeNames);
        return new GeneratedField(
                typeName, name, role.state().doc().parameter(name).sentence().comment());
    }

    /// Returns the source of the class.
    ///
    /// @param stateRecordCode the declaration of the state record, or "" if it is not needed
    /// @param copiedMembers the members copied from the state record
    String classCode(String stateRecordCode, List<String> copiedMembers) {
        var memberTexts = new ArrayList<String>();
        memberTexts.addAll(hostCode.constants());
        memberTexts.addAll(copiedMembers);
        memberTexts.add(fieldDeclarations());
        memberTexts.add(constructorCode());
        if (hostCode.start().takesState() && role.hasFields()) {
            memberTexts.add(stateConstructor());
        }
        memberTexts.add(hostCode.start().text());
        for (var action : hostCode.actions()) {
            memberTexts.add(action.text());
            if (!action.rule().isEmpty()) {
                memberTexts.add(action.rule());
            }
        }
        memberTexts.addAll(hostCode.helpers());
        var stateConversion = new StateConversion(hostCode, typeNames, layout.modelSource());
        memberTexts.addAll(stateConversion.outcomeHandlingMethods());
        if (role.hasFields()) {
            memberTexts.addAll(stateConversion.stateConversionMethods());
        }
        if (!stateRecordCode.isEmpty()) {
            memberTexts.add(stateRecordCode);
        }
        memberTexts.addAll(accessorMethods());
        memberTexts.add(toStringMethod());
        return classHeader()
                + memberTexts.stream()
                        .map(member -> Indent.allLines(4, member))
                        .collect(Collectors.joining("\n\n", "\n", "\n}"));
    }

    private String classHeader() {
        var doc = role.state().doc().or("A host of the role `" + role.state().name() + "`.");
        return String.join("\n", doc.comment()) + "\npublic final class " + role.host() + " {\n";
    }

    /// Returns the fields of the generated host class that do not hold its state. These are
    /// the `Local` with the host ids and, if needed, the `Outbox` for sent messages and the
    /// model's bounds.
    private List<GeneratedField> dependencyFields() {
        var dependencyFields = new ArrayList<GeneratedField>();
        dependencyFields.add(new GeneratedField("Local", role.at(), List.of()));
        if (hostCode.sends()) {
            dependencyFields.add(
                    new GeneratedField(typeNames.runtime("Outbox"), role.out(), List.of()));
        }
        if (role.readsBounds(layout.modelSource())) {
            dependencyFields.add(
                    new GeneratedField(layout.modelSource().bounds(), role.bounds(), List.of()));
        }
        return dependencyFields;
    }

    private String fieldDeclarations() {
        var lines = new ArrayList<String>();
        for (var field : dependencyFields()) {
            lines.add("private final %s %s;".formatted(field.typeName(), field.name()));
        }
        var hasFieldDocs = stateFields.stream().anyMatch(field -> !field.docLines().isEmpty());
        lines.add("");
        for (var field : stateFields) {
            if (hasFieldDocs && !lines.getLast().isEmpty()) {
                lines.add("");
            }
            lines.addAll(field.docLines());
            var modifiers = isReassigned(field) ? "private" : "private final";
            lines.add("%s %s %s;".formatted(modifiers, field.typeName(), field.name()));
        }
        return String.join("\n", lines).stripTrailing();
    }

    /// Returns whether the field is assigned outside the constructor.
    private boolean isReassigned(GeneratedField field) {
        return !role.hasFields()
                || hostCode.replacesState()
                || hostCode.assigned().contains(field.name());
    }

    private String constructorCode() {
        var constructorFields = new ArrayList<>(dependencyFields());
        constructorFields.addAll(stateFields);
        var defensiveCopies = Copies.of(role.state()).orElse(Copies.NONE);
        var assignments =
                constructorFields.stream()
                        .map(GeneratedField::name)
                        .map(name ->
                                "this.%s = %s;".formatted(name, defensiveCopies.of(name, name)))
                        .toList();
        return ("/// Restores a host to the given state. [#%s] creates one in its initial"
                        + " state.\npublic %s(%s) %s")
                .formatted(
                        hostCode.start().name(),
                        role.host(),
                        parameterList(constructorFields),
                        Indent.braced(assignments));
    }

    private static String parameterList(List<GeneratedField> fields) {
        return fields.stream()
                .map(field -> field.typeName() + " " + field.name())
                .collect(Collectors.joining(", "));
    }

    /// Generates the private constructor that takes the state as a record.
    private String stateConstructor() {
        var stateParameterName = Names.pick(fieldNames(dependencyFields()), "state", "whole");
        var arguments =
                new ArrayList<>(dependencyFields().stream().map(GeneratedField::name).toList());
        stateFields.forEach(field ->
                arguments.add(hostCode.role().storedValue(stateParameterName, field.name())));
        return "private %s(%s, %s %s) {\n    this(%s);\n}"
                .formatted(
                        role.host(),
                        parameterList(dependencyFields()),
                        role.stateType(),
                        stateParameterName,
                        String.join(", ", arguments));
    }

    private static Set<String> fieldNames(List<GeneratedField> fields) {
        return fields.stream().map(GeneratedField::name).collect(Collectors.toSet());
    }

    private List<String> accessorMethods() {
        return stateFields.stream()
                .map(field ->
                        "public %s %s() {\n    return %s;\n}"
                                .formatted(
                                        field.typeName(),
                                        accessorName(hostCode, field.name()),
                                        field.name()))
                .toList();
    }

    /// Returns the name of a field's accessor, avoiding the names of action methods.
    static String accessorName(HostCode hostCode, String fieldName) {
        var usedNames = new HashSet<String>();
        hostCode.actions().forEach(action -> usedNames.add(action.name()));
        usedNames.add(hostCode.start().name());
        if (hostCode.takesSnapshot()) {
            usedNames.add("snapshot");
        }
        return Names.pick(usedNames, fieldName, fieldName + "Now");
    }

    private String toStringMethod() {
        var formatArguments =
                Stream.concat(
                                Stream.of(role.at() + ".self()"),
                                stateFields.stream().map(GeneratedField::name))
                        .collect(Collectors.joining(", "));
        return "@Override\npublic String toString() {\n    return %s.formatted(%s);\n}"
                .formatted(toStringFormat(), formatArguments);
    }

    /// Returns the format string for the generated `toString` method, split into several
    /// literals if it is too long for one line.
    private String toStringFormat() {
        var lines = new ArrayList<String>();
        var line = "%s[";
        for (var field : stateFields) {
            if (line.length() + field.name().length() > MAX_FORMAT_LITERAL_LENGTH) {
                lines.add("\"" + line + "\"");
                line = "";
            }
            line += field.name() + "=%s, ";
        }
        lines.add("\"" + line.replaceFirst("(, )?$", "]") + "\"");
        return lines.size() == 1
                ? lines.getFirst()
                : "(" + String.join("\n                    + ", lines) + ")\n            ";
    }

    /// Returns the members that are copied from the state record to the host class.
    static List<String> copiedMembers(Role role, TypeNames typeNames) {
        return HostMembers.of(role).stream()
                .map(member -> HostCode.copied(role.state().text(), member, typeNames.inside(role)))
                .toList();
    }
}
