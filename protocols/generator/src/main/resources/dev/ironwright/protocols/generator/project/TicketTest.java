package protocol;

import static dev.ironwright.junit.ProtocolCheck.assertHolds;

import dev.ironwright.junit.ProtocolCheck;

import org.junit.jupiter.api.Test;

class TicketTest {

    @Test
    void holds() {
        assertHolds(new Ticket());
    }

    /// Verifies that the checker finds the bug in `Ticket.keeps-it.variant`.
    @Test
    void theSeededBugIsFound() {
        ProtocolCheck.of(new Ticket()).variant("keeps-it").run();
    }
}
