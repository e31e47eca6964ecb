package dev.ironwright.samples.ironkv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.document.CounterexampleWriter;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Under the round-robin scheduler, a host receives only in its turn. Without `fairLoss`, the
/// network may lose every copy of a message between those turns.
@Tag("extended")
class BusyReceiverTest {

    @Test
    void everyMessageIsAcknowledgedOnlyUnderFairLoss() {
        var sources =
                Loader.sources("iron-kv").files().stream()
                        .map(it -> new SourceFile(it.name(), it.text().replace(".fairLoss()", "")))
                        .toList();
        var withoutFairLoss = Loader.compile(sources);
        for (var packets : List.of("1", "2")) {
            var unfair = check(withoutFairLoss.model(), packets);
            var fair = check(Model.of(IronKv.class), packets);
            assertInstanceOf(Verdict.NotLive.class, unfair.verdict());
            assertInstanceOf(Verdict.HoldsWithin.class, fair.verdict());
            assertEquals(unfair.census().distinct(), fair.census().distinct());
            assertTrue(mentionsFairLoss(unfair, withoutFairLoss));
        }
    }

    @Test
    void lassoThatFairLossAllowsHasNoHint() {
        var loaded = Loader.load("iron-kv:hears-no-ack");
        var report = check(loaded.model(), "2");
        assertInstanceOf(Verdict.NotLive.class, report.verdict());
        assertFalse(mentionsFairLoss(report, loaded));
    }

    private static boolean mentionsFairLoss(Report report, Loaded loaded) {
        return CounterexampleWriter.toDocument(report, loaded.sources())
                .toString()
                .contains("fairLoss()");
    }

    private static Report check(Model model, String packets) {
        var settings =
                Map.of(
                        "lossy", "true",
                        "clients", "0",
                        "keys", "1",
                        "underWay", packets,
                        "scheduler", "round_robin");
        var instance =
                model.claiming(List.of("EveryMessageIsAcknowledged"))
                        .within(settings, Optional.empty());
        return LivenessChecker.check(instance, Plan.DEFAULT, new Control(), _ -> {}).report();
    }
}
