package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.SourceVersion;

/// Names a lemma after its conclusion, and after as many premises as a short name can hold.
record LemmaName(Implication lemma) {
    private static final int MAX_LENGTH = 60;
    private static final Set<String> FILLER =
            Set.of("a", "an", "the", "s", "it", "its", "bounds", "true", "entry");

    /// Chooses a name that is not taken, and adds it to the taken ones.
    String reserve(Set<String> takenNames) {
        var name =
                lemma.isUniqueness()
                        ? uniqueness()
                        : lemma.conclusion().isLocal() ? comparison() : evidence();
        name = SourceVersion.isName(name) ? name : "Lemma" + name;
        var conjunction = "If";
        for (var premise : lemma.isUniqueness() ? List.<Condition>of() : lemma.otherPremises()) {
            var shared = Implication.sharedField(premise).map(it -> "ForSame" + camelCase(it));
            var longer = name + shared.orElse(conjunction + wordsOf(premise));
            boolean isStated = adjectiveOf(premise).filter(name::contains).isPresent();
            if (!isStated
                    && (takenNames.contains(name)
                            || longer.length() <= MAX_LENGTH && lemma.conclusion().isLocal())) {
                name = longer;
                conjunction = "And";
            }
        }
        var unique = name;
        for (int i = 2; !takenNames.add(unique); i++) {
            unique = name + i;
        }
        return unique;
    }

    private String uniqueness() {
        var keys =
                Values.map(
                        lemma.premises(),
                        it -> camelCase(Implication.sharedField(it).orElseThrow()));
        var field =
                Implication.sharedField(lemma.conclusion())
                        .filter(it -> !Set.of("id", "content").contains(it));
        return "One"
                + Implication.nounOf(lemma.variables().getFirst())
                + camelCase(field.orElse(""))
                + (keys.isEmpty() ? "" : "Per" + String.join("And", keys));
    }

    private String comparison() {
        var conclusion = lemma.conclusion();
        if (conclusion.split(false).isEmpty()) {
            return "No" + String.join("With", Values.map(lemma.variables(), this::subject));
        }
        int slots =
                conclusion.slots() | Condition.all(List.copyOf(lemma.endpoints().values())).slots();
        var causes =
                Values.filter(
                        lemma.variables(), it -> it.isComponent() && (slots >> it.slot() & 1) == 0);
        return (causes.isEmpty()
                        ? ""
                        : String.join("And", Values.map(causes, this::subject)) + "Implies")
                + wordsOf(conclusion);
    }

    private String evidence() {
        var conclusion = lemma.conclusion();
        var owner =
                lemma.variables()
                        .get(Integer.numberOfTrailingZeros(conclusion.slots() & 3) % Integer.SIZE);
        var held = lemma.variables().getLast().collection().map(Implication::pathOf).orElse("");
        var subject = subject(owner) + camelCase(held);
        var witnesses =
                Values.map(
                        conclusion.find(Exists.class),
                        it -> it.variable().sort().type().getSimpleName());
        return switch (conclusion) {
            case Quorum quorum when quorum.body().split(true).getFirst() instanceof Atom progress ->
                    "Quorum"
                            + progressOf(progress, subject)
                            + (witnesses.isEmpty() ? "" : "WithoutLower" + witnesses.getFirst());
            case Quorum quorum ->
                    subject
                            + "Has"
                            + witnesses.getFirst()
                            + (quorum.threshold().isPresent() ? "Quorum" : "FromAll");
            case Not _ -> "Conflicting" + subject + "GetsNo" + witnesses.getFirst() + "Quorum";
            default ->
                    subject
                            + "Matches"
                            + witnesses.getFirst()
                            + (conclusion.find(Quorum.class).isEmpty()
                                    ? ""
                                    : "With" + witnesses.getLast() + "Quorum");
        };
    }

    private String progressOf(Atom atom, String subject) {
        if (!atom.predicate().is(Operation.LESS)) {
            return "Backs" + subject;
        }
        var number = atom.truth() ? atom.left() : atom.right();
        return (atom.truth() ? "HasPassed" : "HasReached")
                + subject
                + camelCase(Implication.pathOf(number));
    }

    /// Returns a noun with the premises that are only about it, such as `LeaderNode`.
    private String subject(Variable variable) {
        var words = new StringBuilder(Implication.nounOf(variable));
        for (var premise :
                Values.filter(lemma.premises(), it -> it.slots() == 1 << variable.slot())) {
            boolean isPart =
                    premise instanceof Atom atom
                            && (atom.left().isCollection()
                                    || atom.predicate().is(Operation.IS_PRESENT));
            adjectiveOf(premise).ifPresent(it -> words.insert(isPart ? words.length() : 0, it));
        }
        return words.toString();
    }

    private static Optional<String> adjectiveOf(Condition condition) {
        if (!(condition instanceof Atom atom)) {
            return Optional.empty();
        }
        var field = camelCase(Implication.pathOf(atom.left()));
        var word =
                switch (atom.predicate().operation()) {
                    case IS_TRUE -> field;
                    case IS_PRESENT -> atom.truth() ? field : "";
                    case IS_EMPTY -> atom.truth() ? "" : field;
                    case EQUALS ->
                            atom.right().detail() instanceof Datum datum
                                            && datum.object() instanceof Enum<?> constant
                                    ? camelCase(constant.name())
                                    : "";
                    default -> "";
                };
        return word.isEmpty()
                ? Optional.empty()
                : Optional.of(atom.truth() || atom.left().isCollection() ? word : "Non" + word);
    }

    private String wordsOf(Condition condition) {
        var clause =
                new LemmaComment(lemma)
                        .clause(condition)
                        .replace(" (where defined)", "")
                        .replace("second ", "other ")
                        .replaceAll("'s \\w+ is ((not )?\\p{Lu}{2})", " is $1")
                        .replaceAll(" and .*? is not ", " or ")
                        .replaceAll("'s (\\w+) is false", " not $1")
                        .replace(" is true", "")
                        .replaceAll(" is (at least|below|in|not in) ", " $1 ")
                        .replaceAll(" entry at \\w+ \\w+('s \\w+)?", "")
                        .replaceAll(
                                "(?<= )the \\w+'s (?=\\w)",
                                Integer.bitCount(condition.slots()) == 1
                                                || !lemma.endpoints().isEmpty()
                                        ? ""
                                        : "$0");
        return camelCase(clause);
    }

    private static String camelCase(String text) {
        var name = new StringBuilder();
        for (var word : text.split("[^\\p{L}\\p{N}]+", -1)) {
            if (!FILLER.contains(word)) {
                name.append(
                        capitalized(
                                word.equals(word.toUpperCase(Locale.ROOT))
                                        ? word.toLowerCase(Locale.ROOT)
                                        : word));
            }
        }
        return name.toString();
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
