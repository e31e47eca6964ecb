package dev.ironwright.workbench.trace.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.DiagramEvents;
import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.VisibleSequence;
import dev.ironwright.reports.Redeliveries;
import dev.ironwright.workbench.fixtures.Caches;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

class RedeliveryTest {
    private static final String SEND = "cache0 Miss";
    private static final String RECEIVE = "store0 Serve";

    @Test
    void duplicateIsLabelledInTheDiagramAndTheTerminal() {
        var run = Caches.run(SEND, RECEIVE, RECEIVE);
        assertEquals(
                List.of(
                        new DiagramEvents.EventNote(
                                3, 0, DiagramEvents.EventKind.REDELIVERY, "Get received again")),
                run.sequenceDiagram().events().notes());
        assertTrue(
                run.toTerminalText()
                        .contains("received again: a duplicate of the packet received at state 3"));
    }

    @Test
    void packetThatWasSentTwiceIsReceivedTwiceWithoutALabel() {
        var run = Caches.run(SEND, RECEIVE, SEND, RECEIVE);
        var diagram = run.sequenceDiagram();
        assertEquals(List.of(), diagram.events().notes());
        assertFalse(run.toTerminalText().contains("received again"));
        assertEquals(
                List.of(1, 3),
                diagram.arrows().stream()
                        .filter(it -> it.label().equals("Get"))
                        .map(SequenceDiagram.Arrow::sendRow)
                        .toList());
    }

    @Test
    void eachSendAccountsForOneLaterReceipt() {
        var run = Caches.run(SEND, SEND, RECEIVE, RECEIVE, RECEIVE, SEND, RECEIVE);
        assertEquals(Map.of(5, 4), Redeliveries.of(run.trace()));
    }

    @Test
    void hiddenStepLeavesNoLabel() {
        var diagram = Caches.run(SEND, RECEIVE, RECEIVE).sequenceDiagram();
        var visible = VisibleSequence.of(diagram).withoutActions(Set.of("Serve"));
        assertEquals(List.of(), visible.sequence().events().notes());
    }
}
