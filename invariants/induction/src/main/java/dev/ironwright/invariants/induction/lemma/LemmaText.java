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
    private static final String HOST_ID_COMPARISON =
            "\\w+\\.(id|source|destination) [=!]= \\w+\\.(id|source|destination)";

    private static final String UNDEFINED_SUFFIX = " (or undefined)";
    private static final Map<String, String> OPERATORS =
            Map.of(
                    "==", "Is", "!=", "IsNot", "<", "Below", ">=", "AtLeast", "+", "Plus", ">",
                    "Above", "<=", "AtMost");
    private static final Set<String> FILLER_WORDS = Set.of("a", "the", "of", "size", "message");

    private final Signature signature;
    private final Optional<Class<?>> singleCopyMessage;

    /// The literals as premises, followed by the one whose negation is the conclusion.
    private final List<Lemma.Literal> literals;

    public LemmaText(Lemma lemma) {
        signature = lemma.signature();
        singleCopyMessage = lemma.singleCopyOf();
        literals =
                lemma.literals().stream()
                        .sorted(Comparator.comparingInt(LemmaText::printOrder))
                        .toList();
    }

    /// Returns the sort key that orders the literals in a printed lemma. Comparisons of host
    /// ids come first, because they only say which hosts and packets the lemma is about.
    private static int printOrder(Lemma.Literal literal) {
        if (literal.atom().test().arguments().stream().allMatch(it -> it.is(HostId.class))) {
            return 0;
        }
        return 2 * Math.min(2, Integer.bitCount(literal.components()))
                + (literal.value() == literal.atom().expected() && !isOrderComparison(literal)
                        ? 0
                        : 1);
    }

    private static boolean isOrderComparison(Lemma.Literal literal) {
        return literal.atom().test().text().words().contains("<");
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    /// Returns the lemma as an English sentence.
    public String comment() {
        if (singleCopyMessage.isPresent()) {
            return "No %s packet is in the network twice."
                    .formatted(singleCopyMessage.get().getSimpleName());
        }
        var packets = variableNames(Sort.Kind.PACKET);
        if (literals.isEmpty()) {
            return packets.size() == 1
                    ? "No %s is in the network.".formatted(packets.getFirst())
                    : "%s are never in the network together."
                            .formatted(capitalized(String.join(" and ", packets)));
        }
        var premises = new ArrayList<String>();
        var literalText =
                literals.stream()
                        .map(it -> describeLiteral(it, true))
                        .collect(Collectors.joining(" "));
        packets.stream()
                .filter(name -> !List.of(literalText.split("\\W+")).contains(name))
                .forEach(name -> premises.add(name + " is in the network"));
        literals.subList(0, literals.size() - 1)
                .forEach(it -> premises.add(describeLiteral(it, true)));
        var conclusion = describeLiteral(literals.getLast(), false);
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

    private static String describeLiteral(Lemma.Literal literal, boolean satisfied) {
        boolean value = literal.value() == satisfied;
        var text = literal.atom().text(value).words();
        if (literal.atom().test().guards().isEmpty() || value) {
            return text;
        }
        return text + UNDEFINED_SUFFIX;
    }

    private List<String> variableNames(Sort.Kind kind) {
        return IntStream.range(0, signature.sorts().size())
                .filter(i -> signature.sorts().get(i).kind() == kind)
                .mapToObj(signature.names()::get)
                .toList();
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String name(Set<String> usedNames) {
        if (singleCopyMessage.isPresent()) {
            return "(one copy of " + singleCopyMessage.get().getSimpleName() + ")";
        }
        var packets = variableNames(Sort.Kind.PACKET).stream().map(LemmaText::capitalized).toList();
        String name;
        if (literals.isEmpty()) {
            name =
                    packets.size() == 1
                            ? "No" + packets.getFirst()
                            : String.join("Excludes", packets);
        } else {
            var conclusion = describeLiteral(literals.getLast(), false);
            var mentionedNames = List.of(conclusion.split("\\W+"));
            var premise =
                    literals.subList(0, literals.size() - 1).stream()
                            .map(it -> describeLiteral(it, true))
                            .filter(it -> !it.matches(HOST_ID_COMPARISON))
                            .findFirst()
                            .or(() ->
                                    variableNames(Sort.Kind.PACKET).stream()
                                            .filter(it -> !mentionedNames.contains(it))
                                            .findFirst());
            var fullName =
                    toCamelCaseName(premise.map(it -> it + " implies ").orElse("") + conclusion);
            name = fullName.length() <= MAX_NAME_LENGTH ? fullName : toCamelCaseName(conclusion);
        }
        var baseName = SourceVersion.isName(name) ? name : "Lemma" + name;
        var uniqueName = baseName;
        for (int n = 2; !usedNames.add(uniqueName); n++) {
            uniqueName = baseName + n;
        }
        return uniqueName;
    }

    /// Converts the English text of a lemma to a CamelCase class name. Variables that stand
    /// for a host, or for the shared or ghost state, appear only once in the name.
    private String toCamelCaseName(String sentence) {
        var stateVariableNames = new HashSet<>(variableNames(Sort.Kind.HOST));
        stateVariableNames.addAll(variableNames(Sort.Kind.VARIABLES));
        var mentionedNames = new HashSet<String>();
        var plainText = sentence.replace(UNDEFINED_SUFFIX, "").replace(".message", "");
        var name = new StringBuilder();
        for (var token : TOKEN.matcher(plainText).results().toList()) {
            var word = token.group(2);
            boolean variable = token.group(1).isEmpty();
            if (word.matches("(other|third)[A-Z].*") && plainText.contains(word + ".")) {
                name.append(capitalized(word.substring(0, "other".length())));
            } else if (variable && stateVariableNames.contains(word)) {
                name.append(mentionedNames.add(word) ? capitalized(word) : "");
            } else if (!FILLER_WORDS.contains(word)
                    || word.equals("size") && !plainText.contains("majority")) {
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
        var parameterList = String.join(", ", components);
        var header = "record %s(%s)".formatted(name, parameterList);
        if (header.length() > MAX_LINE_LENGTH) {
            header =
                    "record %s(\n        %s)"
                            .formatted(
                                    name,
                                    parameterList.length() + 9 > MAX_LINE_LENGTH
                                            ? String.join(",\n        ", components)
                                            : parameterList);
        }
        var implementsClause = "implements " + java.api(Invariant.class) + " {";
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
                        header.length() + implementsClause.length() < MAX_LINE_LENGTH
                                ? " "
                                : "\n        ",
                        implementsClause,
                        withQuantifiers(javaExpression()));
    }

    /// Wraps the source code of a condition in one `allMatch` call for each collection that
    /// the lemma quantifies over. Tabs in the condition are expanded to continuation indents.
    private String withQuantifiers(String condition) {
        var quantifierPrefix = new StringBuilder();
        signature
                .elementNames()
                .forEach((i, name) ->
                        quantifierPrefix.append(
                                "%s.stream().allMatch(%s ->\n%s"
                                        .formatted(collection(i).java(), name, " ".repeat(16))));
        return quantifierPrefix
                + condition.replace("\t", " ".repeat(24))
                + ")".repeat(signature.elementNames().size());
    }

    /// Returns the lemma as a Java expression: a disjunction of its negated literals. Checks
    /// such as `isPresent()` are placed before the comparisons that need them.
    private String javaExpression() {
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
