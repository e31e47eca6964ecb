package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;

/// Shows that checked configurations execute the code that otherwise only servers run.
class ServerCodeReachTest {

    /// Inserts a statement that throws under a condition, and expects the search to reach it.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    iron-rsl:server-settings ~ return new Reply(retry.client(), retry.seqno(), text); ~ text.startsWith("2")
                    iron-rsl:full-tables     ~ return new Answered(this, new Reply(client, ~ true
                    iron-rsl:full-tables     ~ return quota.allows(values, ~ !quota.allows(values, ((KeyValue) stateAndResponse.state()).values())
                    iron-rsl:full-tables     ~ if (storedReply == null) next = ~ !sessionTable(next.replies()).evictions().isEmpty()
                    iron-kv:full-store       ~ var sender = rejection.isPresent() ~ rejection.isPresent()
                    iron-kv:string-keys      ~ var map = self.delegationMap().withOwner(delegate ~ !delegate.table().strings().isEmpty()
                    iron-kv:large-replies    ~ return total <= MAX_TOTAL_CHARS; ~ total > MAX_TOTAL_CHARS
                    raft-service:full-tables ~ if (next.size() > sessions.size()) ~ !sessionTable(next).evictions().isEmpty()
                    raft-service:full-tables ~ return quota.allows(values, ~ !quota.allows(values, execution.values())
                    raft-service:full-tables ~ long index = log.base(); ~ true
                    """)
    void searchReaches(String name, String statement, String condition) {
        var loaded =
                EditedSamples.load(
                        name,
                        statement,
                        "if (" + condition + ") throw new IllegalStateException(\"reached\"); $0");
        var instance =
                loaded.model().within(loaded.variant().orElseThrow().settings(), Optional.empty());

        var verdict = Checker.check(instance, Plan.DEFAULT, new Control(), _ -> {}).verdict();

        assertTrue(
                assertInstanceOf(Verdict.Failed.class, verdict)
                        .mistake()
                        .what()
                        .contains("reached"));
    }

    @Test
    void ironKvRejectsTheKeyThatNoRangeContains() {
        var model = Loader.load("iron-kv").model();

        assertThrows(
                IllegalArgumentException.class,
                () -> model.within(Map.of("keys", "1,2147483647"), Optional.empty()));
    }
}
