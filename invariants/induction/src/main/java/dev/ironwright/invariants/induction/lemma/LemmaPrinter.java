package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.protocols.Invariant;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Prints a lemma as a Java record with a descriptive name and a comment.
public final class LemmaPrinter {
    private static final int MAX_LINE_LENGTH = 92;
    private static final Pattern COMMENT_LINE = Pattern.compile(".{1,86}( |$)|\\S+");
    static final String UNDEFINED_SUFFIX = " (or undefined)";

    private final Lemma lemma;
    private final List<ExistentialPrinter> conclusions;
    private final LemmaSignature signature;
    private final Optional<Class<?>> singleCopyMessage;

    /// The literals as premises, followed by the one whose negation is the conclusion.
    private final List<Lemma.Literal> literals;

    public LemmaPrinter(Lemma lemma) {
        this.lemma = lemma;
        conclusions = lemma.conclusions().stream().map(ExistentialPrinter::new).toList();
        signature = lemma.signature();
        singleCopyMessage = lemma.singleCopyMessageType();
        literals =
                lemma.literals().stream()
                        .sorted(Comparator.comparingInt(LemmaPrinter::printOrder))
                        .toList();
    }

    /// Returns the sort key of a literal in a printed lemma. Comparisons of host ids sort
    /// first, because they select the hosts and packets to which the rest of the lemma
    /// applies.
    private static int printOrder(Lemma.Literal literal) {
        if (literal.atom().comparesHosts()) {
            return 0;
        }
        return 2 * Math.min(2, Integer.bitCount(literal.variableMask()))
                + (literal.truthValue() == literal.atom().expectedValue()
                                && !isOrderComparison(literal)
                        ? 0
                        : 1);
    }

