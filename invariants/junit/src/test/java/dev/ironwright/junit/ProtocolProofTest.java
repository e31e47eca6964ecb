package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.junit.bell.Bell;
import dev.ironwright.junit.dial.Dial;
import dev.ironwright.junit.lamps.Lamps;
import dev.ironwright.junit.stuck.Stuck;
import dev.ironwright.junit.turnstile.Turnstile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;

/// Tests proofs as JUnit assertions.
class ProtocolProofTest {

    @Tag("extended")
    @Test
    void claimThatNeedsAMaximumIsProvedOnlyIfTheMaximumIsKept() {
        ProtocolProof.of(Turnstile.class).keepMaximum("limit").run();
        ProtocolProof.of(Turnstile.class).property("NeverNegative").seed(1).run();

        var failure =
                assertThrows(
                        AssertionFailedError.class,
                        () -> ProtocolProof.assertProved(Turnstile.class));
        assertTrue(
                failure.getMessage().contains("Enter preserves WithinCapacity"),
                failure::getMessage);
    }

    @Tag("integration")
    @Test
    void seededBugFailsWithItsCounterexampleUnlessItIsExpected() {
        var proof = ProtocolProof.of(Ticket.class).variant("keeps-it");
        var failure = assertThrows(AssertionFailedError.class, proof::run);
        assertTrue(failure.getMessage().startsWith("Violated: OneTicket"), failure::getMessage);
        assertTrue(failure.getMessage().contains("HandOn"), failure::getMessage);
        assertEquals("violated", failure.getActual().getValue());

        proof.expect("violated:OneTicket").run();
    }

    @Tag("extended")
    @Test
    void livenessClaimWithOtherBoundsIsAttemptedToo() {
        ProtocolProof.of(Bell.class).run();
        var failure =
                assertThrows(
                        AssertionFailedError.class, ProtocolProof.of(Bell.class).liveness()::run);
        assertTrue(failure.getMessage().startsWith("Not live: Rings"), failure::getMessage);
    }

    @Tag("integration")
    @Test
    void livenessIsProvedOnlyUnderFairness() {
        ProtocolProof.of(Lamps.class).liveness().set("fair=true").run();
        var failure =
                assertThrows(
                        AssertionFailedError.class, ProtocolProof.of(Lamps.class).liveness()::run);
        assertTrue(failure.getMessage().startsWith("Not live: LightsUp"), failure::getMessage);
    }

    @Tag("integration")
    @Test
    void vacuousProofFails() {
        ProtocolProof.of(Stuck.class).run();
        var failure =
                assertThrows(
                        AssertionFailedError.class, ProtocolProof.of(Stuck.class).liveness()::run);
        assertTrue(failure.getMessage().contains("but Finishes is vacuous"), failure::getMessage);
        ProtocolProof.of(Stuck.class).liveness().accept(Doubt.Kind.VACUOUS).run();
    }

    @Tag("integration")
    @Test
    void passingProofPrintsTheClaimThatItSawFail() {
        var originalErr = System.err;
        var output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            ProtocolProof.of(Turnstile.class).property("NeverNegative").run();
        } finally {
            System.setErr(originalErr);
        }
        var text = output.toString(StandardCharsets.UTF_8);
        assertTrue(text.contains("A sampled state violates WithinCapacity"), text);
    }

    @Tag("extended")
    @Test
    void proofWithHostsPrintsTheWholeResult() {
        var originalErr = System.err;
        var output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            ProtocolProof.of(Ticket.class).hosts().run();
        } finally {
            System.setErr(originalErr);
        }
        var text = output.toString(StandardCharsets.UTF_8);
        assertTrue(text.contains("Overall: the model is proved to satisfy "), text);
        assertTrue(text.contains("the exported hosts are proved equal to the model;"), text);
    }

    @Test
    void missingProverIsReportedWithTheDependencyToAdd() throws Exception {
        try (var classLoader = new ClassLoaderWithoutProver()) {
            var assertProved =
                    classLoader
                            .loadClass(ProtocolProof.class.getName())
                            .getMethod("assertProved", Class.class);
            var cause =
                    assertThrows(
                                    InvocationTargetException.class,
                                    () -> assertProved.invoke(null, Ticket.class))
                            .getCause();
            assertInstanceOf(IllegalStateException.class, cause);
            assertTrue(cause.getMessage().contains("dev.ironwright:ironwright-operations"));
        }
    }

    /// Loads this module's classes again, and hides its optional dependencies from them.
    private static final class ClassLoaderWithoutProver extends URLClassLoader {
        ClassLoaderWithoutProver() {
            super(
                    new URL[] {
                        ProtocolProof.class.getProtectionDomain().getCodeSource().getLocation()
                    },
                    ProtocolProof.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.contains(".operations.prove.") || name.contains(".ironwright.prover.")) {
                throw new ClassNotFoundException(name);
            }
            return name.startsWith("dev.ironwright.junit.")
                    ? findClass(name)
                    : super.loadClass(name, resolve);
        }
    }

    @Tag("integration")
    @Test
    void testedContractIsAcceptedOnlyOnRequest() {
        var failure =
                assertThrows(
                        AssertionFailedError.class, () -> ProtocolProof.assertProved(Dial.class));

        assertTrue(
                failure.getMessage().startsWith("Proved, assuming 1 tested contract"),
                failure::getMessage);
        ProtocolProof.of(Dial.class).expect("proved-assuming-contracts").run();
        ProtocolProof.of(Dial.class).accept(Doubt.Kind.TESTED_CONTRACT).run();
    }
}
