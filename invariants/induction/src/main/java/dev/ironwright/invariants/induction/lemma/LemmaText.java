package dev.ironwright.invariants.induction.lemma;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Prints a lemma as a Java record with a descriptive name and a comment.
public final class LemmaText {
    private static final int LONG_NAME = 60;
    private static final int LINE = 92;
    private static final Map<String, String> OPERATORS =
            Map.of("==", "Is", "!=", "IsNot", "<", "Below", ">=", "AtLeast", "+", "Plus");
    private static final Set<String> FILLERS = Set.of("a", "the", "of", "size", "message");

    private final Signature signature;

    /// The literals as premises, followed by the one whose negation is the conclusion.
    private final List<Lemma.Literal> literals;

    public LemmaText(Lemma lemma) {
        signature = lemma.signature();
        literals =
                lemma.literals().stream().sorted(Comparator.comparingInt(LemmaText::rank)).toList();
    }

    /// Comparisons of hosts come first, since they only select the components.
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
        var packets = components(Sort.Kind.PACKET);
        if (literals.isEmpty()) {
            return packets.size() == 1
                    ? "No %s is in the network.".formatted(packets.getFirst())
                    : "%s are never in the network together."
                            .formatted(capitalized(String.join(" and ", packets)));
        }
        var premises = new ArrayList<String>();
        var all = literals.stream().map(it -> words(it, true)).collect(Collectors.joining(" "));
        packets.stream()
                .filter(name -> !List.of(all.split("\\W+")).contains(name))
                .forEach(name -> premises.add(name + " is in the network"));
        literals.subList(0, literals.size() - 1).forEach(it -> premises.add(words(it, true)));
        var conclusion = words(literals.getLast(), false);
        return premises.isEmpty()
                ? "Always " + conclusion + "."
                : "If " + String.join(" and ", premises) + ", then " + conclusion + ".";
    }

    private static String words(Lemma.Literal literal, boolean satisfied) {
        boolean value = literal.value() == satisfied;
        var text = literal.atom().text(value).words();
        if (literal.atom().test().guards().isEmpty() || value) {
            return text;
        }
        return text + " (where defined)";
    }

    private List<String> components(Sort.Kind kind) {
        return IntStream.range(0, signature.sorts().size())
                .filter(i -> signature.sorts().get(i).kind() == kind)
                .mapToObj(signature.names()::get)
                .toList();
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String name(Set<String> taken) {
        var packets = components(Sort.Kind.PACKET).stream().map(LemmaText::capitalized).toList();
        String name;
        if (literals.isEmpty()) {
            name =
                    packets.size() == 1
                            ? "No" + packets.getFirst()
                            : String.join("Excludes", packets);
        } else {
            var conclusion = phrase(literals.getLast(), false);
            var mentioned = List.of(words(literals.getLast(), false).split("\\W+"));
            var premise =
                    literals.subList(0, literals.size() - 1).stream()
                            .filter(it -> rank(it) > 0)
                            .map(it -> phrase(it, true))
                            .findFirst()
                            .or(() ->
                                    components(Sort.Kind.PACKET).stream()
                                            .filter(it -> !mentioned.contains(it))
                                            .map(LemmaText::capitalized)
                                            .findFirst());
            var full = premise.map(it -> it + "Implies").orElse("") + conclusion;
            name = full.length() <= LONG_NAME ? full : conclusion;
        }
        var start = SourceVersion.isName(name) ? name : "Lemma" + name;
        var free = start;
        for (int n = 2; !taken.add(free); n++) {
            free = start + n;
        }
        return free;
    }

    private String phrase(Lemma.Literal literal, boolean satisfied) {
        var hosts = components(Sort.Kind.HOST);
        var variables = components(Sort.Kind.VARIABLES);
        var words = literal.atom().text(literal.value() == satisfied).words();
        var name = new StringBuilder();
        for (var word :
                Splitter.onPattern("[^\\p{L}\\p{N}_=!<>+]+").omitEmptyStrings().split(words)) {
            if (hosts.contains(word)
                    || variables.contains(word)
                    || word.matches("(other|third)[A-Z].*")) {
                name.append(
                        word.startsWith("other")
                                ? "Other"
                                : word.startsWith("third") ? "Third" : "");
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
            components.add(signature.sorts().get(i).declaration(java, signature.names().get(i)));
        }
        if (literals.stream().anyMatch(it -> it.atom().test().readsBounds())) {
            var bounds = Objects.requireNonNull(signature.binding().get(Binding.BOUNDS));
            components.add(java.type(bounds.getClass()) + " bounds");
        }
        var list = String.join(", ", components);
        var header = "record %s(%s)".formatted(name, list);
        if (header.length() > LINE) {
            header =
                    "record %s(\n        %s)"
                            .formatted(
                                    name,
                                    list.length() + 9 > LINE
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
                        header.length() + implemented.length() < LINE ? " " : "\n        ",
                        implemented,
                        body());
    }

    /// The lemma holds if one literal fails. Earlier disjuncts guard later ones.
    private String body() {
        var disjuncts = new ArrayList<String>();
        for (var literal : literals) {
            var open =
                    literal.atom().test().guards().stream()
                            .filter(guard -> !disjuncts.contains(guard.fails()))
                            .toList();
            var comparison = literal.atom().text(!literal.value()).java();
            if (literal.value()) {
                open.forEach(guard -> disjuncts.add(guard.fails()));
                disjuncts.add(comparison);
            } else {
                var conjuncts =
                        Stream.concat(open.stream().map(Term.Guard::holds), Stream.of(comparison));
                var text = conjuncts.collect(Collectors.joining("\n                        && "));
                disjuncts.add(open.isEmpty() || literals.size() == 1 ? text : "(" + text + ")");
            }
        }
        return disjuncts.isEmpty()
                ? "false"
                : disjuncts.stream()
                        .distinct()
                        .collect(Collectors.joining("\n                || "));
    }
}
