package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Judges the answers that people type in reply to a question. Unlike an `ask:` line, such an
/// answer may use any case, omit brackets and field names, or quote a host's card.
public final class AnswerKey {
    private static final int MAX_CHOICES = 8;
    private static final Pattern WORD_PATTERN =
            Pattern.compile("\\p{L}[\\p{L}\\p{N}]*|(?<![\\p{L}\\p{N}])-\\d+|\\d+|[<>≠≤≥∅]");
    private static final Set<String> EMPTY_VALUE_WORDS =
            Set.of("none", "no", "nothing", "nobody", "empty", "null", "free", "∅");
    private static final Set<String> QUALIFYING_WORDS = Set.of("not", "or", "except", "but");
    private static final Set<String> CONNECTING_WORDS =
            Set.of("a", "and", "for", "in", "is", "of", "only", "set", "the", "value", "yet");

    /// The result of judging a typed answer.
    public enum Verdict {
        CORRECT,
        INCORRECT,
        /// The text is not a value of the type that the question asks for.
        NOT_UNDERSTOOD
    }

    private final Object correctValue;
    private final AnswerType answerType;
    private final Set<List<String>> cardLines;

    /// The words that may accompany a value without changing its meaning.
    private final Set<String> labelWords;

    /// @param cardLabels the texts that the model's pictures show during the scenario
    AnswerKey(
            String valuePath,
            Object correctValue,
            AnswerType answerType,
            Collection<String> cardLabels) {
        this.correctValue = correctValue;
        this.answerType = answerType;
        cardLines =
                cardLabels.stream().flatMap(String::lines).map(AnswerKey::words).collect(toSet());
        var knownWords = new ArrayList<>(words(valuePath));
        knownWords.addAll(CONNECTING_WORDS);
        cardLines.forEach(knownWords::addAll);
        labelWords =
                knownWords.stream()
                        .filter(word -> Character.isLetter(word.codePointAt(0)))
                        .collect(toSet());
    }

    /// Returns the correct answer in scenario syntax.
    ValuePattern correctPattern() {
        return ValuePattern.exactPatternOf(correctValue);
    }

    /// Returns the correct answer for an audience, such as `ballot 1, value RED`.
    public String correctAnswerText() {
        return switch (correctPattern()) {
            case ValuePattern.SetPattern(var elements) -> joinOrNone(elements);
            case ValuePattern.ListPattern(var elements) -> joinOrNone(elements);
            case ValuePattern.RecordPattern(var typeName, var fields) ->
                    typeName.map(it -> it + " with ").orElse("")
                            + fields.stream()
                                    .map(field -> field.name() + " " + field.value())
                                    .collect(joining(", "));
            case ValuePattern pattern -> pattern.toString();
        };
    }

    private static String joinOrNone(List<ValuePattern> elements) {
        return elements.isEmpty()
                ? ValuePatternMatcher.NONE_KEYWORD
                : elements.stream().map(ValuePattern::toString).collect(joining(", "));
    }

    /// Returns all possible answers, or an empty list if there are too many to offer.
    public List<String> choices() {
        return answerType.choices().size() <= MAX_CHOICES ? answerType.choices() : List.of();
    }

    /// Returns a sentence that describes the form of an answer. It depends only on the type.
    public String formHint() {
        return "Write " + answerType.description() + ".";
    }

    /// Judges a typed answer.
    public Verdict judge(String answerText) {
        var literalAnswer = parsePattern(answerText);
        if (literalAnswer.filter(it -> it.matchesCompletely(correctValue)).isPresent()
                || correctValue.toString().equals(answerText.strip())) {
            return Verdict.CORRECT;
        }
        return literalAnswer
                .filter(it -> !EMPTY_VALUE_WORDS.contains(it.toString().toLowerCase(Locale.ROOT)))
                .flatMap(answerType::conform)
                .or(() ->
                        literalAnswer.filter(ValuePattern.RecordPattern.class::isInstance).isEmpty()
                                ? interpretWords(words(answerText))
                                : Optional.empty())
                .or(() -> parsePattern("[" + answerText + "]").flatMap(this::conformElements))
                .or(() -> interpretAsPrintedValue(answerText))
                .map(it -> it.matchesCompletely(correctValue) ? Verdict.CORRECT : Verdict.INCORRECT)
                .orElse(Verdict.NOT_UNDERSTOOD);
    }

    private Optional<ValuePattern> conformElements(ValuePattern elements) {
        return answerType instanceof AnswerType.Elements
                ? answerType.conform(elements)
                : Optional.empty();
    }

    private Optional<ValuePattern> interpretAsPrintedValue(String answerText) {
        var contentType =
                answerType instanceof AnswerType.OptionalValue(var type) ? type : answerType;
        return contentType instanceof AnswerType.PrintedValue
                ? Optional.of(new ValuePattern.QuotedStringPattern(answerText.strip()))
                : Optional.empty();
    }

    /// Parses the words of a typed answer as a value of the expected type. Returns empty
    /// unless the words contain exactly one such value, and the remaining words, such as field
    /// names, do not change its meaning.
    private Optional<ValuePattern> interpretWords(List<String> answerWords) {
        var unusedWords = new ArrayList<>(answerWords);
        var value = answerType.takeValue(unusedWords);
        if (value.isEmpty() && unusedWords.removeAll(EMPTY_VALUE_WORDS)) {
            value = answerType.emptyValue();
        }
        boolean isUnambiguous =
                answerType.takeValue(new ArrayList<>(unusedWords)).isEmpty()
                        && Collections.disjoint(unusedWords, EMPTY_VALUE_WORDS)
                        && Collections.disjoint(unusedWords, QUALIFYING_WORDS);
        return isUnambiguous
                        && (labelWords.containsAll(unusedWords) || cardLines.contains(answerWords))
                ? value
                : Optional.empty();
    }

    private static List<String> words(String text) {
        return WORD_PATTERN
                .matcher(text.toLowerCase(Locale.ROOT).replaceAll("\\{\\s*}|\\[\\s*]", " none "))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static Optional<ValuePattern> parsePattern(String text) {
        try {
            return ((ScenarioLine.QuestionLine) ScenarioLine.parse("ask: value == " + text))
                    .answer();
        } catch (ScenarioSyntaxException _) {
            return Optional.empty();
        }
    }
}
