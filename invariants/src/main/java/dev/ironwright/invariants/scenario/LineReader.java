package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.Condition.Comparison;
import dev.ironwright.invariants.scenario.ValuePattern.Field;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses one line of the body of a scenario file.
final class LineReader {

    private static final String STEP_SYNTAX_HINT =
            "write a step as `host: Action(parameter=value) <- source Message[field=value]`";

    private static final String PATH_DESCRIPTION = "a host and its field, such as replica0.log";

    private final Cursor cursor;
    private final ValuePatternReader valueReader;

    private LineReader(Cursor cursor) {
        this.cursor = cursor;
        valueReader = new ValuePatternReader(cursor);
    }

    /// @throws ScenarioException if the line is malformed
    static Line read(String file, int number, String text) {
        if (text.isBlank() || text.startsWith("#")) {
            return new Line.Blank(number, text.strip());
        }
        if (text.strip().equals(Line.Lift.TEXT)) {
            return new Line.Lift(number);
        }
        return new LineReader(new Cursor(file, number, text)).line();
    }

    private Line line() {
        int number = cursor.line();
        if (cursor.take("note:")) {
            return new Line.Note(number, cursor.rest());
        }
        if (cursor.take("start:")) {
            if (assertion() instanceof Assertion.OfState stateAssertion) {
                return new Line.Start(number, stateAssertion);
            }
            throw cursor.syntaxError(
                    "start: requires a condition on the state; write, for example, `start:"
                            + " host0.holds == true`");
        }
        if (cursor.take("check:")) {
            return new Line.Check(number, assertion());
        }
        if (cursor.take("ask:")) {
            return question(number);
        }
        var stepPattern = stepPattern();
        cursor.expectEnd(STEP_SYNTAX_HINT);
        return new Line.Play(number, stepPattern);
    }

    private Line.Ask question(int number) {
        var path = cursor.path(PATH_DESCRIPTION);
        var answer =
                cursor.take("==")
                        ? Optional.of(valueReader.read())
                        : Optional.<ValuePattern>empty();
        cursor.expectEnd(
                "write a question as `ask: replica0.log`, or with its answer as `ask:"
                        + " replica0.log == [1, 2]`");
        return new Line.Ask(number, path, answer);
    }

    private StepPattern stepPattern() {
        if (cursor.take("lose:")) {
            return new StepPattern.Lose(packetPattern(), queuePosition());
        }
        if (cursor.take("double:")) {
            return new StepPattern.Doubled(packetPattern(), queuePosition());
        }
        if (cursor.take("crash:")) {
            var host = cursor.word("a host that crashes");
            return new StepPattern.Happens(
                    "crash", host, cursor.take("=>") ? effects() : List.of());
        }
        for (var kind : StepPattern.Happens.KINDS) {
            if (cursor.take(kind + ":")) {
                return new StepPattern.Happens(kind, cursor.rest());
            }
        }
        var host = cursor.word("a host that takes a step");
        if (!cursor.take(":")) {
            throw cursor.syntaxError(
                    "expected a step, note:, check:, ask:, start: or a fault such as lose:; "
                            + STEP_SYNTAX_HINT);
        }
        var action = cursor.word("an action");
        var parameters = cursor.take("(") ? valueReader.fields(")") : List.<Field>of();
        var received =
                cursor.take("<-") ? Optional.of(packetPattern()) : Optional.<PacketPattern>empty();
        var effects = cursor.take("=>") ? effects() : List.<StepPattern.Effect>of();
        return new StepPattern.Act(
                host.equals(StepPattern.Act.SHARED) ? Optional.empty() : Optional.of(host),
                action,
                parameters,
                received,
                effects);
    }

    private Optional<Integer> queuePosition() {
        return cursor.takeWord("at") ? Optional.of(number("a queue position")) : Optional.empty();
    }

    private Integer number(String description) {
        var word = cursor.word(description);
        try {
            return Integer.valueOf(word);
        } catch (NumberFormatException _) {
            throw cursor.syntaxError(
                    "expected %s (a non-negative integer), but found %s"
                            .formatted(description, word));
        }
    }

    private List<StepPattern.Effect> effects() {
        var effects = new ArrayList<StepPattern.Effect>();
        do {
            effects.add(effect());
        } while (cursor.takeWord("and"));
        return effects;
    }

