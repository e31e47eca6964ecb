package dev.ironwright.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Prints the base seed when a test fails. JUnit registers this extension automatically.
public final class SeedReporter implements TestWatcher {

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        System.err.println(
                context.getRequiredTestClass().getSimpleName()
                        + "."
                        + context.getRequiredTestMethod().getName()
                        + " failed with -D"
                        + Seeds.SEED_PROPERTY
                        + "="
                        + Seeds.baseSeed());
    }
}
