package dev.ironwright.invariants.induction.lemma;

import com.google.common.base.CaseFormat;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Prints a lemma as a Java record with a descriptive name and a comment.
public final class LemmaText {
    private static final int MAX_NAME_LENGTH = 60;
    private static final int MAX_LINE_LENGTH = 92;
    private static final Pattern TOKEN = Pattern.compile("(\\.?)([\\p{L}\\p{N}_=!<>+]+)");

    /// A comparison that only says which hosts and packets are meant. Names omit it.
    private static final String SELECTION =
            "\\w+\\.(id|source|destination) [=!]= \\w+\\.(id|source|destination)";

    private static final String UNDEFINED = " (or undefined)";
    private static final Map<String, String> OPERATORS =
            Map.of(
                    "==", "Is", "!=", "IsNot", "<", "Below", ">=", "AtLeast", "+", "Plus", ">",
                    "Above", "<=", "AtMost");
    private static final Set<String> FILLERS = Set.of("a", "the", "of", "size", "message");

    private final Signature signature;
    private final Optional<Class<?>> singleCopy;

    /// The literals as premises, followed by the one whose negation is the conclusion.
    private final List<Lemma.Literal> literals;

    public LemmaText(Lemma lemma) {
        signature = lemma.signature();
        singleCopy = lemma.singleCopyOf();
        literals =
                lemma.literals().stream().sorted(Comparator.comparingInt(LemmaText::rank)).toList();
    }

    /// Returns the sort key of a literal. Comparisons of hosts come first, since they only
    /// select the components.
    private static int rank(Lemma.Literal literal) {
        if (literal.atom().test().arguments().stream().allMatch(it -> it.is(HostId.class))) {
            return 0;
        }
        return 2 * Math.min(2, Integer.bitCount(literal.components()))
                + (literal.value() == literal.atom().expected() && !isOrder(literal) ? 0 : 1);
    }

