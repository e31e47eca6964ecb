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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// States a lemma in English. A variable gets its quantifier where it first occurs.
final class LemmaComment {
    private static final List<String> ORDINALS = List.of("", "second ", "third ", "fourth ");

    private final Implication lemma;
    private final Map<Variable, String> introduced = new HashMap<>();
    private String quantifier = "a";
    private String remark = "";

    LemmaComment(Implication lemma) {
        this.lemma = lemma.withStatedGuards();
    }

    String sentence() {
        var statement = lemma.isUniqueness() ? uniqueness() : implication();
        return statement + remark;
    }

    private String implication() {
        if (lemma.conclusion().split(false).isEmpty()) {
            return exclusion();
        }
        var premises = premises();
        var conclusion = conclusion();
        if (!premises.isEmpty()) {
            return "If " + String.join(" and ", premises) + ", then " + conclusion + ".";
        }
        boolean startsWithWord = conclusion.matches("[a-z]+ .*");
        return (startsWithWord ? LemmaName.capitalized(conclusion) : "Always, " + conclusion) + ".";
    }

    private String exclusion() {
        if (!lemma.variables().stream().allMatch(it -> it.isComponent() && it.sort().isPacket())) {
            return "It never happens that " + String.join(" and ", premises()) + ".";
        }
        var packets = Values.map(lemma.variables(), LemmaComment::nounOf);
        return packets.size() == 1
                ? "No %s is in the network.".formatted(packets.getFirst())
                : String.join(" and ", packets) + " packets are never in the network together.";
    }

    private String uniqueness() {
        var sort = lemma.variables().getFirst().sort();
        var keys = Values.map(lemma.premises(), it -> Implication.sharedField(it).orElseThrow());
        return "All %s %s%s have the same %s."
                .formatted(
                        sort.type().getSimpleName(),
                        sort.isPacket() ? "packets" : "hosts",
                        keys.isEmpty() ? "" : " with the same " + String.join(" and ", keys),
                        Implication.sharedField(lemma.conclusion()).orElseThrow());
    }

    private List<String> premises() {
        var premises = new ArrayList<String>();
        int slots =
                Condition.all(lemma.otherPremises()).slots()
                        | (lemma.conclusion().isLocal() ? lemma.conclusion().slots() : 0);
        for (var variable : lemma.variables()) {
            if (variable.collection().isPresent()) {
                premises.add(term(variable.collection().get()) + " has " + mention(variable));
            } else if ((slots >> variable.slot() & 1) == 0 && variable.sort().isPacket()) {
                premises.add(mention(variable) + " is in the network");
            }
        }
        lemma.otherPremises().forEach(it -> premises.add(operand(it)));
        return premises;
    }

    /// The variables that no premise mentions get "every", or "no" in place of a negation.
    private String conclusion() {
        var conclusion = lemma.conclusion();
        var open =
                Values.filter(
                        lemma.variables(),
                        it ->
                                !introduced.containsKey(it)
                                        && !it.sort().isSingle()
                                        && !lemma.endpoints().containsKey(it));
        quantifier = "every";
        boolean areAllMentioned =
                open.stream().allMatch(it -> (conclusion.slots() >> it.slot() & 1) != 0);
        if (open.isEmpty()
                || areAllMentioned
                        && conclusion instanceof Atom atom
                        && !Implication.isDenial(atom)) {
            return clause(conclusion);
        }
        var excluded = Implication.excludedConstants(conclusion);
        if (open.size() == 1 && conclusion.slots() == 1 << open.getFirst().slot()) {
            if (!excluded.isEmpty()) {
                quantifier = "no";
                return term(excluded.getFirst().left()) + " is " + constants(excluded, " or ");
            }
            if (conclusion.negated() instanceof Atom atom
                    && atom.truth()
                    && !Implication.pathOf(atom.left()).isEmpty()) {
                quantifier = "no";
                return clause(atom);
            }
        }
        return "for "
                + String.join(" and ", Values.map(open, this::mention))
                + ", "
                + clause(conclusion);
    }

