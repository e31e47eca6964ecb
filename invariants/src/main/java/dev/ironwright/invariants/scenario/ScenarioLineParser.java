package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.FieldCondition.ComparisonOperator;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.protocols.internal.Spaces;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses one line of the body of a scenario file.
final class ScenarioLineParser {

    private static final String NOTE_PREFIX = "note:";
    private static final String STEP_SYNTAX_HINT =
            "write a step as `host: Action(parameter=value) <- source Message[field=value]`";

    private static final String PATH_DESCRIPTION = "a host and its field, such as replica0.log";

    private final LineTokenizer tokenizer;
    private final ValuePatternReader valueReader;

    private ScenarioLineParser(LineTokenizer tokenizer) {
        this.tokenizer = tokenizer;
        valueReader = new ValuePatternReader(tokenizer);
    }

    /// @throws ScenarioSyntaxException if the line is malformed
    static ScenarioLine parseLine(String fileName, int lineNumber, String text) {
        if (text.isBlank() || text.startsWith("#")) {
            return new ScenarioLine.BlankOrComment(lineNumber, text.strip());
        }
        if (text.stripLeading().startsWith(NOTE_PREFIX)) {
            var noteText = text.stripLeading().substring(NOTE_PREFIX.length());
            return new ScenarioLine.NoteLine(lineNumber, Spaces.strip(noteText));
        }
        var normalizedText = Spaces.normalizeOutsideQuotes(text);
        if (normalizedText.strip().equals(ScenarioLine.LiftBoundsLine.LINE_TEXT)) {
            return new ScenarioLine.LiftBoundsLine(lineNumber);
        }
        return new ScenarioLineParser(new LineTokenizer(fileName, lineNumber, normalizedText))
                .parseContentLine();
    }

    private ScenarioLine parseContentLine() {
        int lineNumber = tokenizer.lineNumber();
        if (tokenizer.tryConsume("start:")) {
            if (parseAssertion() instanceof Assertion.StateAssertion stateAssertion) {
                return new ScenarioLine.StartLine(lineNumber, stateAssertion);
            }
            throw tokenizer.syntaxError(
                    "start: requires a condition on the state; write, for example, `start:"
                            + " host0.holds == true`");
        }
        if (tokenizer.tryConsume("check:")) {
            return new ScenarioLine.CheckLine(lineNumber, parseAssertion());
        }
        if (tokenizer.tryConsume("ask:")) {
            return parseQuestion(lineNumber);
        }
        var stepPattern = parseStepPattern();
        tokenizer.expectEnd(STEP_SYNTAX_HINT);
        return new ScenarioLine.StepLine(lineNumber, stepPattern);
    }

    private ScenarioLine.QuestionLine parseQuestion(int lineNumber) {
        var fieldPath = tokenizer.readPath(PATH_DESCRIPTION);
        var answer =
                tokenizer.tryConsume("==")
                        ? Optional.of(valueReader.readPattern())
                        : Optional.<ValuePattern>empty();
        tokenizer.expectEnd(
                "write a question as `ask: replica0.log`, or with its answer as `ask:"
                        + " replica0.log == [1, 2]`");
        return new ScenarioLine.QuestionLine(lineNumber, fieldPath, answer);
    }

    private StepPattern parseStepPattern() {
        if (tokenizer.tryConsume("lose:")) {
            return new StepPattern.PacketLoss(parsePacketPattern(), parseQueuePosition());
        }
        if (tokenizer.tryConsume("double:")) {
            return new StepPattern.PacketDuplication(parsePacketPattern(), parseQueuePosition());
        }
        if (tokenizer.tryConsume("crash:")) {
            var hostName = tokenizer.readWord("a host that crashes");
            return new StepPattern.EnvironmentEvent(
                    "crash", hostName, tokenizer.tryConsume("=>") ? parseEffects() : List.of());
        }
        for (var faultKind : StepPattern.EnvironmentEvent.EVENT_KEYWORDS) {
            if (tokenizer.tryConsume(faultKind + ":")) {
                return new StepPattern.EnvironmentEvent(faultKind, tokenizer.takeRestOfLine());
            }
        }
        var hostName = tokenizer.readWord("a host that takes a step");
        if (!tokenizer.tryConsume(":")) {
            throw tokenizer.syntaxError(
                    "expected a step, note:, check:, ask:, start: or a fault such as lose:; "
                            + STEP_SYNTAX_HINT);
        }
        var actionName = tokenizer.readWord("an action");
        var parameters =
                tokenizer.tryConsume("(") ? valueReader.parseFields(")") : List.<FieldPattern>of();
        var receivedPattern =
                tokenizer.tryConsume("<-")
                        ? Optional.of(parsePacketPattern())
                        : Optional.<PacketPattern>empty();
        var effects =
                tokenizer.tryConsume("=>") ? parseEffects() : List.<StepPattern.Postcondition>of();
        return new StepPattern.ActionStep(
                hostName.equals(StepPattern.ActionStep.SHARED_HOST_NAME)
                        ? Optional.empty()
                        : Optional.of(hostName),
                actionName,
                parameters,
                receivedPattern,
                effects);
    }

    private Optional<Integer> parseQueuePosition() {
        return tokenizer.tryConsumeWord("at")
                ? Optional.of(parseNumber("a queue position"))
                : Optional.empty();
    }

    private Integer parseNumber(String expectedDescription) {
        var word = tokenizer.readWord(expectedDescription);
        try {
            return Integer.valueOf(word);
        } catch (NumberFormatException _) {
            throw tokenizer.syntaxError(
                    "expected %s (a non-negative integer), but found %s"
                            .formatted(expectedDescription, word));
        }
    }