    private static boolean isOrder(Lemma.Literal literal) {
        return literal.atom().test().text().words().contains("<");
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    /// Returns the lemma as an English sentence.
    public String comment() {
        if (singleCopy.isPresent()) {
            return "No %s packet is in the network twice."
                    .formatted(singleCopy.get().getSimpleName());
        }
        var packets = components(Sort.Kind.PACKET);
        if (literals.isEmpty()) {
            return packets.size() == 1
                    ? "No %s is in the network.".formatted(packets.getFirst())
                    : "%s are never in the network together."
                            .formatted(capitalized(String.join(" and ", packets)));
        }
        var premises = new ArrayList<String>();
        var literalText =
                literals.stream().map(it -> words(it, true)).collect(Collectors.joining(" "));
        packets.stream()
                .filter(name -> !List.of(literalText.split("\\W+")).contains(name))
                .forEach(name -> premises.add(name + " is in the network"));
        literals.subList(0, literals.size() - 1).forEach(it -> premises.add(words(it, true)));
        var conclusion = words(literals.getLast(), false);
        var sentence =
                premises.isEmpty()
                        ? conclusion
                        : "if " + String.join(" and ", premises) + ", then " + conclusion;
        var ranges = new ArrayList<String>();
        signature
                .elementNames()
                .forEach((i, name) -> ranges.add(name + " in " + collection(i).words()));
        if (!ranges.isEmpty()) {
            return "For every " + String.join(" and ", ranges) + ": " + sentence + ".";
        }
        return (premises.isEmpty() ? "Always " + sentence : capitalized(sentence)) + ".";
    }

    private Term.Text collection(int component) {
        return signature.sorts().get(component).collection(signature.names().get(component));
    }

    private static String words(Lemma.Literal literal, boolean satisfied) {
        boolean value = literal.value() == satisfied;
        var text = literal.atom().text(value).words();
        if (literal.atom().test().guards().isEmpty() || value) {
            return text;
        }
        return text + UNDEFINED;
    }

    private List<String> components(Sort.Kind kind) {
        return IntStream.range(0, signature.sorts().size())
                .filter(i -> signature.sorts().get(i).kind() == kind)
                .mapToObj(signature.names()::get)
                .toList();
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String name(Set<String> usedNames) {
        if (singleCopy.isPresent()) {
            return "(one copy of " + singleCopy.get().getSimpleName() + ")";
        }
        var packets = components(Sort.Kind.PACKET).stream().map(LemmaText::capitalized).toList();
        String name;
        if (literals.isEmpty()) {
            name =
                    packets.size() == 1
                            ? "No" + packets.getFirst()
                            : String.join("Excludes", packets);
        } else {
            var conclusion = words(literals.getLast(), false);
            var mentioned = List.of(conclusion.split("\\W+"));
            var premise =
                    literals.subList(0, literals.size() - 1).stream()
                            .map(it -> words(it, true))
                            .filter(it -> !it.matches(SELECTION))
                            .findFirst()
                            .or(() ->
                                    components(Sort.Kind.PACKET).stream()
                                            .filter(it -> !mentioned.contains(it))
                                            .findFirst());
            var fullName = phrase(premise.map(it -> it + " implies ").orElse("") + conclusion);
            name = fullName.length() <= MAX_NAME_LENGTH ? fullName : phrase(conclusion);
        }
        var start = SourceVersion.isName(name) ? name : "Lemma" + name;
        var uniqueName = start;
        for (int n = 2; !usedNames.add(uniqueName); n++) {
            uniqueName = start + n;
        }
        return uniqueName;
    }

    /// Converts a sentence to a CamelCase name that mentions each host and each record of
    /// variables only once.
    private String phrase(String sentence) {
        var owners = new HashSet<>(components(Sort.Kind.HOST));
        owners.addAll(components(Sort.Kind.VARIABLES));
        var mentioned = new HashSet<String>();
        var words = sentence.replace(UNDEFINED, "").replace(".message", "");
        var name = new StringBuilder();
        for (var token : TOKEN.matcher(words).results().toList()) {
            var word = token.group(2);
            boolean variable = token.group(1).isEmpty();
            if (word.matches("(other|third)[A-Z].*") && words.contains(word + ".")) {
                name.append(capitalized(word.substring(0, "other".length())));
            } else if (variable && owners.contains(word)) {
                name.append(mentioned.add(word) ? capitalized(word) : "");
            } else if (!FILLERS.contains(word)
                    || word.equals("size") && !words.contains("majority")) {
                boolean constant = word.equals(word.toUpperCase(Locale.ROOT));
                name.append(
                        OPERATORS.getOrDefault(
                                word,
                                constant
                                        ? CaseFormat.UPPER_UNDERSCORE.to(
                                                CaseFormat.UPPER_CAMEL, word)
                                        : capitalized(word)));
            }
        }
        return name.toString().replace("Bounds", "").replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /// Returns the record, for a member of the protocol's class without its indentation.
    public String record(String name, JavaText java) {
        var components = new ArrayList<String>();
        for (int i = 0; i < signature.sorts().size(); i++) {
            var variable = signature.names().get(i);
            if (signature.names().indexOf(variable) == i) {
                components.add(signature.sorts().get(i).declaration(java, variable));
            }
        }
        if (literals.stream().anyMatch(it -> it.atom().test().readsBounds())) {
            var bounds = Objects.requireNonNull(signature.binding().get(Binding.BOUNDS));
            components.add(java.type(bounds.getClass()) + " bounds");
        }
        var list = String.join(", ", components);
        var header = "record %s(%s)".formatted(name, list);
        if (header.length() > MAX_LINE_LENGTH) {
            header =
                    "record %s(\n        %s)"
                            .formatted(
                                    name,
                                    list.length() + 9 > MAX_LINE_LENGTH
                                            ? String.join(",\n        ", components)
                                            : list);
        }
        var implemented = "implements " + java.api(Invariant.class) + " {";
        return """
        /// %s
        %s%s%s
            @Override
            public boolean holds() {
                return %s;
            }
        }\
        """
                .formatted(
                        comment(),
                        header,
                        header.length() + implemented.length() < MAX_LINE_LENGTH
                                ? " "
                                : "\n        ",
                        implemented,
                        quantified(body()));
    }

    /// Wraps a Java condition in an `allMatch` call for each element variable. A tab in the
    /// condition stands for the indentation of a continuation line.
    private String quantified(String condition) {
        var loops = new StringBuilder();
        signature
                .elementNames()
                .forEach((i, name) ->
                        loops.append(
                                "%s.stream().allMatch(%s ->\n%s"
                                        .formatted(collection(i).java(), name, " ".repeat(16))));
        return loops
                + condition.replace("\t", " ".repeat(24))
                + ")".repeat(signature.elementNames().size());
    }

    /// Returns the Java expression of the lemma: the disjunction of its negated literals, in
    /// which earlier disjuncts guard later ones.
    private String body() {
        var disjuncts = new ArrayList<String>();
        for (var literal : literals) {
            var uncheckedGuards =
                    literal.atom().test().guards().stream()
                            .filter(guard -> !disjuncts.contains(guard.fails()))
                            .toList();
            var comparison = literal.atom().text(!literal.value()).java();
            if (literal.value()) {
                uncheckedGuards.forEach(guard -> disjuncts.add(guard.fails()));
                disjuncts.add(comparison);
            } else {
                var conjuncts =
                        Stream.concat(
                                uncheckedGuards.stream().map(Term.Guard::holds),
                                Stream.of(comparison));
                var text = conjuncts.collect(Collectors.joining("\n                        && "));
                disjuncts.add(
                        uncheckedGuards.isEmpty() || literals.size() == 1
                                ? text
                                : "(" + text + ")");
            }
        }
        return disjuncts.isEmpty()
                ? "false"
                : disjuncts.stream()
                        .distinct()
                        .collect(Collectors.joining("\n                || "));
    }
}
