package dev.ironwright.testing;

import org.junit.jupiter.api.extension.Extension;

import java.time.Duration;

/// Lifts the default time limit of proofs, so that only their work limits decide a test.
///
/// JUnit registers this extension automatically, before it initializes any test class.
public final class UntimedProofs implements Extension {
    private static final String PROPERTY = "ironwright.proof.minutes";
    private static final long MINUTES = Duration.ofDays(365).toMinutes();

    public UntimedProofs() {
        System.setProperty(PROPERTY, Long.toString(MINUTES));
    }
}
