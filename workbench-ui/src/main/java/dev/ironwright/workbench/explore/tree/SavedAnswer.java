package dev.ironwright.workbench.explore.tree;

import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.reports.intervention.InterventionDirectives;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A question about a state and its answer, in words. A scenario stores them in the comment
/// `#@ asked QUESTION => ANSWER`.
public record SavedAnswer(String question, String answer) {
    private static final Pattern DIRECTIVE = Pattern.compile("asked (.+) => (.+)");

    /// Reads a directive without its prefix, if it is an answer.
    public static Optional<SavedAnswer> parse(String directive) {
        var matcher = DIRECTIVE.matcher(directive);
        return matcher.matches()
                ? Optional.of(new SavedAnswer(matcher.group(1), matcher.group(2)))
                : Optional.empty();
    }

    private static Optional<SavedAnswer> of(ScenarioLine line) {
        return InterventionDirectives.directiveOf(line).flatMap(SavedAnswer::parse);
    }

    /// Returns the answers of a state, oldest first.
    public static List<SavedAnswer> allOf(ExplorationNode node) {
        return node.annotations().stream().flatMap(it -> of(it).stream()).toList();
    }

    /// Attaches this answer to a state, in place of an earlier one to the same question.
    public void addTo(ExplorationNode node) {
        node.removeAnnotations(
                line -> of(line).filter(it -> it.question.equals(question)).isPresent());
        var directive = ("asked " + question + " => " + answer).replaceAll("\\R", " ");
        node.addAnnotation(
                new ScenarioLine.BlankOrComment(0, InterventionDirectives.PREFIX + directive));
    }
}