    private static boolean isOrderComparison(Lemma.Literal literal) {
        return literal.atom().testTerm().text().commentText().contains("<");
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    /// Returns the lemma as an English sentence.
    public String englishSentence() {
        if (singleCopyMessage.isPresent()) {
            return "No %s packet is in the network twice."
                    .formatted(singleCopyMessage.get().getSimpleName());
        }
        var packetVariableNames = signature.variableNames(VariableSort.Kind.PACKET);
        if (literals.isEmpty() && conclusions.isEmpty()) {
            return packetVariableNames.size() == 1
                    ? "No %s is in the network.".formatted(packetVariableNames.getFirst())
                    : "%s are never in the network together."
                            .formatted(capitalized(String.join(" and ", packetVariableNames)));
        }
        var premises = new ArrayList<String>();
        var literalText =
                literals.stream()
                        .map(it -> describeLiteral(it, true))
                        .collect(Collectors.joining(" "));
        packetVariableNames.stream()
                .filter(name -> !occurrencesOf(name, literalText).find())
                .forEach(name -> premises.add(name + " is in the network"));
        premises.addAll(comparisonPremises());
        var conclusion =
                conclusions.isEmpty()
                        ? describeLiteral(literals.getLast(), false)
                        : conclusions.stream()
                                .map(ExistentialPrinter::englishClause)
                                .collect(Collectors.joining(", or "));
        var sentence =
                premises.isEmpty()
                        ? conclusion
                        : "if " + String.join(" and ", premises) + ", then " + conclusion;
        var quantifierRanges = new ArrayList<String>();
        signature
                .elementNames()
                .forEach((i, name) ->
                        quantifierRanges.add(
                                name + " in " + collectionExpression(i).commentText()));
        if (!quantifierRanges.isEmpty()) {
            return "For every " + String.join(" and ", quantifierRanges) + ": " + sentence + ".";
        }
        return (premises.isEmpty() && conclusions.isEmpty()
                        ? "Always " + sentence
                        : capitalized(sentence))
                + ".";
    }

    private Term.ExpressionText collectionExpression(int variableIndex) {
        return signature
                .sorts()
                .get(variableIndex)
                .collectionExpression(signature.variableNames().get(variableIndex));
    }

    private static String describeLiteral(Lemma.Literal literal, boolean isSatisfied) {
        boolean truthValue = literal.truthValue() == isSatisfied;
        var text = literal.atom().textFor(truthValue).commentText();
        if (literal.atom().testTerm().guards().isEmpty() || truthValue) {
            return text;
        }
        return text + UNDEFINED_SUFFIX;
    }

    /// Finds a variable in a text, but not a field or a method of the same name.
    static Matcher occurrencesOf(String variable, String text) {
        return Pattern.compile("(?U)(?<![\\w.\"])" + Pattern.quote(variable) + "(?![\\w(])")
                .matcher(text);
    }

    private List<String> comparisonPremises() {
        return literals.subList(0, literals.size() - (conclusions.isEmpty() ? 1 : 0)).stream()
                .map(it -> describeLiteral(it, true))
                .toList();
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String reserveUniqueName(Set<String> usedNames) {
        if (singleCopyMessage.isPresent()) {
            return "(one copy of " + singleCopyMessage.get().getSimpleName() + ")";
        }
        var name =
                literals.isEmpty() && conclusions.isEmpty() ? exclusionName() : implicationName();
        var baseName = SourceVersion.isName(name) ? name : "Lemma" + name;
        var uniqueName = baseName;
        for (int suffix = 2; !usedNames.add(uniqueName); suffix++) {
            uniqueName = baseName + suffix;
        }
        return uniqueName;
    }

    private String exclusionName() {
        var packets =
                signature.variableNames(VariableSort.Kind.PACKET).stream()
                        .map(LemmaPrinter::capitalized)
                        .toList();
        return switch (packets.size()) {
            case 1 -> "No" + packets.getFirst();
            case 2 -> String.join("Excludes", packets);
            default -> String.join("And", packets) + "NeverCoexist";
        };
    }

    private String implicationName() {
        var premises = new ArrayList<String>();
        signature
                .elementNames()
                .forEach((i, name) -> {
                    if (!signature.sorts().get(i).isKeyed()) {
                        premises.add(name + " in " + collectionExpression(i).commentText());
                    }
                });
        premises.addAll(comparisonPremises());
        var conclusion =
                conclusions.isEmpty()
                        ? describeLiteral(literals.getLast(), false)
                        : conclusions.stream()
                                .map(ExistentialPrinter::namePart)
                                .distinct()
                                .collect(Collectors.joining("Or"));
        return new LemmaNamer(signature, premises, conclusion).name();
    }

    /// Returns false if the lemma only says that something exists, whatever its first component is.
    private boolean needsSubject() {
        return conclusions.isEmpty()
                || !signature.elementNames().isEmpty()
                || signature.sorts().getFirst().kind() == VariableSort.Kind.PACKET
                || lemma.tests()
                        .anyMatch(it ->
                                (it.quantifiedVariableMask() & 1 << Existential.SUBJECT) != 0);
    }

    private Set<String> componentDeclarations(JavaSourceFormatter formatter) {
        var componentDeclarations = new LinkedHashSet<String>();
        for (int i = 0; i < signature.sorts().size(); i++) {
            var variableName = signature.variableNames().get(i);
            if (signature.variableNames().indexOf(variableName) == i && needsSubject()) {
                componentDeclarations.add(
                        signature.sorts().get(i).javaDeclaration(formatter, variableName));
            }
        }
        signature
                .keySorts()
                .forEach((i, sort) ->
                        componentDeclarations.add(
                                sort.javaDeclaration(
                                        formatter,
                                        Objects.requireNonNull(signature.elementNames().get(i)))));
        conclusions.forEach(it -> it.declarations(formatter).forEach(componentDeclarations::add));
        if (lemma.tests().anyMatch(Term::readsBounds)
                || lemma.conclusions().stream()
                        .flatMap(it -> it.quorum().stream())
                        .anyMatch(it -> it.countedRole().isEmpty())) {
            var bounds =
                    Objects.requireNonNull(
                            signature.binding().get(VariableBinding.BOUNDS_VARIABLE_INDEX));
            componentDeclarations.add(formatter.typeName(bounds.getClass()) + " bounds");
        }
        return componentDeclarations;
    }

    /// Returns the record, for a member of the protocol's class without its indentation.
    public String recordSource(String name, JavaSourceFormatter formatter) {
        var componentDeclarations = componentDeclarations(formatter);
        var parameterList = String.join(", ", componentDeclarations);
        var header = "record %s(%s)".formatted(name, parameterList);
        if (header.length() > MAX_LINE_LENGTH) {
            header =
                    "record %s(\n        %s)"
                            .formatted(
                                    name,
                                    parameterList.length() + 9 > MAX_LINE_LENGTH
                                            ? String.join(",\n        ", componentDeclarations)
                                            : parameterList);
        }
        var implementsClause = "implements " + formatter.apiTypeName(Invariant.class) + " {";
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
                        wrapComment(englishSentence()),
                        header,
                        header.length() + implementsClause.length() < MAX_LINE_LENGTH
                                ? " "
                                : "\n        ",
                        implementsClause,
                        withQuantifiers(javaExpression(formatter)));
    }

    private static String wrapComment(String sentence) {
        return COMMENT_LINE
                .matcher(sentence)
                .results()
                .map(line -> line.group().strip())
                .collect(Collectors.joining("\n/// "));
    }

    /// Wraps the source code of a condition in one `allMatch` call for each collection that
    /// the lemma quantifies over. Tabs in the condition are expanded to continuation indents.
    private String withQuantifiers(String condition) {
        var quantifierPrefix = new StringBuilder();
        var streamedNames = new LinkedHashMap<>(signature.elementNames());
        streamedNames.keySet().removeAll(signature.keySorts().keySet());
        streamedNames.forEach((i, name) ->
                quantifierPrefix.append(
                        "%s.stream().allMatch(%s ->\n%s"
                                .formatted(
                                        collectionExpression(i).javaCode(), name, " ".repeat(16))));
        return quantifierPrefix
                + condition.replace("\t", " ".repeat(24))
                + ")".repeat(streamedNames.size());
    }

    /// Returns the lemma as a Java expression: a disjunction of its negated literals. Checks
    /// such as `isPresent()` are placed before the comparisons that need them.
    private String javaExpression(JavaSourceFormatter formatter) {
        var disjuncts = new ArrayList<String>();
        for (var literal : literals) {
            var uncheckedGuards =
                    literal.atom().testTerm().guards().stream()
                            .filter(guard -> !disjuncts.contains(guard.undefinedCondition()))
                            .toList();
            var comparison = literal.atom().textFor(!literal.truthValue()).javaCode();
            if (literal.truthValue()) {
                uncheckedGuards.forEach(guard -> disjuncts.add(guard.undefinedCondition()));
                disjuncts.add(comparison);
            } else {
                var conjuncts =
                        Stream.concat(
                                uncheckedGuards.stream()
                                        .map(Term.DefinednessGuard::definedCondition),
                                Stream.of(comparison));
                var text = conjuncts.collect(Collectors.joining("\n                        && "));
                disjuncts.add(
                        uncheckedGuards.isEmpty() || literals.size() == 1
                                ? text
                                : "(" + text + ")");
            }
        }
        conclusions.forEach(it -> disjuncts.add(it.javaCode(formatter)));
        return disjuncts.isEmpty()
                ? "false"
                : disjuncts.stream()
                        .distinct()
                        .collect(Collectors.joining("\n                || "));
    }
}
