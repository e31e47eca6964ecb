package dev.ironwright.runtime.internal.io;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Replaces an encoded value. It must not modify its argument.
public interface Rewriter {

    /// Returns the replacement.
    ///
    /// @throws IOException if the value has no replacement
    byte[] apply(byte[] value) throws IOException;

    static List<byte[]> all(List<byte[]> values, Rewriter rewriter) throws IOException {
        var results = new ArrayList<byte[]>();
        for (var value : values) {
            results.add(rewriter.apply(value));
        }
        return results;
    }
}
