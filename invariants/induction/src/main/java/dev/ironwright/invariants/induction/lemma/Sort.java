package dev.ironwright.invariants.induction.lemma;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// The type of one component of a lemma.
///
/// @param parameter the action parameter whose domain a [Kind#VALUE] ranges over
/// @param contents the collection inside a fact, if the component is one of its elements
record Sort(Kind kind, Class<?> type, Optional<Parameter> parameter, Optional<Contents> contents) {
    Sort(Kind kind, Class<?> type, Optional<Parameter> parameter) {
        this(kind, type, parameter, Optional.empty());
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

    static final Comparator<Sort> ORDER =
            Comparator.comparing(Sort::kind)
                    .thenComparing(sort -> sort.type.getName())
                    .thenComparing(Sort::name)
                    .thenComparing(sort -> sort.contents.map(it -> it.text().words()).orElse(""));

    static Sort of(Object fact) {
        return switch (fact) {
            case At<?> host -> new Sort(Kind.HOST, host.state().getClass(), Optional.empty());
            case Packet<?> packet ->
                    new Sort(Kind.PACKET, packet.message().getClass(), Optional.empty());
            case SecondCopy(var packet) ->
                    new Sort(Kind.COPY, packet.message().getClass(), Optional.empty());
            default -> new Sort(Kind.VARIABLES, fact.getClass(), Optional.empty());
        };
    }

    /// Returns the sorts of the elements that facts of this sort contain.
    List<Sort> elementSorts() {
        return kind == Kind.COPY
                ? List.of()
                : Contents.of(type).stream()
                        .map(it -> new Sort(kind, type, parameter, Optional.of(it)))
                        .toList();
    }

    /// Returns the values that a fact provides for a component of this sort.
    Stream<Object> valuesIn(Object fact) {
        var record =
                switch (fact) {
                    case At<?> host -> host.state();
                    case Packet<?> packet -> packet.message();
                    default -> fact;
                };
        return contents.isEmpty()
                ? Stream.of(fact)
                : contents.get().in(record).stream().map(it -> new Contents.Element(fact, it));
    }

    /// Returns the values of a component, in ascending order of their facts.
    Axis axis(Facts facts) {
        if (parameter.isPresent()) {
            return Axis.constants(constants(facts.instance()));
        }
        var owner = new Sort(kind, type, parameter);
        var values = new ArrayList<>();
        var ids = ImmutableIntArray.builder();
        for (int id = 0; id < facts.size(); id++) {
            if (owner.equals(of(facts.fact(id)))) {
                for (var value : valuesIn(facts.fact(id)).toList()) {
                    values.add(value);
                    ids.add(id);
                }
            }
        }
        return new Axis(values, ids.build());
    }

    List<?> constants(Instance instance) {
        return parameter.flatMap(instance.domains()::find).orElse(List.of());
    }

    /// Returns the name of a variable of this sort.
    String name() {
        return parameter
                .map(Parameter::name)
                .map(Sort::variable)
                .orElse(variable(type.getSimpleName()));
    }

    static String variable(String noun) {
        var name = Character.toLowerCase(noun.charAt(0)) + noun.substring(1);
        return SourceVersion.isName(name) && !name.equals("bounds")
                ? name
                : "the" + LemmaText.capitalized(noun);
    }

    /// Returns the expression for the collection of a sort of elements.
    Term.Text collection(String owner) {
        var path = contents.orElseThrow().text();
        var record = kind == Kind.HOST ? ".state()" : kind == Kind.PACKET ? ".message()" : "";
        return new Term.Text(owner + record + path.java(), owner + path.words());
    }

    String declaration(JavaText java, String name) {
        var typeName = java.type(type);
        return switch (kind) {
            case HOST -> "%s<%s> %s".formatted(java.api(At.class), typeName, name);
            case PACKET, COPY -> "%s<%s> %s".formatted(java.api(Packet.class), typeName, name);
            case VARIABLES -> typeName + " " + name;
            case VALUE ->
                    "@%s(\"%s\") %s %s"
                            .formatted(
                                    java.api(In.class),
                                    parameter.flatMap(Parameter::in).orElseThrow(),
                                    typeName,
                                    name);
        };
    }
}
