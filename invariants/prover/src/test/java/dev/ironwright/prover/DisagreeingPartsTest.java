package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.unsound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

/// Tests models on which the prover once disagreed with javac, the loader or the checker.
@Tag("integration")
class DisagreeingPartsTest {

    private static final ProofRequest NO_SEARCH =
            ProofRequest.DEFAULT.withCounterexampleSearch(false);
    private static final ProofRequest LEARNS =
            ProofRequest.DEFAULT.withProperties(List.of("LearnsInTime"));

    private static Verdict.Violated violationOf(ProofReport report) {
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, report.outcome());
        return assertInstanceOf(Verdict.Violated.class, outcome.search().verdict());
    }

    @Test
    void losingOrIgnoringAPacketDoesNotMeetItsDeadline() throws IOException {
        var lossy = unsound("Notice");
        var reliable = edited(lossy, "UNORDERED_LOSSY", "UNORDERED");
        var ignoring = edited(reliable, "return to(new Backup(true));", "return stay();");

        TestModels.assertProved(TestModels.prove(reliable, LEARNS));
        for (var source : List.of(lossy, ignoring)) {
            assertEquals(
                    List.of(),
                    violationOf(TestModels.prove(source, LEARNS)).trace().last().network());
            assertFalse(
                    TestModels.prove(source, LEARNS.withCounterexampleSearch(false)).isProved());
        }
    }

    @Test
    void timelyWalksKeepAnAssumedConstraint() throws IOException {
        var request = ProofRequest.DEFAULT.withProperties(List.of("AlwaysShort"));
        assertInstanceOf(
                ProofOutcome.Undecided.class,
                TestModels.prove(unsound("Queue"), request).outcome());

        var tooStrict = unsound("Queue").replaceFirst("(?s)(Timed \\{.*?)<= 3", "$1<= 1");
        assertEquals("AlwaysShort", violationOf(TestModels.prove(tooStrict, request)).property());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "self.cache.get(0) instanceof String reply",
                "java.util.Optional.of(0).map(self.cache::get).isPresent()",
                "java.util.Optional.of(0).map(it -> { var reply = self.cache.get(it); return reply;"
                        + " }).isPresent()"
            })
    void operationThatToleratesAnOpaqueNullIsRejected(String test) throws IOException {
        var source = edited(unsound("Replies"), "self.cache.get(0) instanceof String reply", test);
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Unsupported.class,
                        TestModels.prove(source, NO_SEARCH).outcome());
        assertTrue(outcome.construct().contains("a test for null"), outcome::toString);
    }

    @Test
    void returnedLookupIsADoubtAndAnEvidentValueIsNot() throws IOException {
        var unused =
                edited(
                        unsound("Replies"),
                        "self.cache.get(0) instanceof String reply",
                        "self.cache.get(self.served - 1).equals(\"\") || true");
        assertTrue(
                TestModels.prove(unused, NO_SEARCH)
                        .findings()
                        .objections()
                        .toString()
                        .contains("null (Replies.java:10)"));

        var present =
                edited(
                        unsound("Replies"),
                        "return replies.get(request);",
                        "return replies.isEmpty() ? \"\" : \"ok\" + request;");
        var report = TestModels.prove(present, NO_SEARCH);
        TestModels.assertProved(report);
        assertEquals(List.of(), report.findings().objections());
    }

    @Test
    void castThatMayWrapIsExactOnlyWithinItsRange() throws IOException {
        assertNotEquals("proved", TestModels.prove(unsound("Stamps"), NO_SEARCH).outcome().label());

        var guarded =
                edited(unsound("Stamps"), "<= 0 ?", "<= 0 || (stamp >> 16) > Integer.MAX_VALUE ?");
        TestModels.assertProved(TestModels.prove(guarded, NO_SEARCH));
    }
}
