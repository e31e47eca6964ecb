package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;

import java.util.LinkedHashSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints an existential conclusion as Java code, in English, and as part of a name.
record ExistentialPrinter(Existential existential) {

    private String witnessName() {
        return existential.signature().variableNames().get(Existential.WITNESS);
    }

    private boolean isAboutPackets() {
        return existential.witnessSort().kind() == VariableSort.Kind.PACKET;
    }

    /// Returns the components that the Java code reads, other than the subject and the bounds.
    Stream<String> declarations(JavaSourceFormatter formatter) {
        return Stream.concat(
                        Stream.of(existential.witnessSort()),
                        existential.quorum().flatMap(Quorum::countedRole).stream())
                .map(sort ->
                        "%s<%s> %s"
                                .formatted(
                                        formatter.apiTypeName(
                                                sort.kind() == VariableSort.Kind.HOST
                                                        ? Hosts.class
                                                        : Packets.class),
                                        formatter.typeName(sort.type()),
                                        sort.pluralName()));
    }

    /// Returns the Java expression, with tabs for its continuation indents.
    String javaCode(JavaSourceFormatter formatter) {
        var conjuncts = new LinkedHashSet<String>();
        for (var condition : existential.conditions()) {
            var guards = condition.atom().testTerm().guards();
            assert guards.isEmpty() || condition.truthValue() : "a witness's terms are defined";
            guards.forEach(guard -> conjuncts.add(guard.definedCondition()));
            conjuncts.add(condition.atom().textFor(condition.truthValue()).javaCode());
        }
        var witnesses = existential.witnessSort().pluralName();
        var predicate = witnessName() + " -> " + String.join("\n\t        && ", conjuncts);
        if (existential.quorum().isEmpty()) {
            return conjuncts.isEmpty()
                    ? (isAboutPackets() ? "!%s.isEmpty()" : "%s.size() > 0").formatted(witnesses)
                    : witnesses + ".stream()\n\t.anyMatch(" + predicate + ")";
        }
        var count =
                witnesses
                        + ".stream()"
                        + (conjuncts.isEmpty() ? "" : "\n\t.filter(" + predicate + ")")
                        + (isAboutPackets()
                                ? "\n\t.map("
                                        + formatter.apiTypeName(Packet.class)
                                        + "::source).distinct()"
                                : "\n\t")
                        + ".count()";
        return existential.quorum().get().textTemplate().javaCode().replace("{n}", count);
    }

    String englishClause() {
        var conditions =
                existential.conditions().stream()
                        .map(it -> it.atom().textFor(it.truthValue()).commentText())
                        .collect(Collectors.joining(" and "));
        // A name like otherHost would suggest that the witness differs from the subject.
        var letter = LemmaPrinter.occurrencesOf("x", conditions).find() ? witnessName() : "x";
        var condition =
                LemmaPrinter.occurrencesOf(witnessName(), conditions)
                        .replaceAll(Matcher.quoteReplacement(letter));
        var quorum = existential.quorum().map(it -> it.textTemplate().commentText());
        if (quorum.isPresent() && !isAboutPackets()) {
            return quorum.get()
                    + (condition.isEmpty() ? " exist" : " " + letter + " satisfy " + condition);
        }
        return quorum.map(it -> it + " have each sent")
                        .orElse(isAboutPackets() ? "the network contains" : "there is")
                + " some "
                + existential.witnessSort().noun()
                + (condition.isEmpty() ? "" : " " + letter + " such that " + condition);
    }

    String namePart() {
        var typeName = existential.witnessSort().type().getSimpleName();
        return existential.quorum().isPresent() ? typeName + "Quorum" : "Some" + typeName;
    }
}
