package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.Parameter;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.source.Symbol;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A role (the hosts that share a state type), with the identifiers of its generated class.
///
/// @param host the name of the generated class
/// @param stateType the name of the state type inside that class
/// @param at the name of the `Local` field
/// @param out the name of the `Outbox` field
/// @param bounds the name of the bounds field, if actions read the bounds
/// @param whole the name of the state field, if the state is not a record
public record Role(
        Declared state,
        List<Declared> actions,
        String host,
        String stateType,
        String at,
        String out,
        String bounds,
        String whole) {

    public static Role of(ModelSource model, Declared stateType, List<Declared> actions) {
        var typeNames = new HashSet<String>();
        model.types().forEach(type -> typeNames.add(type.name()));
        ModelSource.nested(stateType).forEach(type -> typeNames.add(type.name()));
        var fieldNames = Set.copyOf(stateType.componentNames());
        var isRecord = stateType.type().isRecord();
        return new Role(
                stateType,
                actions,
                isRecord ? stateType.name() : Names.pick(typeNames, stateType.name() + "Host"),
                isRecord ? Names.pick(typeNames, "State", "Snapshot") : stateType.name(),
                Names.pick(fieldNames, "at", "here", "place"),
                Names.pick(fieldNames, "out", "outbox", "sending"),
                Names.pick(fieldNames, boundsName(model, actions), "bounds", "limits"),
                Names.pick(fieldNames, "state"));
    }

    /// Returns the name of the record component through which actions access the model's
    /// bounds, or "bounds" if no action has one.
    private static String boundsName(ModelSource model, List<Declared> actions) {
        return actions.stream()
                .flatMap(action -> action.components().stream())
                .filter(model::isBounds)
                .map(Parameter::getNameAsString)
                .findFirst()
                .orElse("bounds");
    }

    /// Returns whether the host has a field for each state component, which requires a
    /// record.
    public boolean hasFields() {
        return state.type().isRecord();
    }

    /// Returns whether the state is a record that has the `with` method.
    boolean isCopyable() {
        return hasFields() && Copyable.class.isAssignableFrom(state.type());
    }

    /// The names of the fields that hold the state.
    public List<String> fields() {
        return hasFields() ? state.componentNames() : List.of(whole);
    }

    /// Returns the expression with which the host class reads a field of a state record. It
    /// bypasses a custom accessor, which may return another value.
    public String storedValue(String stateVariable, String fieldName) {
        boolean hasCustomAccessor =
                state.methods().stream().anyMatch(it -> SyntaxPatterns.isAccessor(it, fieldName));
        return stateVariable + "." + fieldName + (hasCustomAccessor ? "" : "()");
    }

    /// Returns the name of the state type as written outside the generated class.
    public String stateTypeOutside() {
        return hasFields() ? host + "." + stateType : stateType;
    }

    /// Returns whether the generated class has a method of this name, not counting helpers.
    boolean hasMethod(String name) {
        return HostCode.RESERVED_METHOD_NAMES.contains(name)
                || Names.OBJECT_METHOD_NAMES.contains(name)
                || fields().contains(name)
                || actions.stream().anyMatch(action -> Names.method(action).equals(name));
    }

    /// Returns whether the generator adds a method or field that has the same name as this one.
    boolean hasMember(Symbol member) {
        var name = member.generatedName();
        return member.kind().isField()
                ? fields().contains(name) || List.of(at, out, bounds).contains(name)
                : hasMethod(name);
    }

    /// Returns the name of a support class, prefixed with `Host` if a model type would hide it.
    public static String supportClassName(String name, ModelSource model, List<Role> roles) {
        var isHidden =
                model.isTopLevelName(name)
                        || roles.stream()
                                .flatMap(role -> role.state().symbol().members())
                                .anyMatch(member -> member.isType() && member.name().equals(name));
        return isHidden ? SupportTypes.CLASH_PREFIX + name : name;
    }

    /// Returns true if any action reads the bounds, so that the host needs a field for them.
    public boolean readsBounds(ModelSource model) {
        return actions.stream()
                .flatMap(action -> action.components().stream())
                .anyMatch(model::isBounds);
    }
}
