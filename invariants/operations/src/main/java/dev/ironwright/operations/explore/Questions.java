package dev.ironwright.operations.explore;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.ConditionChecker;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ClaimKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The questions about a model, and how they are read from a user's text.
public final class Questions {
    private static final Splitter WORDS = Splitter.onPattern("[^\\p{L}\\p{N}]+").omitEmptyStrings();
    private static final Pattern OPERATOR = Pattern.compile("[=<>]");
    private static final int MAX_LISTED = 5;

    /// A question about a goal or claim.
    ///
    /// @param name the name of the goal or claim, or an empty string
    /// @param description the first paragraph of its doc comment, or an empty string
    public record Suggestion(Question question, String name, String description) {}

    private final ConditionChecker conditions;
    private final Instance instance;
    private final List<Suggestion> suggestions = new ArrayList<>();

    public Questions(Loaded loaded, Instance instance) {
        conditions = new ConditionChecker(instance);
        this.instance = instance;
        var claims = instance.model().claims();
        claims.stream()
                .filter(it -> ClaimKind.of(it) == ClaimKind.GOAL)
                .forEach(it ->
                        suggestions.add(suggestion(new Question.Goal(it.name()), it, loaded)));
        if (claims.stream().anyMatch(Question::isSafety)) {
            suggestions.add(new Suggestion(new Question.AnyViolation(), "", "Any safety claim."));
        }
        claims.stream()
                .filter(Question::isSafety)
                .forEach(it ->
                        suggestions.add(suggestion(new Question.Violation(it.name()), it, loaded)));
    }

    private static Suggestion suggestion(Question question, ClaimType claim, Loaded loaded) {
        var comment = loaded.sources().doc(claim.record()).orElse("");
        var paragraph = comment.strip().split("\\R\\s*\\R|(?m)^\\s*@", 2)[0];
        return new Suggestion(
                question, claim.name(), paragraph.replace("`", "").replaceAll("\\s+", " ").strip());
    }

    /// Returns the goals, then the claims, whose question or description has all words of a text.
    public List<Suggestion> matching(String text) {
        var words = wordsOf(text);
        return suggestions.stream()
                .filter(it ->
                        words.stream()
                                .allMatch(
                                        (it.question().text() + " " + it.description())
                                                        .toLowerCase(Locale.ROOT)
                                                ::contains))
                .toList();
    }

    private static List<String> wordsOf(String text) {
        return WORDS.splitToList(text.toLowerCase(Locale.ROOT));
    }

    /// Reads the name or description of a goal or claim, or a condition on a state like this one.
    ///
    /// @throws IllegalArgumentException unless the text stands for exactly one question
    public Question parse(String text, GlobalState state) {
        var words = wordsOf(text);
        if (words.isEmpty()) {
            throw new IllegalArgumentException(
                    "the question is empty; name a goal, a claim or a condition");
        }
        var named = suggestions.stream().filter(it -> it.name().equals(text.strip()));
        var quoted =
                suggestions.stream()
                        .filter(it ->
                                Stream.of(it.name(), it.question().text(), it.description())
                                        .anyMatch(wording -> wordsOf(wording).equals(words)));
        var exact = Stream.concat(named, quoted).findFirst();
        if (exact.isPresent()) {
            return exact.get().question();
        }
        if (instance.model().claim(text.strip()).isPresent()) {
            return violation(text.strip());
        }
        var condition = parseCondition(text);
        var problem = condition.flatMap(it -> conditions.findProblem(it, state));
        if (condition.isPresent() && problem.isEmpty()) {
            return new Question.Condition(condition.get());
        }
        // A mistyped comparison must not become a question about a claim that shares its words.
        var matches = OPERATOR.matcher(text).find() ? List.<Suggestion>of() : matching(text);
        if (matches.size() == 1) {
            return matches.getFirst().question();
        }
        throw new IllegalArgumentException(
                matches.isEmpty()
                        ? problem.orElse(
                                "\"%s\" is not a goal, a claim or a condition; write a name, or a condition such as host.field == 2"
                                        .formatted(text.strip()))
                        : "\"%s\" matches several goals and claims; use one of %s"
                                .formatted(text.strip(), listed(matches)));
    }

    private static String listed(List<Suggestion> matches) {
        return matches.stream()
                .map(Suggestion::name)
                .filter(it -> !it.isEmpty())
                .limit(MAX_LISTED)
                .collect(Collectors.joining(", ", "", matches.size() > MAX_LISTED ? ", …" : ""));
    }

    private static Optional<Assertion.StateAssertion> parseCondition(String text) {
        try {
            return ScenarioLine.parse("check: " + text)
                            instanceof ScenarioLine.CheckLine(var _, Assertion.StateAssertion it)
                    ? Optional.of(it)
                    : Optional.empty();
        } catch (ScenarioSyntaxException _) {
            return Optional.empty();
        }
    }

    /// Returns the question whether a goal can be met.
    ///
    /// @throws IllegalArgumentException if the model has no such goal
    public Question goal(String name) {
        return require(new Question.Goal(name), "goal", name);
    }

    /// Returns the question whether a claim can be violated.
    ///
    /// @throws IllegalArgumentException if the model has no such safety claim
    public Question violation(String name) {
        if (instance.model().claim(name).filter(it -> ClaimKind.of(it).isLiveness()).isPresent()) {
            throw new IllegalArgumentException(
                    "%s is a liveness claim, which no single state or step violates; check the model instead"
                            .formatted(name));
        }
        return require(new Question.Violation(name), "safety claim", name);
    }

    private Question require(Question question, String kind, String name) {
        var ofSameKind =
                suggestions.stream()
                        .filter(it -> question.getClass().isInstance(it.question()))
                        .toList();
        if (ofSameKind.stream().anyMatch(it -> it.question().equals(question))) {
            return question;
        }
        throw new IllegalArgumentException(
                ofSameKind.isEmpty()
                        ? "unknown %s %s; the model has none, so declare one or use a condition"
                                .formatted(kind, name)
                        : "unknown %s %s; use one of %s"
                                .formatted(
                                        kind,
                                        name,
                                        ofSameKind.stream().map(Suggestion::name).toList()));
    }
}
