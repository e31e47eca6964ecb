package dev.ironwright.protocols.generator.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.generator.steps.AssignmentSequencer.Assignment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AssignmentSequencerTest {
    private static Assignment sum(String field, String... operands) {
        return new Assignment(field, field, "int", String.join(" + ", operands), Set.of(operands));
    }

    @Test
    void swapOfLaterFieldsUsesATemporaryWhenTheFirstFieldIsNotInvolved() {
        assertEquals(
                List.of("int nextB = a + c;", "a = a;", "c = b;", "b = nextB;"),
                AssignmentSequencer.toSequentialStatements(
                        List.of(sum("a", "a"), sum("b", "a", "c"), sum("c", "b"))));
    }

    @Test
    void fieldsThatAllReadEachOtherNeedSeveralTemporaries() {
        assertEquals(
                List.of(
                        "int nextA = b + c;",
                        "int nextB = a + c;",
                        "c = a + b;",
                        "a = nextA;",
                        "b = nextB;"),
                AssignmentSequencer.toSequentialStatements(
                        List.of(sum("a", "b", "c"), sum("b", "a", "c"), sum("c", "a", "b"))));
    }
}