    private List<StepPattern.Postcondition> parseEffects() {
        var effects = new ArrayList<StepPattern.Postcondition>();
        do {
            effects.add(parseEffect());
        } while (tokenizer.tryConsumeWord("and"));
        return effects;
    }

    private StepPattern.Postcondition parseEffect() {
        if (!tokenizer.tryConsumeWord("sends")) {
            return new StepPattern.Postcondition.StateCondition(parseCondition());
        }
        if (tokenizer.tryConsumeWord("nothing")) {
            return new StepPattern.Postcondition.SendsPacketCount(0);
        }
        if (tokenizer.nextIsNumber()) {
            int packetCount = parseNumber("a number of packets");
            if (!tokenizer.tryConsumeWord("in all")) {
                throw tokenizer.syntaxError(
                        "incomplete sends clause; write `sends 2 in all` or `sends host Message`");
            }
            return new StepPattern.Postcondition.SendsPacketCount(packetCount);
        }
        var destination = parseOptionalHost();
        return new StepPattern.Postcondition.SendsPacket(destination, parseOptionalMessage());
    }

    /// Consumes and returns the next word if it is a host name. A word that begins with an
    /// uppercase letter is a message type, and is not consumed.
    private Optional<String> parseOptionalHost() {
        return tokenizer.nextIsWord() && !tokenizer.nextIsUpperCase()
                ? Optional.of(tokenizer.readWord("a host"))
                : Optional.empty();
    }

    private Optional<ValuePattern> parseOptionalMessage() {
        return tokenizer.nextIsUpperCase()
                ? Optional.of(valueReader.readPattern())
                : Optional.empty();
    }

    private PacketPattern parsePacketPattern() {
        var source = parseOptionalHost();
        var destination =
                tokenizer.tryConsume("->")
                        ? Optional.of(tokenizer.readWord("the destination host"))
                        : Optional.<String>empty();
        var pattern = new PacketPattern(source, destination, parseOptionalMessage());
        if (pattern.toString().isEmpty()) {
            throw tokenizer.syntaxError(
                    "expected a packet; write `source -> destination Message[field=value]`");
        }
        return pattern;
    }

    private Assertion parseAssertion() {
        if (tokenizer.tryConsumeWord("not enabled")) {
            var stepPattern = parseStepPattern();
            var disabledReason =
                    tokenizer.tryConsumeWord("because") ? tokenizer.takeRestOfLine() : "";
            tokenizer.expectEnd(STEP_SYNTAX_HINT);
            return new Assertion.StepDisabled(
                    stepPattern,
                    Optional.of(disabledReason).filter(reasonText -> !reasonText.isEmpty()));
        }
        var assertion = parsePositiveAssertion();
        tokenizer.expectEnd(
                "write one assertion per check: line, or join state conditions with `and`");
        return assertion;
    }

    private Assertion parsePositiveAssertion() {
        if (tokenizer.tryConsumeWord("enabled")) {
            return new Assertion.StepEnabled(parseStepPattern());
        }
        if (tokenizer.tryConsumeWord("reaches")) {
            return new Assertion.ReachesGoal(tokenizer.readWord("a goal"));
        }
        if (tokenizer.tryConsumeWord("violates")) {
            return new Assertion.ViolatesClaim(tokenizer.readWord("a claim"));
        }
        if (tokenizer.tryConsumeWord("holds")) {
            return new Assertion.ClaimHolds(tokenizer.readWord("a claim"));
        }
        if (tokenizer.tryConsumeWord("stuck")) {
            return new Assertion.Deadlocked();
        }
        return tokenizer.tryConsumeWord("final")
                ? new Assertion.InFinalState()
                : parseStateAssertion();
    }

    private Assertion.StateAssertion parseStateAssertion() {
        var conjuncts = new ArrayList<Assertion.StateAssertion>();
        do {
            conjuncts.add(parseConjunct());
        } while (tokenizer.tryConsumeWord("and"));
        return conjuncts.size() == 1 ? conjuncts.getFirst() : new Assertion.Conjunction(conjuncts);
    }

    private Assertion.StateAssertion parseConjunct() {
        if (tokenizer.tryConsumeWord("network has no")) {
            return new Assertion.NoPacketInFlight(parsePacketPattern());
        }
        return tokenizer.tryConsumeWord("network has")
                ? new Assertion.PacketInFlight(parsePacketPattern())
                : new Assertion.FieldComparison(parseCondition());
    }

    private FieldCondition parseCondition() {
        var fieldPath = tokenizer.readPath(PATH_DESCRIPTION);
        for (var comparison :
                List.of(
                        ComparisonOperator.IS,
                        ComparisonOperator.IS_NOT,
                        ComparisonOperator.AT_MOST,
                        ComparisonOperator.AT_LEAST,
                        ComparisonOperator.LESS,
                        ComparisonOperator.MORE)) {
            if (tokenizer.tryConsume(comparison.toString())) {
                return new FieldCondition(fieldPath, comparison, valueReader.readPattern());
            }
        }
        if (tokenizer.tryConsumeWord("has no")) {
            return new FieldCondition(
                    fieldPath, ComparisonOperator.HAS_NO, valueReader.readPattern());
        }
        if (tokenizer.tryConsumeWord("has")) {
            return new FieldCondition(fieldPath, ComparisonOperator.HAS, valueReader.readPattern());
        }
        throw tokenizer.syntaxError(
                "expected a comparison after %s; use ==, !=, <, <=, >, >=, has or has no"
                        .formatted(fieldPath));
    }
}
