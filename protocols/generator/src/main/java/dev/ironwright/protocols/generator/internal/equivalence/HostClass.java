package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Next;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The export's class of a role, and how its fields hold the role's state.
final class HostClass {

    static final Term AT = Term.nonNullInput("at", "Lapi.Local;");

    /// The model's class of the state.
    final Class<?> state;

    final Class<?> type;

    /// The fields that hold the components of the state, or one field that holds all of it.
    final List<String> stateFields;

    private final Correspondence correspondence;
    private final Set<String> methodNames = new HashSet<>(Set.of("step", "reads"));

    HostClass(Correspondence correspondence, String stateName, String hostName) {
        this.correspondence = correspondence;
        state = correspondence.model.load(stateName);
        type = correspondence.export.load(hostName);
        if (state.isRecord()) {
            stateFields =
                    correspondence.model.shape(state).components().stream()
                            .map(Component::name)
                            .toList();
        } else {
            var descriptor = correspondence.model.descriptor(state);
            stateFields =
                    fields().filter(it -> descriptorOf(it).equals(descriptor))
                            .map(Field::getName)
                            .limit(1)
                            .toList();
        }
        for (var method : type.getDeclaredMethods()) {
            methodNames.add(method.getName());
            methodNames.add(method.getName().replaceFirst("(Now|\\d+)$", ""));
        }
    }

    String name() {
        return type.getSimpleName();
    }

    /// Returns the names of the model's methods that may have become methods of the host.
    Set<String> methodNames() {
        return methodNames;
    }

    Stream<Field> fields() {
        return Stream.of(type.getDeclaredFields())
                .filter(it -> !Modifier.isStatic(it.getModifiers()));
    }

    private String descriptorOf(Field field) {
        return correspondence.export.descriptor(field.getType());
    }

    /// Rejects a class that lacks a field of the state, or inherits fields.
    void requireStateFields() {
        boolean hasAllFields =
                state.isRecord()
                        ? correspondence.model.shape(state).components().stream()
                                .allMatch(component ->
                                        fields().anyMatch(it ->
                                                it.getName().equals(component.name())
                                                        && descriptorOf(it)
                                                                .equals(component.descriptor())))
                        : !stateFields.isEmpty();
        if (!hasAllFields || type.getSuperclass() != Object.class) {
            throw new UnsupportedCodeException(
                    "%s must have no superclass, and a field for each component of the state, with its name and type"
                            .formatted(name()));
        }
    }

    /// Returns the value that all steps of a host share for a field or parameter of this type.
    Optional<Term> dependency(Class<?> exportType) {
        var name = correspondence.export.name(exportType);
        return switch (name) {
            case "api.Local" -> Optional.of(AT);
            case "api.Outbox" -> Optional.of(Term.of(Tag.OUTBOX));
            case "api.Choice" -> Optional.of(Outcomes.CHOICE);
            default -> bounds(name);
        };
    }

    /// Returns the bounds, or their first record, which holds the servers' parameters.
    Optional<Term> bounds(String typeName) {
        var model = correspondence.model;
        var record = model.load(correspondence.protocol.bounds().record().getName());
        var all = Term.nonNullInput("bounds", model.descriptor(record));
        if (typeName.equals(record.getName())) {
            return Optional.of(all);
        }
        return Stream.of(record.getRecordComponents())
                .filter(it -> it.getType().isRecord())
                .limit(1)
                .filter(it -> it.getType().getName().equals(typeName))
                .map(it ->
                        all.component(
                                new Component(
                                        model.name(record),
                                        it.getName(),
                                        model.descriptor(it.getType()))))
                .findFirst();
    }

    Stream<Field> dependencyFields() {
        return fields().filter(it ->
                !stateFields.contains(it.getName()) && dependency(it.getType()).isPresent());
    }

    /// Returns the values that a state gives to [#stateFields].
    List<Term> split(Term value) {
        return state.isRecord()
                ? value.components(correspondence.model.shape(state))
                : List.of(value);
    }

    /// Creates a host in a state. A field that the model lacks can have any value.
    Term create(Path path, Term self) {
        var host = path.newObject(Tag.OBJECT);
        var values = split(self);
        fields().forEach(field -> {
            int index = stateFields.indexOf(field.getName());
            var value =
                    index >= 0
                            ? values.get(index)
                            : dependency(field.getType())
                                    .orElse(
                                            Term.input(
                                                    "this." + field.getName(),
                                                    descriptorOf(field)));
            path.fields.put(Path.field(host, field.getName()), value);
        });
        return host;
    }

    List<Term> stateOf(Path path, Term host) {
        return stateFields.stream()
                .map(it ->
                        path.fields.getOrDefault(
                                Path.field(host, it), Term.input("unassigned", "")))
                .toList();
    }

    /// Returns true for a host that was given the cluster, the outbox and the bounds.
    boolean hasDependencies(Path path, Term host) {
        return host.is(Tag.OBJECT)
                && dependencyFields()
                        .allMatch(it ->
                                dependency(it.getType())
                                        .equals(
                                                Optional.ofNullable(
                                                        path.fields.get(
                                                                Path.field(host, it.getName())))));
    }

    /// Returns the names of the values of a [#step] leaf.
    List<String> valueNames() {
        var names = new ArrayList<String>();
        stateFields.forEach(it -> names.add("the field " + it));
        names.addAll(List.of("the list of sends", "the order of effects"));
        return names;
    }

    /// Ends a path that takes a step.
    static Term step(
            Interpreter interpreter,
            Path path,
            List<Term> state,
            Term sent,
            Collection<Term> optionalChecks) {
        var values = new ArrayList<Term>();
        state.forEach(it -> values.add(interpreter.lambdas.stored(path, it)));
        values.add(Term.NO_SENDS.followedBy(sent));
        values.add(interpreter.mode == Interpreter.Mode.ORDERED ? path.heap : path.heapOf(values));
        return path.leaf(Tag.TAKES_STEP, values, optionalChecks);
    }

    /// Ends a path on which the model moves to another state.
    Term move(
            Interpreter ofModel, Path path, Term next, Term sent, Collection<Term> optionalChecks) {
        Next takesStep = last -> step(ofModel, last, split(next), sent, optionalChecks);
        return state.isRecord() && !stateFields.isEmpty()
                ? ofModel.branches.dereference(path, next, takesStep)
                : takesStep.on(path);
    }

    static Term misbehaves(Path path, String description) {
        return path.leaf(Tag.MISBEHAVES, Term.text(description));
    }
}
