package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import javax.lang.model.SourceVersion;

/// The type of one component of a lemma.
///
/// @param parameter the action parameter whose domain a [Kind#VALUE] ranges over
record Sort(Kind kind, Class<?> type, Optional<Parameter> parameter) {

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
                    .thenComparing(Sort::name);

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

    Axis axis(Facts facts) {
        return parameter.isPresent()
                ? Axis.constants(constants(facts.instance()))
                : facts.axis(fact -> equals(of(fact)));
    }

    List<?> constants(Instance instance) {
        return parameter.flatMap(instance.domains()::find).orElse(List.of());
    }

    /// Returns the name of a variable of this sort.
    String name() {
        var simple = type.getSimpleName();
        var name =
                parameter
                        .map(Parameter::name)
                        .orElse(Character.toLowerCase(simple.charAt(0)) + simple.substring(1));
        return SourceVersion.isName(name) && !name.equals("bounds") ? name : "the" + simple;
    }

    String declaration(JavaText java, String name) {
        var own = java.type(type);
        return switch (kind) {
            case HOST -> "%s<%s> %s".formatted(java.api(At.class), own, name);
            case PACKET, COPY -> "%s<%s> %s".formatted(java.api(Packet.class), own, name);
            case VARIABLES -> own + " " + name;
            case VALUE ->
                    "@%s(\"%s\") %s %s"
                            .formatted(
                                    java.api(In.class),
                                    parameter.flatMap(Parameter::in).orElseThrow(),
                                    own,
                                    name);
        };
    }
}