    private StepPattern.Effect effect() {
        if (!cursor.takeWord("sends")) {
            return new StepPattern.Effect.Then(condition());
        }
        if (cursor.takeWord("nothing")) {
            return new StepPattern.Effect.SendsInAll(0);
        }
        if (cursor.nextIsNumber()) {
            int packets = number("a number of packets");
            if (!cursor.takeWord("in all")) {
                throw cursor.syntaxError(
                        "incomplete sends clause; write `sends 2 in all` or `sends host Message`");
            }
            return new StepPattern.Effect.SendsInAll(packets);
        }
        var to = host();
        return new StepPattern.Effect.Sends(to, message());
    }

    /// Consumes and returns the next word if it is a host name. A word that begins with an
    /// uppercase letter is a message type, and is not consumed.
    private Optional<String> host() {
        return cursor.nextIsWord() && !cursor.nextIsUpperCase()
                ? Optional.of(cursor.word("a host"))
                : Optional.empty();
    }

    private Optional<ValuePattern> message() {
        return cursor.nextIsUpperCase() ? Optional.of(valueReader.read()) : Optional.empty();
    }

    private PacketPattern packetPattern() {
        var source = host();
        var destination =
                cursor.take("->")
                        ? Optional.of(cursor.word("the destination host"))
                        : Optional.<String>empty();
        var pattern = new PacketPattern(source, destination, message());
        if (pattern.toString().isEmpty()) {
            throw cursor.syntaxError(
                    "expected a packet; write `source -> destination Message[field=value]`");
        }
        return pattern;
    }

    private Assertion assertion() {
        if (cursor.takeWord("not enabled")) {
            var stepPattern = stepPattern();
            var reason = cursor.takeWord("because") ? cursor.rest() : "";
            cursor.expectEnd(STEP_SYNTAX_HINT);
            return new Assertion.NotEnabled(
                    stepPattern, Optional.of(reason).filter(reasonText -> !reasonText.isEmpty()));
        }
        var assertion = positiveAssertion();
        cursor.expectEnd(
                "write one assertion per check: line, or join state conditions with `and`");
        return assertion;
    }

    private Assertion positiveAssertion() {
        if (cursor.takeWord("enabled")) {
            return new Assertion.Enabled(stepPattern());
        }
        if (cursor.takeWord("reaches")) {
            return new Assertion.Reaches(cursor.word("a goal"));
        }
        if (cursor.takeWord("violates")) {
            return new Assertion.Violates(cursor.word("a claim"));
        }
        if (cursor.takeWord("holds")) {
            return new Assertion.Holds(cursor.word("a claim"));
        }
        if (cursor.takeWord("stuck")) {
            return new Assertion.Stuck();
        }
        return cursor.takeWord("final") ? new Assertion.Finished() : stateAssertion();
    }

    private Assertion.OfState stateAssertion() {
        var conjuncts = new ArrayList<Assertion.OfState>();
        do {
            conjuncts.add(conjunct());
        } while (cursor.takeWord("and"));
        return conjuncts.size() == 1 ? conjuncts.getFirst() : new Assertion.All(conjuncts);
    }

    private Assertion.OfState conjunct() {
        if (cursor.takeWord("network has no")) {
            return new Assertion.NotInNetwork(packetPattern());
        }
        return cursor.takeWord("network has")
                ? new Assertion.InNetwork(packetPattern())
                : new Assertion.That(condition());
    }

    private Condition condition() {
        var path = cursor.path(PATH_DESCRIPTION);
        for (var comparison :
                List.of(
                        Comparison.IS,
                        Comparison.IS_NOT,
                        Comparison.AT_MOST,
                        Comparison.AT_LEAST,
                        Comparison.LESS,
                        Comparison.MORE)) {
            if (cursor.take(comparison.toString())) {
                return new Condition(path, comparison, valueReader.read());
            }
        }
        if (cursor.takeWord("has no")) {
            return new Condition(path, Comparison.HAS_NO, valueReader.read());
        }
        if (cursor.takeWord("has")) {
            return new Condition(path, Comparison.HAS, valueReader.read());
        }
        throw cursor.syntaxError(
                "expected a comparison after %s; use ==, !=, <, <=, >, >=, has or has no"
                        .formatted(path));
    }
}
