package dev.ironwright.launcher.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;

/// Tests that the Paxos lab gives its solution full marks and deducts points for each bug.
class PaxosLabTest {

    @Test
    void theSolutionPassesEveryLevel() throws IOException {
        var lab = Answers.to("paxos", 1_000_000);
        assertEquals("holds holds holds holds", String.join(" ", lab.verdicts(lab.solution())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    .orElse(self.wish())                | .map(_ -> self.wish()).orElse(self.wish()) | holds violated violated violated
                    new PaxosLab.Promise(ballot, self.last()) | new PaxosLab.Promise(ballot, Optional.empty()) | holds violated violated violated
                    .size() * 2 <= acceptors            | .size() * 2 < acceptors - 1 | holds violated violated violated
                    cast.vote().equals(vote)            | cast.vote().value() == vote.value() | holds violated holds holds
                    .max(Comparator                     | .min(Comparator             | holds holds violated holds
                    PaxosLab.Acceptor(vote.ballot(), Optional.of(vote)) | PaxosLab.Acceptor(self.promised(), Optional.of(vote)) | holds holds violated violated
                    vote.ballot() < self.promised()     | vote.ballot() <= self.promised() | unreached unreached unreached unreached
                    """)
    void aMistakeCostsTheLevelThatFindsIt(String right, String wrong, String verdicts)
            throws IOException {
        var lab = Answers.to("paxos", 1_000_000);
        assertEquals(verdicts, String.join(" ", lab.verdicts(lab.with(right, wrong))));
    }
}
