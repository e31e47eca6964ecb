package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Summarizes a lemma in a few words. A name omits the equations that join its variables.
///
/// @param isBrief whether to omit the owners of fields where possible
record LemmaName(Implication lemma, boolean isBrief) {
    private static final int USUAL_WORDS = 5;
    private static final int MAX_WORDS = 6;

    /// Chooses a name that is not taken, and adds it to the taken ones. A lemma without a
    /// short summary gets the name of its claim and a number.
    static String reserve(Implication lemma, String claimName, Set<String> takenNames) {
        var summaries =
                Stream.of(false, true)
                        .map(it -> new LemmaName(lemma, it).summary())
                        .filter(it -> wordCount(it) > 1 && wordCount(it) <= MAX_WORDS)
                        .sorted(Comparator.comparing(it -> wordCount(it) > USUAL_WORDS));
        var prefix = (SourceVersion.isName(claimName) ? claimName : "") + "Lemma";
        var name =
                summaries
                        .filter(it -> SourceVersion.isName(it) && !takenNames.contains(it))
                        .findFirst()
                        .orElse(prefix + 1);
        for (int i = 2; !takenNames.add(name); i++) {
            name = prefix + i;
        }
        return name;
    }

    private static int wordCount(String name) {
        return name.split("(?<=.)(?=\\p{Lu})|(?<=\\D)(?=\\d)", -1).length;
    }

    private String summary() {
        var conclusion = lemma.conclusion();
        if (lemma.isUniqueness()) {
            var keys =
                    Values.map(lemma.premises(), it -> Implication.sharedField(it).orElseThrow());
            return "One"
                    + Implication.nounOf(lemma.variables().getFirst())
                    + camelCase(Implication.sharedField(conclusion).orElseThrow())
                    + (keys.isEmpty() ? "" : "Per" + camelCase(String.join(" and ", keys)));
        }
        if (conclusion.split(false).isEmpty()) {
            return "No" + String.join("With", Values.map(lemma.variables(), Implication::nounOf));
        }
        var premises = Values.filter(lemma.premises(), it -> !isJoin(it) && !isAdjective(it));
        int named = Condition.all(premises).slots() | conclusion.slots();
        var packets =
                Values.filter(
                        lemma.variables(),
                        it -> it.isComponent() && it.sort().isPacket() && !occursIn(named, it));
        var causes = new ArrayList<>(Values.map(packets, Implication::nounOf));
        if (!conclusion.isLocal()) {
            return evidence(causes, premises);
        }
        premises.forEach(it -> causes.add(words(it)));
        return (causes.isEmpty() ? "" : String.join("And", causes) + "Implies") + words(conclusion);
    }

    /// Names the part of the state that has some evidence, and then that evidence.
    private String evidence(List<String> packets, List<Condition> premises) {
        var conclusion = lemma.conclusion();
        var subjects = Values.filter(lemma.variables(), it -> occursIn(conclusion.slots(), it));
        var topics = Condition.all(premises).find(Atom.class);
        var witnesses =
                conclusion.split(false).stream()
                        .map(LemmaName::witnessOf)
                        .distinct()
                        .collect(Collectors.joining("Or"));
        var subject = subjects.isEmpty() ? String.join("And", packets) : nounOf(subjects.getLast());
        if (conclusion instanceof Not) {
            return (topics.isEmpty() ? "" : "Conflicting") + subject + "Lacks" + witnesses;
        }
        if (!topics.isEmpty()) {
            var topic = topics.getFirst();
            var term = topic.left().slots() == 0 || isPhase(topic) ? topic.right() : topic.left();
            subject = ownerOf(term, false) + leaf(term);
        }
        if (subject.isEmpty()) {
            return conclusion instanceof Exists(var _, Atom atom) && !isBrief
                    ? "Some" + words(atom)
                    : "Some" + witnesses;
        }
        var verb = conclusion.find(Quorum.class).isEmpty() ? "Matches" : "Has";
        return subject + (subjects.isEmpty() ? "Implies" : verb) + witnesses;
    }

    /// Names the innermost witness, or else the first field that is tested.
    private static String witnessOf(Condition evidence) {
        var witnesses = evidence.find(Exists.class);
        var quorums = evidence.find(Quorum.class);
        var atoms = evidence.find(Atom.class);
        var noun =
                witnesses.isEmpty()
                        ? atoms.isEmpty() ? "" : leaf(atoms.getFirst().left())
                        : Implication.nounOf(witnesses.getLast().variable());
        return quorums.isEmpty()
                ? noun
                : noun + (quorums.getLast().threshold().isPresent() ? "Quorum" : "ForAll");
    }

    private static boolean occursIn(int slots, Variable variable) {
        return (slots >> variable.slot() & 1) != 0;
    }

