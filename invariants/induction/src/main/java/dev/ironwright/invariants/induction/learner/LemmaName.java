package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.SourceVersion;

/// Names a lemma. A name may weaken the conclusion, but never hides that there are premises: it
/// states them, or else ends in `DependingOn` and their topics.
final class LemmaName {
    private static final int MAX_LENGTH = 64;

    private final Implication lemma;

    /// The premises that the name does not express yet.
    private final List<Condition> premises;

    private final Map<Variable, String> nouns = new HashMap<>();
    private @Nullable Variable lastMentioned;

    LemmaName(Implication lemma) {
        this.lemma = lemma;
        premises = new ArrayList<>(lemma.otherPremises());
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    String reserve(Set<String> takenNames) {
        var choices =
                Values.map(
                        lemma.isUniqueness() ? List.of(uniqueness()) : choices(),
                        it -> SourceVersion.isName(it) ? it : "Lemma" + it);
        var name =
                choices.stream()
                        .filter(it -> !takenNames.contains(it))
                        .findFirst()
                        .orElse(choices.getFirst());
        var unique = name;
        for (int i = 2; !takenNames.add(unique); i++) {
            unique = name + "Case" + i;
        }
        return unique;
    }

    private String uniqueness() {
        var keys =
                Values.map(
                        lemma.premises(),
                        it -> camelCase(Implication.sharedField(it).orElseThrow()));
        var field = Implication.sharedField(lemma.conclusion()).orElseThrow();
        return "One"
                + Implication.nounOf(lemma.variables().getFirst())
                + camelCase(field)
                + (keys.isEmpty() ? "" : "Per" + String.join("And", keys));
    }

    /// Returns the possible names, best first.
    private List<String> choices() {
        if (lemma.conclusion().split(false).isEmpty()) {
            return List.of(
                    "No" + String.join("With", Values.map(lemma.variables(), this::mention)));
        }
        var claim = causes() + words(lemma.conclusion());
        var topics =
                premises.stream()
                        .flatMap(it -> it.find(Atom.class).stream())
                        .map(LemmaName::topicOf)
                        .distinct()
                        .limit(2)
                        .toList();
        var conditions = conditions();
        var full = claim + conditions;
        if (lemma.conclusion() instanceof Not(Quorum _) && !topics.isEmpty()) {
            return List.of("Conflicting" + claim, full);
        }
        var brief = claim + "DependingOn" + String.join("And", topics);
        if (full.length() > Math.max(MAX_LENGTH, brief.length())) {
            return List.of(brief, full);
        }
        var matched =
                lemma.conclusion().find(Atom.class).stream()
                        .map(LemmaName::topicOf)
                        .distinct()
                        .toList();
        return lemma.conclusion().isLocal() || matched.isEmpty()
                ? List.of(full)
                : List.of(full, claim + "By" + String.join("And", matched) + conditions);
    }

    /// Names the variables that matter only by existing, or by being in some phase.
    private String causes() {
        int slots = lemma.conclusion().slots();
        for (var premise : premises) {
            slots |= adjectiveOf(premise).isPresent() ? 0 : premise.slots();
        }
        for (var endpoint : lemma.endpoints().values()) {
            slots |= endpoint.left().slots();
        }
        for (var variable : lemma.variables()) {
            slots |= variable.collection().map(Expression::slots).orElse(0);
        }
        int mentioned = slots;
        var causes = Values.filter(lemma.variables(), it -> (mentioned >> it.slot() & 1) == 0);
        return causes.isEmpty()
                ? ""
                : String.join("And", Values.map(causes, this::mention)) + "Implies";
    }

    private String conditions() {
        var shared = new ArrayList<String>();
        var others = new ArrayList<String>();
        boolean namesPair =
                lemma.variables().size() == 2 && nouns.keySet().containsAll(lemma.variables());
        while (!premises.isEmpty()) {
            var premise = premises.removeFirst();
            Implication.sharedField(premise)
                    .filter(_ -> namesPair)
                    .ifPresentOrElse(
                            it -> shared.add(camelCase(it)), () -> others.add(words(premise)));
        }
        return (shared.isEmpty() ? "" : "ForSame" + String.join("And", shared))
                + (others.isEmpty() ? "" : "If" + String.join("And", others));
    }

    private static String topicOf(Atom atom) {
        return atom.predicate()
                .subterms()
                .map(it ->
                        it.detail() instanceof HelperMethod helper
                                ? helper.method().getName()
                                : Implication.pathOf(it))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .map(LemmaName::camelCase)
                .orElse("Element");
    }

    private String words(Condition condition) {
        var excluded = Implication.excludedConstants(condition);
        if (excluded.size() > 1) {
            return phaseOwner(excluded.getFirst().left())
                    + "IsNeither"
                    + String.join("Nor", Values.map(excluded, it -> term(it.right())));
        }
        return switch (condition) {
            case Atom atom -> comparison(Implication.simplified(atom));
            case Not(Atom atom) -> comparison(atom.opposite());
            case Junction(var isConjunction, var operands) ->
                    String.join(isConjunction ? "And" : "Or", Values.map(operands, this::words));
            case Exists exists -> existence(exists);
            case Quorum quorum -> quorum(quorum);
            case Not(Quorum quorum) ->
                    subjectOf(quorum) + "GetsNo" + lastWitnessOf(quorum) + "Quorum";
            case Not(var operand) -> "Not" + words(operand);
        };
    }

    private String comparison(Atom atom) {
        var predicate = atom.predicate();
        if (adjectiveOf(atom).isPresent()) {
            return phaseOwner(atom.left()) + (atom.truth() ? "Is" : "IsNot") + term(atom.right());
        }
        if (predicate.is(Operation.IS_TRUE) && !atom.truth() && isStateField(atom.left())) {
            var owner = (Variable) atom.left().operand(0).operand(0).detail();
            boolean isAboutAll =
                    atom.equals(lemma.conclusion())
                            && !owner.sort().isSingle()
                            && (Condition.all(lemma.premises()).slots() & atom.slots()) == 0;
            return (isAboutAll ? "No" + mention(owner) : ownerOf(atom.left()) + "Not")
                    + camelCase(atom.left().fieldName());
        }
        if (predicate.is(Operation.LESS)
                && atom.left().slots() == 0
                && atom.right().is(Operation.TIMES)) {
            return term(atom.right().operand(1)) + (atom.truth() ? "IsQuorum" : "IsNoQuorum");
        }
        return fill(predicate, atom.truth());
    }

    private String existence(Exists exists) {
        var subject = subjectOf(exists);
        var witness = exists.variable().sort().type().getSimpleName();
        var quorum =
                exists.find(Quorum.class).isEmpty()
                        ? ""
                        : "With" + lastWitnessOf(exists) + "Quorum";
        if (!subject.isEmpty()) {
            return subject + "Matches" + witness + quorum;
        }
        nouns.put(exists.variable(), witness);
        lastMentioned = exists.variable();
        return "Some" + witness + (exists.body() instanceof Atom atom ? words(atom) : quorum);
    }

    private String quorum(Quorum quorum) {
        var witness = lastWitnessOf(quorum);
        if (!(quorum.body().split(true).getFirst() instanceof Atom progress)) {
            var subject = subjectOf(quorum);
            return subject
                    + (subject.isEmpty() ? "" : "Has")
                    + witness
                    + (quorum.threshold().isPresent() ? "Quorum" : "FromAll");
        }
        nouns.put(quorum.member(), "Quorum");
        var suffix = witness.isEmpty() ? "" : "WithoutLower" + witness;
        var number = progress.truth() ? progress.left() : progress.right();
        if (progress.predicate().is(Operation.LESS)
                && number.slots() != 0
                && number.slots() >> Variable.MEMBER == 0) {
            return (progress.truth() ? "QuorumHasPassed" : "QuorumHasReached")
                    + term(number)
                    + suffix;
        }
        return words(progress) + suffix;
    }

    private static String lastWitnessOf(Condition evidence) {
        var witnesses = evidence.find(Exists.class);
        return witnesses.isEmpty()
                ? ""
                : witnesses.getLast().variable().sort().type().getSimpleName();
    }

    /// Names the part of the state that has some evidence, such as `AcceptorVote`.
    private String subjectOf(Condition evidence) {
        for (var atom : evidence.find(Atom.class)) {
            for (var guard : atom.predicate().guards()) {
                if (guard.predicate().is(Operation.IS_PRESENT) && premises.remove(guard)) {
                    return term(guard.left());
                }
            }
        }
        return lemma.variables().reversed().stream()
                .filter(it -> (evidence.slots() >> it.slot() & 1) != 0)
                .findFirst()
                .map(this::mention)
                .orElse("");
    }

    /// Names a variable. Its first mention includes its phase, as in `LeaderNode`.
    private String mention(Variable variable) {
        var words = nouns.get(variable);
        if (words == null) {
            var endpoint = lemma.endpoints().get(variable);
            var noun =
                    endpoint == null
                            ? Implication.nounOf(variable)
                            : camelCase(Implication.pathOf(endpoint.left()));
            var owner =
                    endpoint == null
                            ? variable.collection().map(this::term).orElse("")
                            : ownerOf(endpoint.left());
            var ordinal =
                    !nouns.containsValue(noun)
                            ? ""
                            : nouns.containsValue("Other" + noun) ? "Third" : "Other";
            nouns.put(variable, ordinal + noun);
            var phases =
                    Values.filter(
                            premises,
                            it ->
                                    it.slots() == 1 << variable.slot()
                                            && adjectiveOf(it).isPresent());
            premises.removeAll(phases);
            words =
                    ordinal
                            + owner
                            + String.join(
                                    "", Values.map(phases, it -> adjectiveOf(it).orElseThrow()))
                            + noun;
        }
        lastMentioned = variable;
        return words;
    }

    private static boolean isStateField(Expression term) {
        return term.is(Operation.FIELD) && term.operand(0).isEnvelopeField();
    }

    /// Returns true for the only field of its enum type, whose name a constant makes redundant.
    private static boolean isPhase(Expression term) {
        return term.rawType().isEnum()
                && isStateField(term)
                && Values.filter(
                                        Records.components(term.operand(0).rawType()),
                                        it -> it.getType() == term.rawType())
                                .size()
                        == 1;
    }

    private String phaseOwner(Expression term) {
        return isPhase(term) ? ownerOf(term) : term(term);
    }

    private static Optional<String> adjectiveOf(Condition condition) {
        return condition instanceof Atom atom
                        && atom.predicate().is(Operation.EQUALS)
                        && isPhase(atom.left())
                        && atom.right().detail() instanceof Datum constant
                ? Optional.of((atom.truth() ? "" : "Non") + nameOf(constant))
                : Optional.empty();
    }

    /// Names the owner of a field, unless it has just been named.
    private String ownerOf(Expression field) {
        var owner = isStateField(field) ? field.operand(0).operand(0) : field.operand(0);
        return owner.detail().equals(lastMentioned) ? "" : term(owner);
    }

    private String term(Expression term) {
        if (term.isEnvelopeField()) {
            return term.fieldName().equals("id") || !term.isHost()
                    ? term(term.operand(0))
                    : ownerOf(term) + camelCase(Implication.pathOf(term));
        }
        if (term.is(Operation.LOOKUP) && Vocabulary.rangesOver(term.operand(1), term.operand(0))) {
            var key = (Variable) term.operand(1).detail();
            boolean isOther =
                    nouns.keySet().stream()
                            .anyMatch(it ->
                                    !it.equals(key) && it.collection().equals(key.collection()));
            nouns.putIfAbsent(key, (isOther ? "Other" : "") + Implication.nounOf(key));
            return (Implication.nounOf(key).equals(nouns.get(key)) ? "" : "Other")
                    + term(term.operand(0))
                    + "Entry";
        }
        return term.is(Operation.FIELD)
                ? ownerOf(term) + camelCase(term.fieldName())
                : fill(term, true);
    }

    private String fill(Expression term, boolean truth) {
        return Operation.fill(
                term.operation().inName, truth, () -> detailOf(term), i -> term(term.operand(i)));
    }

    private String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> mention(variable);
            case Class<?> type -> type.getSimpleName();
            case Datum constant -> nameOf(constant);
            case HelperMethod helper -> {
                var operands =
                        Values.map(
                                Values.filter(term.operands(), it -> it.slots() != 0), this::term);
                var name = camelCase(helper.method().getName());
                yield term.rawType() == boolean.class && !operands.isEmpty()
                        ? operands.getFirst() + name + String.join("", Values.tail(operands))
                        : name + String.join("", operands);
            }
            default -> camelCase(term.detail().toString());
        };
    }

    private static String nameOf(Datum constant) {
        var name =
                camelCase(
                        constant.object() instanceof Enum<?> it ? it.name() : constant.toString());
        return constant.number() < 0
                ? "Minus" + name
                : name.isEmpty() || name.length() > MAX_LENGTH / 2 ? "Constant" : name;
    }

    private static String camelCase(String text) {
        var name = new StringBuilder();
        for (var word : text.split("[^\\p{L}\\p{Nd}]+", -1)) {
            name.append(
                    capitalized(
                            word.equals(word.toUpperCase(Locale.ROOT))
                                    ? word.toLowerCase(Locale.ROOT)
                                    : word));
        }
        return name.toString();
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
