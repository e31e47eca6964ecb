package dev.ironwright.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Prints the base seed and share when a test fails. JUnit registers this extension automatically.
public final class SeedReporter implements TestWatcher {

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        var share = System.getProperty(Seeds.SHARE_PROPERTY);
        var shareOption = share == null ? "" : " -D" + Seeds.SHARE_PROPERTY + "=" + share;
        System.err.println(
                context.getRequiredTestClass().getSimpleName()
                        + "."
                        + context.getRequiredTestMethod().getName()
                        + " failed with -D"
                        + Seeds.SEED_PROPERTY
                        + "="
                        + Seeds.baseSeed()
                        + shareOption);
    }
}
