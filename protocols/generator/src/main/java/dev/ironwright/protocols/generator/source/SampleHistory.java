package dev.ironwright.protocols.generator.source;

import com.google.common.base.Splitter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/// Reads what the samples' jar records about earlier releases. That data is not in the samples'
/// sources, because people copy them.
public final class SampleHistory {

    private SampleHistory() {}

    /// Returns a protocol's current code digest followed by the compatible ones, or nothing.
    public static List<String> codeDigests(Class<?> protocolClass) {
        var digests = readCompatibleCode().getProperty(protocolClass.getName(), "");
        return Splitter.on(' ').omitEmptyStrings().splitToList(digests);
    }

    /// Returns the table with which a protocol's refactored methods keep its code digest.
    public static Optional<String> refactorings(Class<?> protocolClass) {
        var path = "/META-INF/ironwright/refactorings/" + protocolClass.getName() + ".properties";
        return Optional.ofNullable(SampleHistory.class.getResource(path))
                .map(_ -> SharedSources.readResource(path));
    }

    private static Properties readCompatibleCode() {
        var properties = new Properties();
        try (var in =
                SampleHistory.class.getResourceAsStream(
                        "/META-INF/ironwright/compatible-code.properties")) {
            if (in != null) {
                properties.load(in);
            }
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
