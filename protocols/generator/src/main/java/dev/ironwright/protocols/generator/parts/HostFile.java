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

    private static final int FORMAT_WIDTH = 60;

    private final Layout layout;
    private final HostCode hostCode;
    private final Role role;
    private final TypeNames types;
    private final List<Field> fields;

    HostFile(Layout layout, HostCode hostCode, TypeNames types) {
        this.layout = layout;
        this.hostCode = hostCode;
        this.role = hostCode.role();
        this.types = types.inside(role);
        this.fields =
                role.hasFields()
                        ? role.state().components().stream().map(this::field).toList()
                        : List.of(new Field(role.state().name(), role.whole(), List.of()));
    }

    /// A field of the generated host class, with its doc comment.
    private record Field(String type, String name, List<String> doc) {}

    private Field field(Parameter component) {
        var name = component.getNameAsString();
        var type = Edits.apply(role.state().text(), component.getType(), types);
        return new Field(type, name, role.state().doc().parameter(name).sentence().comment());
    }

    /// Returns the source of the class.
    ///
    /// @param state the declaration of the state record, or "" if it is not needed
    /// @param copiedMembers the members copied from the state record
    String text(String state, List<String> copiedMembers) {
        var members = new ArrayList<String>();
        members.addAll(hostCode.constants());
        members.addAll(copiedMembers);
        members.add(fieldDeclarations());
        members.add(constructor());
        if (hostCode.start().takesState() && role.hasFields()) {
            members.add(stateConstructor());
        }
        members.add(hostCode.start().text());
        for (var action : hostCode.actions()) {
            members.add(action.text());
            if (!action.rule().isEmpty()) {
                members.add(action.rule());
            }
        }
        members.addAll(hostCode.helpers());
        var conversion = new StateConversion(hostCode, types, layout.model().bounds());
        members.addAll(conversion.outcomeMethods());
        if (role.hasFields()) {
            members.addAll(conversion.stateMethods());
        }
        if (!state.isEmpty()) {
            members.add(state);
        }
        members.addAll(accessors());
        members.add(toStringMethod());
        return classHeader()
                + members.stream()
                        .map(member -> Indent.allLines(4, member))
                        .collect(Collectors.joining("\n\n", "\n", "\n}"));
    }

    private String classHeader() {
        var doc = role.state().doc().or("A host of the role `" + role.state().name() + "`.");
        return String.join("\n", doc.comment()) + "\npublic final class " + role.host() + " {\n";
    }

    /// Returns the generated constructor's parameters other than the state: the `Local` and,
    /// if needed, the `Outbox` and the bounds.
    private List<Field> dependencies() {
        var dependencyFields = new ArrayList<Field>();
        dependencyFields.add(new Field("Local", role.at(), List.of()));
        if (hostCode.sends()) {
            dependencyFields.add(new Field(types.runtime("Outbox"), role.out(), List.of()));
        }
        if (role.looksAtBounds(layout.model().bounds())) {
            dependencyFields.add(new Field(layout.model().bounds(), role.bounds(), List.of()));
        }
        return dependencyFields;
    }

    private String fieldDeclarations() {
        var lines = new ArrayList<String>();
        for (var field : dependencies()) {
            lines.add("private final %s %s;".formatted(field.type(), field.name()));
        }
        var hasFieldDocs = fields.stream().anyMatch(field -> !field.doc().isEmpty());
        lines.add("");
        for (var field : fields) {
            if (hasFieldDocs && !lines.getLast().isEmpty()) {
                lines.add("");
            }
            lines.addAll(field.doc());
            var modifiers = isAssigned(field) ? "private" : "private final";
            lines.add("%s %s %s;".formatted(modifiers, field.type(), field.name()));
        }
        return String.join("\n", lines).stripTrailing();
    }

    /// Returns whether the field is assigned outside the constructor.
    private boolean isAssigned(Field field) {
        return !role.hasFields()
                || hostCode.replacesState()
                || hostCode.assigned().contains(field.name());
    }

    private String constructor() {
        var constructorFields = new ArrayList<>(dependencies());
        constructorFields.addAll(fields);
        var copies = Copies.of(role.state()).orElse(Copies.NONE);
        var assignments =
                constructorFields.stream()
                        .map(Field::name)
                        .map(name -> "this.%s = %s;".formatted(name, copies.of(name, name)))
                        .toList();
        return ("/// Restores a host to the given state. [#%s] creates one in its initial"
                        + " state.\npublic %s(%s) %s")
                .formatted(
                        hostCode.start().name(),
                        role.host(),
                        parameters(constructorFields),
                        Indent.braced(assignments));
    }

    private static String parameters(List<Field> fields) {
        return fields.stream()
                .map(field -> field.type() + " " + field.name())
                .collect(Collectors.joining(", "));
    }

    /// Generates the private constructor that takes the state as a record.
    private String stateConstructor() {
        var name = Names.pick(names(dependencies()), "state", "whole");
        var arguments = new ArrayList<>(dependencies().stream().map(Field::name).toList());
        fields.forEach(field -> arguments.add(name + "." + field.name() + "()"));
        return "private %s(%s, %s %s) {\n    this(%s);\n}"
                .formatted(
                        role.host(),
                        parameters(dependencies()),
                        role.stateType(),
                        name,
                        String.join(", ", arguments));
    }

    private static Set<String> names(List<Field> fields) {
        return fields.stream().map(Field::name).collect(Collectors.toSet());
    }

    private List<String> accessors() {
        return fields.stream()
                .map(field ->
                        "public %s %s() {\n    return %s;\n}"
                                .formatted(
                                        field.type(),
                                        accessor(hostCode, field.name()),
                                        field.name()))
                .toList();
    }

    /// Returns the name of a field's accessor, avoiding the names of action methods.
    static String accessor(HostCode hostCode, String field) {
        var usedNames = new HashSet<String>();
        hostCode.actions().forEach(action -> usedNames.add(action.name()));
        usedNames.add(hostCode.start().name());
        return Names.pick(usedNames, field, field + "Now");
    }

    private String toStringMethod() {
        var values =
                Stream.concat(Stream.of(role.at() + ".self()"), fields.stream().map(Field::name))
                        .collect(Collectors.joining(", "));
        return "@Override\npublic String toString() {\n    return %s.formatted(%s);\n}"
                .formatted(toStringFormat(), values);
    }

    /// Returns the format string for the generated `toString` method, split into several
    /// literals if it is too long for one line.
    private String toStringFormat() {
        var lines = new ArrayList<String>();
        var line = "%s[";
        for (var field : fields) {
            if (line.length() + field.name().length() > FORMAT_WIDTH) {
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
    static List<String> copiedMembers(Role role, TypeNames types) {
        return HostMembers.of(role).stream()
                .map(member -> HostCode.copied(role.state().text(), member, types.inside(role)))
                .toList();
    }
}
