package dev.ironwright.launcher.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;

/// Tests that the labs of weeks 3, 4, 7, 8 and 9 give their solutions full marks, and deduct
/// points for each bug that the lessons describe.
class LabsTest {

    private static final int MOST_STATES = 200_000;

    @ParameterizedTest
    @ValueSource(strings = {"claims", "two-phase-commit", "raft", "sharding", "view-changes"})
    void theSolutionPassesEveryLevel(String name) throws IOException {
        var lab = Answers.to(name, MOST_STATES);
        var outcomes = lab.outcomes(lab.solution());
        assertTrue(outcomes.stream().allMatch(Outcome::passed), outcomes::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    two-phase-commit | Participant(next, next, false)     | Participant(next, self.disk(), false)       | holds violated holds violated
                    two-phase-commit | Participant(next, next, self.asked()) | Participant(next, self.disk(), self.asked()) | holds violated holds violated
                    two-phase-commit | self.prepared().size() < all.size() | self.prepared().isEmpty()                  | violated violated violated violated
                    two-phase-commit | Decision.COMMIT;                    | Decision.COMMIT; if (true) return to(new CommitLab.Coordinator(made, self.disk(), self.prepared())).broadcast(all, new CommitLab.Decided(made)); | holds violated holds violated
                    two-phase-commit | Decision.ABORT;                     | Decision.ABORT; if (true) return to(new CommitLab.Coordinator(made, self.disk(), self.prepared())).broadcast(at.hosts(CommitLab.Participant.class), new CommitLab.Decided(made)); | holds violated holds violated
                    two-phase-commit | return to(self).send(in.source(), new CommitLab.Decided(self.decision())) | return stay() | holds holds deadlock holds
                    two-phase-commit | return skip("has not decided yet")  | return to(self).send(in.source(), new CommitLab.Decided(CommitLab.Decision.ABORT)) | violated violated violated violated
                    raft | if (entries.getLast() != self.term()) return skip("the entry is of an older term"); | {} | holds holds violated holds
                    raft | return behind ? to(next) : to(next).send      | return to(next).send | violated violated violated violated
                    raft | ask.lastTerm() < self.lastTerm()              | false                | violated violated violated violated
                    raft | && ask.length() < self.log().size();          | && false;            | violated violated holds holds
                    raft | startsWith(self.log(), theirs) ? self.log()   | startsWith(self.log(), theirs) ? theirs | violated violated violated violated
                    raft | Same(term, theirs.size())                     | Same(term, log.size())                  | error error error violated
                    raft | if (term < self.term()) return skip("has heard of a newer term"); | {} | violated violated violated violated
                    raft | if (term < self.term())                       | if (term <= self.term())                | unreached unreached holds holds
                    sharding | Account(false, now.balance(), payment, now.moves()) | Account(true, now.balance(), payment, now.moves()) | violated violated violated violated
                    sharding | Account(false, now.balance(), payment, now.moves()) | Account(false, 0, 0, 0)                    | violated violated violated violated
                    sharding | account.moves() <= accounts.get(key).moves() | accounts.get(key).here()                         | violated violated violated violated
                    sharding | Account(true, now.balance(), payment, now.moves() + 1) | Account(true, now.balance(), 0, now.moves() + 1) | violated violated violated violated
                    sharding | now.moves() + 1                              | now.moves()                                      | unreached unreached unreached violated
                    sharding | if (!now.here()) return skip("does not have all of them"); | if (!self.accounts().get(keys.from()).here()) return skip("has not"); | holds violated violated violated
                    view-changes | if (view < self.view()) | if (view < self.followed()) | passed violated violated violated violated
                    view-changes | if (view < self.view()) | if (view <= self.view())    | passed unreached unreached unreached unreached
                    view-changes | .thenComparingInt(want -> want.log().size())) | )     | passed violated violated violated violated
                    view-changes | comparingInt(ViewLab.Want::followed) | comparingInt((ViewLab.Want want) -> want.log().size()) | passed holds holds violated violated
                    view-changes | Want(next, self.followed() | Want(next, self.view()    | passed holds holds violated violated
                    view-changes | Replica(next, self.followed(), self.log() | Replica(next, self.followed(), List.of() | passed holds holds violated violated
                    """)
    void aMistakeCostsTheLevelThatFindsIt(String name, String right, String wrong, String verdicts)
            throws IOException {
        var lab = Answers.to(name, MOST_STATES);
        assertEquals(verdicts, String.join(" ", lab.verdicts(lab.with(right, wrong))));
    }
}
