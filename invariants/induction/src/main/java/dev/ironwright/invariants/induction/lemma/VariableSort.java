package dev.ironwright.invariants.induction.lemma;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// The type of one component of a lemma.
///
/// @param parameter the action parameter whose domain a [Kind#VALUE] ranges over
/// @param nestedCollection the collection inside a fact, if the component is one of its elements
/// @param group the group, if the component is a part of shared variables that are split
record VariableSort(
        Kind kind,
        Class<?> type,
        Optional<Parameter> parameter,
        Optional<NestedCollection> nestedCollection,
        Optional<SharedPart.Group> group) {
    VariableSort(Kind kind, Class<?> type, Optional<Parameter> parameter) {
        this(kind, type, parameter, Optional.empty(), Optional.empty());
    }

    enum Kind {
        HOST,
        PACKET,
        /// The shared variables, the ghost variables or the environment.
        VARIABLES,
        /// A value from a collection in the bounds, such as a key or an index.
        VALUE,
        /// A second copy of a packet, which only the built-in lemma about copies mentions.
        COPY
    }

    static final Comparator<VariableSort> CANONICAL_ORDER =
            Comparator.comparing(VariableSort::kind)
                    .thenComparing(sort -> sort.type.getName())
                    .thenComparing(VariableSort::variableName)
                    .thenComparing(sort -> sort.group.map(Object::toString).orElse(""))
                    .thenComparing(sort ->
                            sort.nestedCollection
                                    .map(it -> it.accessorText().commentText())
                                    .orElse(""));

    static VariableSort of(Object fact) {
        return switch (fact) {
            case At<?> host ->
                    new VariableSort(Kind.HOST, host.state().getClass(), Optional.empty());
            case Packet<?> packet ->
                    new VariableSort(Kind.PACKET, packet.message().getClass(), Optional.empty());
            case SecondCopy(var packet) ->
                    new VariableSort(Kind.COPY, packet.message().getClass(), Optional.empty());
            case SharedPart part ->
                    new VariableSort(
                            Kind.VARIABLES,
                            part.group().recordClass(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(part.group()));
            default -> new VariableSort(Kind.VARIABLES, fact.getClass(), Optional.empty());
        };
    }

    /// Returns the sorts of the elements that facts of this sort contain.
    List<VariableSort> elementSorts() {
        return kind == Kind.COPY || isKeyed()
                ? List.of()
                : NestedCollection.findAllIn(type).stream()
                        .filter(it -> group.isEmpty() || it.positionIn(group.get()) >= 0)
                        .map(it -> new VariableSort(kind, type, parameter, Optional.of(it), group))
                        .toList();
    }

    /// Returns whether the component stands for a key of split lists or maps.
    boolean isKeyed() {
        return group.filter(SharedPart.Group::isKeyed).isPresent();
    }

    /// Returns the values that a fact provides for a component of this sort.
    Stream<Object> valuesIn(Object fact) {
        if (group.isPresent() && !(fact instanceof SharedPart)) {
            return group.get().partsOf(fact).stream().flatMap(this::valuesIn);
        }
        var factRecord =
                switch (fact) {
                    case At<?> host -> host.state();
                    case Packet<?> packet -> packet.message();
                    default -> fact;
                };
        return nestedCollection.isEmpty()
                ? Stream.of(fact)
                : nestedCollection.get().elementsIn(factRecord).stream()
                        .map(it -> new NestedCollection.Element(fact, it));
    }

    /// Returns the values of a component, in ascending order of their facts.
    VariableRange axis(FactTable facts) {
        if (parameter.isPresent()) {
            return VariableRange.ofConstants(parameterValues(facts.instance()));
        }
        var ownerSort = new VariableSort(kind, type, parameter);
        var splitGroups = new HashSet<Optional<SharedPart.Group>>();
        var values = new ArrayList<>();
        var factIds = ImmutableIntArray.builder();
        for (int factId = 0; factId < facts.size(); factId++) {
            var factSort = of(facts.factAt(factId));
            if (kind == Kind.VARIABLES && factSort.type == type && factSort.group.isPresent()) {
                splitGroups.add(factSort.group);
            }
            if (ownerSort.equals(factSort) || group.isPresent() && group.equals(factSort.group)) {
                for (var value : valuesIn(facts.factAt(factId)).toList()) {
                    values.add(value);
                    factIds.add(factId);
                }
            }
        }
        if (!splitGroups.isEmpty() && !splitGroups.contains(group)) {
            // An empty range would make the lemma hold vacuously.
            throw new InductionException(
                    "the lemmas read the shared variables in parts that these bounds do not have."
                            + " Infer the lemmas at these bounds.");
        }
        return new VariableRange(values, factIds.build());
    }

    List<?> parameterValues(Instance instance) {
        return parameter.flatMap(instance.domains()::find).orElse(List.of());
    }

    /// Returns the name of a variable of this sort.
    String variableName() {
        return parameter
                .map(Parameter::name)
                .map(VariableSort::toVariableName)
                .orElse(toVariableName(type.getSimpleName()));
    }

    /// Returns the name of a component that holds all hosts or packets of this sort.
    String pluralName() {
        var suffix = kind == Kind.HOST ? "Host" : "Packet";
        return variableName() + (type.getSimpleName().endsWith(suffix) ? "" : suffix) + "s";
    }

    /// Returns the English noun for a host or packet of this sort, such as "Vote packet".
    String noun() {
        var name = type.getSimpleName();
        var kindName = kind == Kind.HOST ? "host" : "packet";
        return name.equalsIgnoreCase(kindName) ? kindName : name + " " + kindName;
    }

    static String toVariableName(String typeName) {
        var name = Character.toLowerCase(typeName.charAt(0)) + typeName.substring(1);
        return SourceVersion.isName(name) && !name.equals("bounds")
                ? name
                : "the" + LemmaPrinter.capitalized(typeName);
    }

    /// Returns the expression for the collection of a sort of elements.
    Term.ExpressionText collectionExpression(String ownerName) {
        if (isKeyed()) {
            return PartTerms.keysExpression(group.orElseThrow(), ownerName);
        }
        var accessorText = nestedCollection.orElseThrow().accessorText();
        var accessorCode = kind == Kind.HOST ? ".state()" : kind == Kind.PACKET ? ".message()" : "";
        return new Term.ExpressionText(
                ownerName + accessorCode + accessorText.javaCode(),
                ownerName + accessorText.commentText());
    }

    String javaDeclaration(JavaSourceFormatter formatter, String name) {
        var typeName = formatter.typeName(type);
        return switch (kind) {
            case HOST -> "%s<%s> %s".formatted(formatter.apiTypeName(At.class), typeName, name);
            case PACKET, COPY ->
                    "%s<%s> %s".formatted(formatter.apiTypeName(Packet.class), typeName, name);
            case VARIABLES -> typeName + " " + name;
            case VALUE ->
                    "@%s(\"%s\") %s %s"
                            .formatted(
                                    formatter.apiTypeName(In.class),
                                    parameter.flatMap(Parameter::in).orElseThrow(),
                                    typeName,
                                    name);
        };
    }
}
