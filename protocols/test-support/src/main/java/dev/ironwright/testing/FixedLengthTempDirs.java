package dev.ironwright.testing;

import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;

/// Creates the `@TempDir` folders of all tests with names of one length.
///
/// The JDK's temporary names vary in length. A message that contains such a path would be wrapped
/// at a different word in a few runs, and a test that expects one wrapping would fail only then.
public final class FixedLengthTempDirs implements TempDirFactory {

    /// The smallest number that has as many digits as [Long#MAX_VALUE].
    private static final long SMALLEST_SUFFIX = 1_000_000_000_000_000_000L;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
            throws IOException {
        var digits = ThreadLocalRandom.current().nextLong(SMALLEST_SUFFIX, Long.MAX_VALUE);
        return Files.createDirectory(
                Path.of(System.getProperty("java.io.tmpdir"), "junit-" + digits));
    }
}
