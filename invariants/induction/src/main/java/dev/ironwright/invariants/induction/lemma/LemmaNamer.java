package dev.ironwright.invariants.induction.lemma;

import static dev.ironwright.invariants.induction.lemma.LemmaPrinter.capitalized;
import static dev.ironwright.invariants.induction.lemma.LemmaPrinter.occurrencesOf;

import com.google.common.base.CaseFormat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Names a lemma. A name may weaken the conclusion, but it states every premise. If that makes
/// it too long, it gives only the topic.
final class LemmaNamer {
    private static final int MAX_NAME_LENGTH = 70;
    private static final Pattern TOKEN = Pattern.compile("(\\.?)([\\p{L}\\p{N}_=!<>+]+)");
    private static final Pattern FIELD_PATH = Pattern.compile("(?U)\\w+(\\.\\w+|\\[\\w+])+");
    private static final Map<String, String> WORDS_BY_OPERATOR =
            Map.of(
                    "==", "Is", "!=", "IsNot", "<", "Below", ">=", "AtLeast", "+", "Plus", ">",
                    "Above", "<=", "AtMost");

    private final LemmaSignature signature;
    private final List<String> packetNames;
    private final Set<String> stateNames;

    /// The premises, followed by the conclusion.
    private final List<String> clauses;

    LemmaNamer(LemmaSignature signature, List<String> premises, String conclusion) {
        this.signature = signature;
        packetNames = signature.variableNames(VariableSort.Kind.PACKET);
        stateNames = new HashSet<>(signature.variableNames(VariableSort.Kind.HOST));
        stateNames.addAll(signature.variableNames(VariableSort.Kind.VARIABLES));
        clauses = new ArrayList<>(premises);
        clauses.add(conclusion);
        abbreviatePremises();
    }

    private List<String> premises() {
        return clauses.subList(0, clauses.size() - 1);
    }

    private void abbreviatePremises() {
        for (var host : signature.variableNames(VariableSort.Kind.HOST)) {
            renameEndpoint(host, "source", "sender");
            renameEndpoint(host, "destination", "receiver");
        }
        if (signature.sorts().size() == 2 && signature.elementNames().isEmpty()) {
            // The word "other" already expresses this premise.
            var first = signature.variableNames().getFirst();
            premises().remove("%s.id != other%s.id".formatted(first, capitalized(first)));
            premises()
                    .replaceAll(it ->
                            it.contains("bounds.")
                                    ? it
                                    : it.replaceAll("^\\w+\\.(\\w+) == \\w+\\.\\1$", "same .$1"));
        }
        var text = String.join(" ", clauses);
        clauses.addAll(
                0, packetNames.stream().filter(it -> !occurrencesOf(it, text).find()).toList());
    }

    /// Replaces the premise that a host is an endpoint of the only packet by a name for the host.
    private void renameEndpoint(String host, String endpoint, String newName) {
        if (packetNames.size() == 1
                && !signature.variableNames().contains(newName)
                && premises()
                        .remove(
                                "%s.id == %s.%s"
                                        .formatted(host, packetNames.getFirst(), endpoint))) {
            clauses.replaceAll(it -> occurrencesOf(host, it).replaceAll(newName));
            stateNames.add(newName);
        }
    }

    String name() {
        var conclusion = clauses.getLast();
        var statement =
                toCamelCase(
                        premises().isEmpty()
                                ? conclusion
                                : String.join(" and ", premises()) + " implies " + conclusion);
        if (statement.length() <= MAX_NAME_LENGTH) {
            return statement;
        }
        var fields =
                FIELD_PATH.matcher(conclusion).results().map(MatchResult::group).limit(2).toList();
        return "LemmaAbout"
                + toCamelCase(fields.isEmpty() ? conclusion : String.join(" and ", fields));
    }

    /// A host, or the shared or ghost state, is not named again until another one has been.
    private String toCamelCase(String sentence) {
        var text =
                sentence.replace(LemmaPrinter.UNDEFINED_SUFFIX, "")
                        .replaceAll("-(?=[ \\d])", " minus ")
                        .replaceAll("\\.size( is (not )?)a majority", "$1majority")
                        .replace(" a prefix", " prefix")
                        .replaceAll("\\.message\\b|\\bbounds\\b", "");
        for (var entry : signature.elementNames().entrySet()) {
            if (signature.sorts().get(entry.getKey()).isKeyed()) {
                var key = entry.getValue();
                text =
                        text.replaceAll(
                                "(\\w+)\\[" + Pattern.quote(key) + "]", ordinalOf(key) + " $1");
            }
        }
        var name = new StringBuilder();
        var lastStateName = "";
        for (var token : TOKEN.matcher(text).results().toList()) {
            var word = token.group(2);
            boolean isOwner = token.group(1).isEmpty() && text.startsWith(".", token.end());
            if (isOwner && !ordinalOf(word).isEmpty()) {
                name.append(capitalized(ordinalOf(word)));
            } else if (!isOwner || !word.equals(lastStateName)) {
                name.append(
                        WORDS_BY_OPERATOR.getOrDefault(
                                word,
                                word.equals(word.toUpperCase(Locale.ROOT))
                                        ? CaseFormat.UPPER_UNDERSCORE.to(
                                                CaseFormat.UPPER_CAMEL, word)
                                        : capitalized(word)));
            }
            lastStateName = isOwner && stateNames.contains(word) ? word : lastStateName;
        }
        return name.toString().replaceAll("[^\\p{L}\\p{N}]", "");
    }

    private static String ordinalOf(String variable) {
        return variable.matches("(other|third)[A-Z].*")
                ? variable.substring(0, "other".length())
                : "";
    }
}
