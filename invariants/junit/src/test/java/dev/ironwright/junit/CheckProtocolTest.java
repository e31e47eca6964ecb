package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ironwright.explorer.Order;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

class CheckProtocolTest {

    /// Run by the tests below, and not by the build, which leaves out nested classes: some fail.
    static final class OnMethods {

        @CheckProtocol(Ticket.class)
        void passesForCorrectProtocol() {}

        @CheckProtocol(value = Ticket.class, variant = "keeps-it", search = Order.SYMBOLIC)
        void findsTheSeededBugSymbolically() {}

        @CheckProtocol(value = Ticket.class, variant = "keeps-it")
        void findsTheSeededBug() {}

        @CheckProtocol(
                value = Ticket.class,
                set = "hosts=2",
                network = Network.UNORDERED_DUPLICATING)
        void failsOnDuplicatingNetwork() {}
    }

    @CheckProtocol(value = Ticket.class, expect = "deadlock")
    static final class OnAClass {

        @Test
        void methodIsSkippedWhenClassLevelCheckFails() {}
    }

    @Test
    void annotatedMethodsRunAsTests() {
        var summary = run(OnMethods.class);
        assertEquals(3, summary.getTestsSucceededCount());
        assertEquals(1, summary.getTestsFailedCount());
        assertFails(summary, "Violated: OneTicket[a=host0, b=host1]");
    }

    @Test
    void failingClassLevelCheckPreventsTheTestsOfTheClassFromStarting() {
        var summary = run(OnAClass.class);
        assertEquals(0, summary.getTestsStartedCount());
        assertFails(summary, "Holds: ");
    }

    private static void assertFails(TestExecutionSummary summary, String beginning) {
        var message = String.valueOf(summary.getFailures().getFirst().getException().getMessage());
        assertTrue(message.startsWith(beginning), message);
    }

    private static TestExecutionSummary run(Class<?> tests) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(tests));
        LauncherFactory.create().execute(request.build(), listener);
        return listener.getSummary();
    }
}