    private String constants(List<Atom> equations, String separator) {
        return String.join(separator, Values.map(equations, it -> term(it.right())));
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
        var noun = nounOf(variable);
        if (variable.isComponent() && variable.sort().isSingle()) {
            return "the " + noun;
        }
        var ordinal =
                ORDINALS.stream()
                        .filter(it -> !introduced.containsValue("the " + it + noun))
                        .findFirst()
                        .orElseThrow();
        if (!ordinal.isEmpty()
                && variable.isComponent()
                && variable.sort().isHost()
                && lemma.distinctness().isPresent()) {
            introduced.put(variable, "the other " + noun);
            return (quantifier.equals("a") ? "another " : quantifier + " other ") + noun;
        }
        introduced.put(variable, "the " + ordinal + noun);
        if (ordinal.isEmpty()) {
            return quantifier.equals("a") ? withArticle(noun) : quantifier + " " + noun;
        }
        if (!lemma.isTrivialForSame(Implication.nounOf(variable))) {
            remark = " The %s%s need not be a different one.".formatted(ordinal, noun);
        }
        return (quantifier.equals("every") ? "any" : quantifier) + " " + ordinal + noun;
    }

    private static String withArticle(String noun) {
        return (noun.matches("(?i)[aeiou].*") ? "an " : "a ") + noun;
    }

