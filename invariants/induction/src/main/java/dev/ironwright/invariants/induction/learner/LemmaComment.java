package dev.ironwright.invariants.induction.learner;

import com.google.common.base.CaseFormat;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// States a lemma in English. A variable gets an indefinite article where it first occurs.
final class LemmaComment {
    private final Implication lemma;
    private final Map<Variable, String> introduced = new HashMap<>();

    LemmaComment(Implication lemma) {
        this.lemma = lemma;
    }

    String sentence() {
        if (lemma.isUniqueness()) {
            var sort = lemma.variables().getFirst().sort();
            var keys =
                    Values.map(lemma.premises(), it -> Implication.sharedField(it).orElseThrow());
            return "All %s %s%s have the same %s."
                    .formatted(
                            sort.type().getSimpleName(),
                            sort.isPacket() ? "packets" : "hosts",
                            keys.isEmpty() ? "" : " with the same " + String.join(" and ", keys),
                            Implication.sharedField(lemma.conclusion()).orElseThrow());
        }
        var premises = new ArrayList<String>();
        int slots =
                Condition.all(lemma.premises()).slots()
                        | (lemma.conclusion().isLocal() ? lemma.conclusion().slots() : 0);
        for (var variable : lemma.variables()) {
            if (variable.collection().isPresent()) {
                var collection = term(variable.collection().get());
                premises.add(collection + " has " + mention(variable));
            } else if (variable.sort().isPacket() && (slots >> variable.slot() & 1) == 0) {
                premises.add(mention(variable) + " is in the network");
            }
        }
        lemma.otherPremises().forEach(it -> premises.add(clause(it)));
        if (lemma.conclusion().split(false).isEmpty()) {
            return "It never happens that " + String.join(" and ", premises) + ".";
        }
        var conclusion = clause(lemma.conclusion());
        return (premises.isEmpty()
                        ? LemmaName.capitalized(conclusion)
                        : "If " + String.join(" and ", premises) + ", then " + conclusion)
                + ".";
    }

    private String mention(Variable variable) {
        var endpoint = lemma.endpoints().get(variable);
        if (endpoint != null) {
            return term(endpoint.left());
        }
        var known = introduced.get(variable);
        if (known != null) {
            return known;
        }
        var noun =
                variable.isComponent() && variable.sort().isPacket()
                        ? Implication.nounOf(variable)
                        : lowerCaseNoun(variable);
        if (variable.isComponent() && variable.sort().isSingle()) {
            return "the " + noun;
        }
        for (var ordinal : List.of("", "second ", "third ", "fourth ", "fifth ")) {
            if (!introduced.containsValue("the " + ordinal + noun)) {
                introduced.put(variable, "the " + ordinal + noun);
                return ((ordinal + noun).matches("(?i)[aeiou].*") ? "an " : "a ") + ordinal + noun;
            }
        }
        throw new IllegalStateException("too many variables");
    }

    private static String lowerCaseNoun(Variable variable) {
        return CaseFormat.UPPER_CAMEL
                .to(CaseFormat.LOWER_HYPHEN, Implication.nounOf(variable))
                .replace('-', ' ');
    }

    String clause(Condition condition) {
        return switch (condition) {
            case Atom atom -> fill(atom.predicate(), atom.truth());
            case Not(Atom atom) -> clause(atom.opposite()) + " (where defined)";
            case Junction(var isConjunction, var operands) ->
                    String.join(
                            isConjunction ? " and " : " or ", Values.map(operands, this::clause));
            case Exists exists -> existence(exists, true);
            case Not(Exists exists) -> existence(exists, false);
            case Quorum quorum -> {
                var noun = lowerCaseNoun(quorum.member());
                introduced.put(quorum.member(), "it");
                yield "for each "
                        + noun
                        + (quorum.threshold().isPresent() ? " of some quorum, " : ", ")
                        + clause(quorum.body());
            }
            case Not(Quorum quorum) -> {
                introduced.put(quorum.member(), "it");
                yield "every quorum has some %s such that %s"
                        .formatted(lowerCaseNoun(quorum.member()), clause(quorum.body().negated()));
            }
            case Not(var operand) -> clause(operand.negated());
        };
    }

    private String existence(Exists exists, boolean truth) {
        var witness = exists.variable();
        if (witness.isComponent() && witness.sort().isSingle()) {
            return clause(truth ? exists.body() : exists.body().negated());
        }
        var equations = new LinkedHashMap<String, Expression>();
        var others = new ArrayList<Condition>();
        for (var condition : exists.body().split(true)) {
            if (condition instanceof Atom atom
                    && atom.isEquation()
                    && !Implication.pathOf(atom.left()).isEmpty()) {
                equations.put(Implication.pathOf(atom.left()), atom.right());
            } else {
                others.add(condition);
            }
        }
        var text = new StringBuilder();
        if (witness.sort().isPacket()) {
            text.append(
                    Optional.ofNullable(equations.remove("sender"))
                            .map(this::term)
                            .orElse("some host"));
            text.append(truth ? " has sent " : " has not sent ").append(mention(witness));
            Optional.ofNullable(equations.remove("receiver"))
                    .ifPresent(it -> text.append(" to ").append(term(it)));
        } else {
            text.append(truth ? "there is " : "there is not ").append(mention(witness));
            witness.collection().ifPresent(it -> text.append(" of ").append(term(it)));
        }
        var fields = new ArrayList<String>();
        equations.forEach((name, value) -> {
            var description = term(value);
            fields.add(
                    description.endsWith(" " + name)
                            ? description
                            : description + " as its " + name);
        });
        text.append(fields.isEmpty() ? "" : " with " + String.join(" and ", fields));
        return text + (others.isEmpty() ? "" : ", such that " + clause(Condition.all(others)));
    }

    String term(Expression term) {
        if (term.isEnvelopeField()) {
            var owner = term(term.operand(0));
            return term.fieldName().equals("id")
                    ? owner
                    : possessive(owner) + Implication.pathOf(term);
        }
        if (!term.is(Operation.FIELD)) {
            return fill(term, true);
        }
        var owner =
                term.operand(0).isEnvelopeField() ? term.operand(0).operand(0) : term.operand(0);
        return switch (owner.operation()) {
            case BOUNDS -> "bounds." + term.fieldName();
            case VARIABLE -> possessive(term(owner)) + term.fieldName();
            case LOOKUP -> "the " + term.fieldName() + " of " + term(owner);
            default -> term(owner) + " " + term.fieldName();
        };
    }

    private static String possessive(String owner) {
        return owner.equals("it") ? "its " : owner + "'s ";
    }

    private String fill(Expression term, boolean truth) {
        return Operation.fill(
                term.operation().english, truth, () -> detailOf(term), i -> term(term.operand(i)));
    }

    private String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> mention(variable);
            case Class<?> type -> type.getSimpleName();
            case HelperMethod helper ->
                    term.operands().stream()
                            .filter(it -> it.slots() != 0)
                            .map(it ->
                                    term(it.isEnvelopeField() && !it.isHost() ? it.operand(0) : it))
                            .collect(
                                    Collectors.joining(", ", helper.method().getName() + "(", ")"));
            // A comment ends at a line break, even at one that is written as a Unicode escape.
            case Datum datum when datum.object() instanceof String text ->
                    '"' + text.replaceAll("[\\\\\\p{Cntrl}]", "?") + '"';
            case Datum datum when datum.object() instanceof Enum<?> constant -> constant.name();
            default -> term.detail().toString();
        };
    }
}
