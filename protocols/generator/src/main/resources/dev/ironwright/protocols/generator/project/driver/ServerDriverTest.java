package protocol;

import dev.ironwright.junit.ImplementationCheck;

import org.junit.jupiter.api.Test;

import java.util.List;

class ServerDriverTest {

    /// Covers each host's transitions at small bounds, then takes random walks at larger ones.
    @Test
    void serversFollowTheModel() {
        var small = new Replication.Bounds(2, List.of("a", "b"), 1);
        var large = new Replication.Bounds(3, List.of("a", "b", "c", "d"), 2);
        ImplementationCheck.of(new Replication(), small, ServerDriver::new)
                .walks(large, 100, 50)
                .run();
    }
}
