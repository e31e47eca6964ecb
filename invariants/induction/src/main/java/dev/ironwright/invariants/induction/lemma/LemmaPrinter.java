package dev.ironwright.invariants.induction.lemma;

import com.google.common.base.CaseFormat;

import dev.ironwright.protocols.Invariant;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
public final class LemmaPrinter {
    private static final int MAX_NAME_LENGTH = 60;
    private static final int MAX_LINE_LENGTH = 92;
    private static final Pattern COMMENT_LINE = Pattern.compile(".{1,86}( |$)|\\S+");
    private static final Pattern TOKEN_PATTERN = Pattern.compile("(\\.?)([\\p{L}\\p{N}_=!<>+]+)");

    /// A comparison that only says which hosts and packets are meant. Names omit it.
    private static final String HOST_ID_COMPARISON_REGEX =
            "\\w+\\.(id|source|destination) [=!]= \\w+\\.(id|source|destination)";

    private static final String UNDEFINED_SUFFIX = " (or undefined)";
    private static final Map<String, String> WORDS_BY_OPERATOR =
            Map.of(
                    "==", "Is", "!=", "IsNot", "<", "Below", ">=", "AtLeast", "+", "Plus", ">",
                    "Above", "<=", "AtMost");
    private static final Set<String> FILLER_WORDS = Set.of("a", "the", "size", "message");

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
        var packetVariableNames = variableNames(VariableSort.Kind.PACKET);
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
                .filter(name -> !List.of(literalText.split("\\W+")).contains(name))
                .forEach(name -> premises.add(name + " is in the network"));
        literals.subList(0, literals.size() - (conclusions.isEmpty() ? 1 : 0))
                .forEach(it -> premises.add(describeLiteral(it, true)));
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

    private List<String> variableNames(VariableSort.Kind kind) {
        return IntStream.range(0, signature.sorts().size())
                .filter(i -> signature.sorts().get(i).kind() == kind)
                .mapToObj(signature.variableNames()::get)
                .toList();
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String reserveUniqueName(Set<String> usedNames) {
        if (singleCopyMessage.isPresent()) {
            return "(one copy of " + singleCopyMessage.get().getSimpleName() + ")";
        }
        var packetVariableNames =
                variableNames(VariableSort.Kind.PACKET).stream()
                        .map(LemmaPrinter::capitalized)
                        .toList();
        String name;
        if (!conclusions.isEmpty()) {
            name = existentialName();
        } else if (literals.isEmpty()) {
            name =
                    packetVariableNames.size() == 1
                            ? "No" + packetVariableNames.getFirst()
                            : String.join("Excludes", packetVariableNames);
        } else {
            var conclusion = describeLiteral(literals.getLast(), false);
            var mentionedNames = List.of(conclusion.split("\\W+"));
            var premise =
                    literals.subList(0, literals.size() - 1).stream()
                            .map(it -> describeLiteral(it, true))
                            .filter(it -> !it.matches(HOST_ID_COMPARISON_REGEX))
                            .findFirst()
                            .or(() ->
                                    variableNames(VariableSort.Kind.PACKET).stream()
                                            .filter(it -> !mentionedNames.contains(it))
                                            .findFirst());
            var fullName =
                    toCamelCaseName(premise.map(it -> it + " implies ").orElse("") + conclusion);
            name = fullName.length() <= MAX_NAME_LENGTH ? fullName : toCamelCaseName(conclusion);
        }
        var baseName = SourceVersion.isName(name) ? name : "Lemma" + name;
        var uniqueName = baseName;
        for (int suffix = 2; !usedNames.add(uniqueName); suffix++) {
            uniqueName = baseName + suffix;
        }
        return uniqueName;
    }

    private String existentialName() {
        var conclusion =
                conclusions.stream()
                        .map(ExistentialPrinter::namePart)
                        .distinct()
                        .collect(Collectors.joining("Or"));
        if (!needsSubject()) {
            return conclusion;
        }
        var subject =
                signature.elementNames().isEmpty()
                        ? signature.variableNames().getFirst()
                        : collectionExpression(0).commentText();
        return toCamelCaseName(
                        literals.isEmpty() ? subject : describeLiteral(literals.getFirst(), true))
                + "Implies"
                + conclusion;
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

    /// Converts the English text of a lemma to a CamelCase class name. Variables that stand
    /// for a host, or for the shared or ghost state, appear only once in the name.
    private String toCamelCaseName(String sentence) {
        var stateVariableNames = new HashSet<>(variableNames(VariableSort.Kind.HOST));
        stateVariableNames.addAll(variableNames(VariableSort.Kind.VARIABLES));
        var mentionedNames = new HashSet<String>();
        var strippedSentence =
                sentence.replace(UNDEFINED_SUFFIX, "")
                        .replace(" - ", " minus ")
                        .replace(".message", "");
        for (var entry : signature.elementNames().entrySet()) {
            if (signature.sorts().get(entry.getKey()).isKeyed()) {
                var key = entry.getValue();
                strippedSentence =
                        strippedSentence.replaceAll(
                                "(\\w+)\\[" + Pattern.quote(key) + "]",
                                key.matches("(other|third)[A-Z].*") ? "other $1" : "$1");
            }
        }
        var name = new StringBuilder();
        for (var token : TOKEN_PATTERN.matcher(strippedSentence).results().toList()) {
            var word = token.group(2);
            boolean isVariable = token.group(1).isEmpty();
            if (word.matches("(other|third)[A-Z].*") && strippedSentence.contains(word + ".")) {
                name.append(capitalized(word.substring(0, "other".length())));
            } else if (isVariable && stateVariableNames.contains(word)) {
                name.append(mentionedNames.add(word) ? capitalized(word) : "");
            } else if (!FILLER_WORDS.contains(word)
                    || word.equals("size") && !strippedSentence.contains("majority")) {
                boolean isConstant = word.equals(word.toUpperCase(Locale.ROOT));
                name.append(
                        WORDS_BY_OPERATOR.getOrDefault(
                                word,
                                isConstant
                                        ? CaseFormat.UPPER_UNDERSCORE.to(
                                                CaseFormat.UPPER_CAMEL, word)
                                        : capitalized(word)));
            }
        }
        return name.toString().replace("Bounds", "").replaceAll("[^\\p{L}\\p{N}]", "");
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