    private static String nounOf(Variable variable) {
        var noun = Implication.nounOf(variable);
        return variable.isComponent() && variable.sort().isPacket()
                ? noun
                : CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, noun).replace('-', ' ');
    }

    private String operand(Condition condition) {
        return condition instanceof Junction ? "(" + clause(condition) + ")" : clause(condition);
    }

    private String clause(Condition condition) {
        return switch (condition) {
            case Atom atom ->
                    comparison(atom)
                            + (Implication.isDenial(atom) && !lemma.assumesDefined(atom)
                                    ? " (and defined)"
                                    : "");
            case Not(Atom atom) ->
                    comparison(atom.opposite())
                            + (lemma.assumesDefined(atom) ? "" : " (or undefined)");
            case Junction junction -> junction(junction);
            case Exists exists -> existence(exists, true);
            case Not(Exists exists) -> existence(exists, false);
            case Quorum quorum -> quorum(quorum, true);
            case Not(Quorum quorum) -> quorum(quorum, false);
            case Not(var operand) -> operand(operand.negated());
        };
    }

    private String comparison(Atom original) {
        var atom = Implication.simplified(original);
        var predicate = atom.predicate();
        if (predicate.is(Operation.LESS)
                && atom.right().is(Operation.TIMES)
                && atom.right().operand(0).detail() instanceof Datum factor
                && factor.number() == 2) {
            return "%s is %s half of %s"
                    .formatted(
                            term(atom.right().operand(1)),
                            atom.truth() ? "more than" : "at most",
                            factor(atom.left()));
        }
        var template = predicate.operation().english;
        if (predicate.is(Operation.IS_TRUE) && atom.left().is(Operation.FIELD)) {
            template = "{0} flag is [|not ]set";
        } else if (predicate.is(Operation.LESS)
                && (atom.left().slots() == 0 || atom.right().slots() == 1 << Variable.MEMBER)) {
            template = "{1} is [above|at most] {0}";
        }
        return fill(template, predicate, atom.truth());
    }

    private String junction(Junction junction) {
        var excluded = Implication.excludedConstants(junction);
        if (!excluded.isEmpty()) {
            return term(excluded.getFirst().left()) + " is neither " + constants(excluded, " nor ");
        }
        var parts = Values.map(junction.operands(), this::operand);
        var separator = junction.isConjunction() ? " and " : junction.isLocal() ? " or " : ", or ";
        return parts.stream().allMatch(it -> it.startsWith("it "))
                ? "it "
                        + String.join(
                                separator, Values.map(parts, it -> it.substring("it ".length())))
                : String.join(separator, parts);
    }

    private String quorum(Quorum quorum, boolean truth) {
        introduced.put(quorum.member(), "it");
        var body = clause(quorum.body());
        var noun = nounOf(quorum.member());
        if (quorum.threshold().isEmpty()) {
            return (truth ? "" : "not ") + about("every " + noun, body);
        }
        var size = quorum.threshold().get();
        boolean isUsual =
                size.factor() == 2
                        && size.isStrict()
                        && !size.limit().operation().isInfixArithmetic();
        var limit =
                size.factor() == 1
                        ? term(size.limit())
                        : factor(size.limit()) + " / " + size.factor();
        var group =
                noun
                        + " quorum"
                        + (isUsual
                                ? ""
                                : " (%s %s)"
                                        .formatted(
                                                size.isStrict() ? "more than" : "at least", limit));
        return "there is %s in which %s"
                .formatted(truth ? withArticle(group) : "no " + group, about("each member", body));
    }

    /// Makes some hosts the subject of a clause about "it".
    private static String about(String hosts, String clause) {
        if (clause.startsWith("its ")) {
            return hosts + "'s" + clause.substring("its".length());
        }
        return clause.startsWith("it ")
                ? hosts + clause.substring("it".length())
                : "for " + hosts + ", " + clause;
    }

    private String existence(Exists exists, boolean truth) {
        var witness = exists.variable();
        if (witness.isComponent() && witness.sort().isSingle()) {
            return clause(truth ? exists.body() : exists.body().negated());
        }
        var noun = nounOf(witness);
        introduced.put(witness, "that " + noun);
        var some = truth ? withArticle(noun) : "no " + noun;
        var conditions = new ArrayList<>(exists.body().split(true));
        var text = new StringBuilder();
        if (witness.sort().isPacket()) {
            text.append(
                            takeEndpoint(conditions, witness, "source")
                                    .map(it -> it + " has sent ")
                                    .orElse("the network has "))
                    .append(some);
            takeEndpoint(conditions, witness, "destination")
                    .ifPresent(it -> text.append(" to ").append(it));
        } else {
            text.append(witness.collection().map(it -> term(it) + " has ").orElse("there is "))
                    .append(some);
        }
        var fields = new ArrayList<String>();
        for (var equation : equationsOf(conditions, witness)) {
            var name = Implication.pathOf(equation.left());
            var value = term(equation.right());
            fields.add(value.endsWith(" " + name) ? value : value + " as its " + name);
            conditions.remove(equation);
        }
        text.append(fields.isEmpty() ? "" : " with " + String.join(" and ", fields));
        if (conditions.isEmpty()) {
            return text.toString();
        }
        var rest = clause(Condition.all(conditions));
        var owner = possessive("that " + noun);
        return text
                + (fields.isEmpty() && text.toString().endsWith(some) && rest.startsWith(owner)
                        ? " whose " + rest.substring(owner.length())
                        : ", such that " + rest);
    }

    /// Returns the conditions that give a field of a witness its value.
    private static List<Atom> equationsOf(List<Condition> conditions, Variable witness) {
        return conditions.stream()
                .filter(Atom.class::isInstance)
                .map(it -> Implication.simplified((Atom) it))
                .filter(it ->
                        it.isEquation()
                                && it.left().slots() == 1 << witness.slot()
                                && !Implication.pathOf(it.left()).isEmpty())
                .toList();
    }

    private Optional<String> takeEndpoint(List<Condition> conditions, Variable packet, String end) {
        var equation =
                equationsOf(conditions, packet).stream()
                        .filter(it ->
                                it.left().isEnvelopeField()
                                        && it.left().fieldName().equals(end)
                                        && (it.right().slots() & it.left().slots()) == 0)
                        .findFirst();
        equation.ifPresent(conditions::remove);
        return equation.map(it -> term(it.right()));
    }

    private String term(Expression term) {
        if (term.isEnvelopeField()) {
            var owner = term(term.operand(0));
            return term.fieldName().equals("id")
                    ? owner
                    : possessive(owner) + Implication.pathOf(term);
        }
        if (!term.is(Operation.FIELD) && !term.is(Operation.CLOCK)) {
            return fill(term.operation().english, term, true);
        }
        var owner =
                term.operand(0).isEnvelopeField() ? term.operand(0).operand(0) : term.operand(0);
        return switch (owner.operation()) {
            case BOUNDS -> "bounds." + term.fieldName();
            case VARIABLE -> possessive(term(owner)) + term.fieldName();
            default ->
                    Implication.pathOf(owner).isEmpty()
                            ? "the " + term.fieldName() + " of " + term(owner)
                            : term(owner) + " " + term.fieldName();
        };
    }

    private static String possessive(String owner) {
        return owner.equals("it") ? "its " : owner + "'s ";
    }

    private String factor(Expression term) {
        return term.operation().isInfixArithmetic() ? "(" + term(term) + ")" : term(term);
    }

    private String fill(String template, Expression term, boolean truth) {
        return Operation.fill(
                template,
                truth,
                () -> detailOf(term),
                i ->
                        term.operation().isInfixArithmetic()
                                ? factor(term.operand(i))
                                : term(term.operand(i)));
    }

    private String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> mention(variable);
            case Sort role -> role.type().getSimpleName();
            case ValueDomain domain -> domain.name();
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
                    '"' + text.replaceAll("[\\\\\\p{C}\\v]", "?") + '"';
            case Datum datum when datum.object() instanceof Enum<?> constant -> constant.name();
            default -> term.detail().toString();
        };
    }
}
