package dev.ironwright.samples.ironkv;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

/// Checks IronKV's safety claims while a client's session may end at any time.
class SessionEndTest {

    public static final class Leaving
            implements Protocol<Bounds>,
                    HostActions,
                    ClientActions,
                    DeliveryInvariants,
                    ServiceClaims {
        @Override
        public Setup setup(Bounds bounds) {
            return new IronKv().setup(bounds);
        }

        record Leave() implements HostAction<Client> {
            @Override
            public Outcome<Client> step(Client self, Local at) {
                return to(self).broadcast(at.hosts(Host.class), new Ack(Ack.END_OF_SESSION));
            }
        }

        /// The runtime delivers nothing after the end of a session, unless it is `careless`.
        record Fence(Change<Host> host, Packet<Frame> in, Bounds bounds) implements StepConstraint {
            @Override
            public boolean holds() {
                return bounds.careless()
                        || host.before().receivedRequests().isEmpty()
                        || host.before().sd().tombstone(in.source()) > 0;
            }
        }
    }

    private static Verdict check(boolean careless) {
        var settings =
                Map.of("hosts", "1", "shards", "0", "ignores", "false", "careless", "" + careless);
        return Checker.check(
                        Model.of(Leaving.class).within(settings, Optional.empty()),
                        Plan.DEFAULT,
                        new Control(),
                        Progress.Listener.SILENT)
                .verdict();
    }

    @Test
    void claimsHoldOnlyIfNothingIsDeliveredAfterSessionEnds() {
        var fenced = check(false);
        assertInstanceOf(Verdict.Holds.class, fenced, fenced::toString);
        assertTrue(check(true).counterexample().isPresent());
    }
}
