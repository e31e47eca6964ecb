package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.Records;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests how typed answers are judged, and which states they uncover.
class AnswerKeyTest {
    enum Hue {
        RED,
        GREEN,
        DARK_BLUE
    }

    record Vote(int ballot, Hue value) {}

    record Entry(int term, int index) {}

    record Sample(
            Set<Hue> chosen,
            Set<Hue> rejected,
            Optional<Vote> newest,
            Optional<Vote> oldest,
            Hue status,
            int commit,
            boolean held,
            List<Integer> requests,
            Entry last,
            List<Vote> votes,
            Map<Hue, Integer> counts,
            String remark) {}

    private static final Sample SAMPLE =
            new Sample(
                    Set.of(Hue.RED),
                    Set.of(),
                    Optional.of(new Vote(1, Hue.RED)),
                    Optional.empty(),
                    Hue.DARK_BLUE,
                    0,
                    true,
                    List.of(1, 3),
                    new Entry(2, 5),
                    List.of(new Vote(1, Hue.RED), new Vote(2, Hue.GREEN)),
                    Map.of(Hue.RED, 2),
                    "two words");

    private static final List<String> CARD_LABELS =
            List.of("heard RED in 1", "no vote", "RED chosen", "log empty", "DARK BLUE in 2");

    private static AnswerKey keyFor(String fieldName) {
        var field =
                Records.components(Sample.class).stream()
                        .filter(it -> it.getName().equals(fieldName))
                        .findFirst()
                        .orElseThrow();
        return new AnswerKey(
                "host0." + fieldName,
                Records.get(field, SAMPLE),
                new AnswerTypes(List.of()).convert(field.getGenericType()),
                CARD_LABELS);
    }

    /// Each row has a field, then its correct, incorrect and malformed answers.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    chosen   | RED;red;{RED};[Red];RED chosen;RED is chosen. | none;{};green;RED and GREEN;{RED, GREEN} | 1;not RED;RED GREN;no RED;?
                    chosen   | {red, RED} | ∅;nothing | RED or GREEN;RED in 7;{RED: 1}
                    rejected | none;None;{};[ ];nothing;∅;empty set | RED | 0;banana;not none
                    newest   | RED in 1;heard RED in 1;(1, RED);1 red;ballot 1, value red | RED in 2;no vote;none | RED;1;(ballot=1);RED in 1 or 2
                    newest   | (value=red, ballot=1);Vote[ballot=1, value=RED] | green 1;(ballot=2, value=RED) | (ballot=RED, value=1);RED GREEN 1
                    oldest   | none;no vote;{} | RED in 1 | RED;0
                    status   | DARK_BLUE;dark blue;dark-blue;{DARK_BLUE};DARK BLUE in 2 | red | blue;none;RED, GREEN
                    commit   | 0;zero;none;commit: 0;log empty;00 | 1;-1;99999999999999999999 | RED;0.5;0 or 1;< 0;0 1
                    held     | true;Yes;held: true | false;no | 1;yes and no;not true;tr ue
                    requests | [1, 3];1, 3;1 3;requests: [1, 3] | 3, 1;1;none;[1, 3, 3] | RED;1 to 3
                    last     | 2, 5;index 5, term 2;index=5 term=2 | 5, 2;index 2, term 5 | 2;2, 5, 7
                    votes    | RED in 1, GREEN in 2;(ballot=1, value=red), (ballot=2, value=GREEN) | GREEN in 2, RED in 1 | RED
                    counts   | {RED: 2};{red: 2} | {RED: 1};none;{} | {2: RED};RED
                    remark   | two words | two;other words | ''
                    """)
    void quizAnswerIsJudgedCorrectIncorrectOrNotUnderstoodByItsValue(
            String fieldName,
            String correctAnswers,
            String incorrectAnswers,
            String malformedAnswers) {
        var answerKey = keyFor(fieldName);
        Map.of(
                        AnswerKey.Verdict.CORRECT,
                        correctAnswers,
                        AnswerKey.Verdict.INCORRECT,
                        incorrectAnswers,
                        AnswerKey.Verdict.NOT_UNDERSTOOD,
                        malformedAnswers)
                .forEach((verdict, answers) -> {
                    for (var answer : answers.split(";", -1)) {
                        if (!answer.isEmpty()) {
                            assertEquals(verdict, answerKey.judge(answer), answer);
                        }
                    }
                });
        assertEquals(
                AnswerKey.Verdict.CORRECT, answerKey.judge(answerKey.correctPattern().toString()));
    }

    @Test
    void answerFormatHintDependsOnTheFieldTypeButNotItsValue() {
        assertEquals(keyFor("chosen").formHint(), keyFor("rejected").formHint());
        assertEquals(
                "Write the ballot and value, such as (ballot=7, value=DARK_BLUE), or none.",
                keyFor("oldest").formHint());
        assertEquals(keyFor("oldest").formHint(), keyFor("newest").formHint());
        assertEquals(List.of("RED", "GREEN", "DARK_BLUE"), keyFor("status").choices());
    }

    private static QuizReplay quiz(String body) {
        var scenario = Scenario.parse("quiz", "Quiz\n\nmodel: parcels\n\n" + body);
        return QuizReplay.of(
                new ScenarioReplayer(Parcels.within()).replayRevealingAnswers(scenario), List.of());
    }

    private static final String DELIVERY =
            "sender0: Hand(weight=2)\nporter0: Take <- sender0 Parcel => sends nothing\n";

    @ParameterizedTest
    @CsvSource({
        "porter0.taken.size, one, a number",
        "porter0.weight, 2, a number",
        "porter0.taken.last.remark, nothing, 'the String as the model prints it, or none'",
        "porter0.taken[0].weight, weight 2, a number",
        "porter0.known, Sender0, 'a set, such as {porter0}, or none'"
    })
    void fieldPathInAQuestionDeterminesTheExpectedAnswerType(
            String path, String answer, String form) {
        var answerKey =
                quiz(DELIVERY + "ask: " + path).questions().getFirst().answerKey().orElseThrow();
        assertEquals(AnswerKey.Verdict.CORRECT, answerKey.judge(answer));
        assertEquals("Write " + form + ".", answerKey.formHint());
    }

    @Test
    void stateThatAQuestionAsksAboutIsHiddenUntilTheCorrectAnswerIsRecorded() {
        var replay = quiz(DELIVERY + "ask: porter0.known");
        var question = replay.firstUnsolvedQuestion().orElseThrow();
        assertEquals("porter0 receives Parcel from sender0", question.lastStepText());
        assertEquals(1, replay.visibleReplay().trace().orElseThrow().length());
        assertEquals(2, replay.withLeadingSteps().visibleReplay().trace().orElseThrow().length());
        var answeredReplay = replay.withCorrectAnswer(question).visibleReplay();
        assertEquals(3, answeredReplay.trace().orElseThrow().length());
        assertTrue(answeredReplay.scenario().toText().contains("ask: porter0.known == {sender0}"));
    }

    @Test
    void answerInScenarioFileIsWrongIfItGivesAnElementInsteadOfTheSet() {
        assertEquals(
                AnswerGrade.WRONG,
                quiz(DELIVERY + "ask: porter0.known == sender0")
                        .visibleReplay()
                        .questions()
                        .getFirst()
                        .grade());
    }
}