    private static boolean isJoin(Condition premise) {
        return Implication.sharedField(premise).isPresent()
                || premise instanceof Atom atom
                        && atom.left().isEnvelopeField()
                        && atom.right().isEnvelopeField()
                        && atom.predicate().is(Operation.EQUALS)
                        && (atom.truth() || atom.left().fieldName().equals("id"));
    }

    /// Returns true for a flag or a phase that qualifies a variable of the conclusion.
    private boolean isAdjective(Condition premise) {
        return premise instanceof Atom atom
                && atom.truth()
                && Integer.bitCount(atom.slots()) == 1
                && (atom.slots() & lemma.conclusion().slots()) != 0
                && atom.left().is(Operation.FIELD)
                && (atom.predicate().is(Operation.IS_TRUE) || isPhase(atom));
    }

    private static boolean isPhase(Atom atom) {
        return atom.isEquation()
                && atom.right().is(Operation.CONSTANT)
                && atom.right().rawType().isEnum();
    }

    private String adjectivesOf(Variable variable) {
        return lemma.premises().stream()
                .filter(it -> isAdjective(it) && occursIn(it.slots(), variable))
                .map(it -> leaf(((Atom) it).right()))
                .collect(Collectors.joining());
    }

    private String nounOf(Variable variable) {
        var adjectives = adjectivesOf(variable);
        if (isBrief && !adjectives.isEmpty()) {
            return adjectives;
        }
        return adjectives
                + lemma.endpointOf(variable)
                        .or(() -> variable.collection().filter(_ -> variable.domain().isEmpty()))
                        .map(LemmaName::leaf)
                        .orElse(Implication.nounOf(variable));
    }

    private String words(Condition condition) {
        return switch (condition) {
            case Atom atom -> comparison(Implication.simplified(atom));
            case Not(Atom atom) -> words(atom.opposite());
            case Junction(var isConjunction, var operands) ->
                    String.join(isConjunction ? "And" : "Or", Values.map(operands, this::words));
            default -> witnessOf(condition);
        };
    }

    private String comparison(Atom atom) {
        var predicate = atom.predicate();
        var left = atom.left();
        if (predicate.is(Operation.IS_TRUE)) {
            return ownerOf(left, false) + (atom.truth() ? "" : "Not") + leaf(left);
        }
        IntFunction<String> operands =
                i -> {
                    var term = predicate.operand(i);
                    var other = i == 0 ? atom.right() : left;
                    boolean isAlike = !term.equals(other) && leaf(term).equals(leaf(other));
                    if (!startOf(term).equals(startOf(other))) {
                        return ownerOf(term, i > 0 && isAlike) + leaf(term);
                    }
                    var parent = isAlike && term.is(Operation.FIELD) ? leaf(term.operand(0)) : "";
                    var words = parent + leaf(term);
                    return (i == 0 || words.isEmpty() ? ownerOf(term, false) : "") + words;
                };
        return Operation.fill(
                predicate.operation().inName, atom.truth(), () -> detailOf(predicate), operands);
    }

    private static Optional<Expression> startOf(Expression term) {
        return term.subterms().filter(it -> it.is(Operation.VARIABLE)).findFirst();
    }

    /// Names the variable at which a path starts.
    private String ownerOf(Expression term, boolean isNeeded) {
        var start = startOf(term);
        if (start.isEmpty()) {
            return "";
        }
        var owner = (Variable) start.get().detail();
        boolean isSecond =
                lemma.variables().stream()
                        .anyMatch(
                                it -> it.slot() < owner.slot() && nounOf(it).equals(nounOf(owner)));
        if (isSecond) {
            return "Other";
        }
        boolean isNamed = isNeeded || leaf(term).isEmpty() || !(isBrief || owner.isGlobal());
        return isNamed && owner.isComponent() ? nounOf(owner) : adjectivesOf(owner);
    }

    /// Names the end of a path. That is empty for a host or a packet itself.
    private static String leaf(Expression term) {
        if (term.isEnvelopeField()) {
            return Set.of("source", "destination").contains(term.fieldName())
                    ? camelCase(Implication.pathOf(term))
                    : "";
        }
        return Operation.fill(
                term.operation().inName, true, () -> detailOf(term), i -> leaf(term.operand(i)));
    }

    private static String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> variable.isComponent() ? "" : Implication.nounOf(variable);
            case Class<?> type -> type.getSimpleName();
            case HelperMethod helper -> camelCase(helper.method().getName());
            case Datum datum when datum.object() instanceof Enum<?> it -> camelCase(it.name());
            case Datum datum when datum.object() instanceof String _ -> "Constant";
            case Datum datum -> camelCase(datum.toString().replace("-", "minus "));
            default -> camelCase(term.fieldName());
        };
    }

    private static String camelCase(String text) {
        return Stream.of(text.split("[^\\p{L}\\p{Nd}]+", -1))
                .map(it ->
                        it.equals(it.toUpperCase(Locale.ROOT)) ? it.toLowerCase(Locale.ROOT) : it)
                .map(LemmaName::capitalized)
                .collect(Collectors.joining());
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
