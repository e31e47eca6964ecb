package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.CheckpointException;

import java.nio.file.Path;
import java.util.regex.Pattern;

/// Converts the location of a checkpoint, a local path or a file system URL, to a [Path].
public final class CheckpointLocations {

    /// A scheme has at least two characters, unlike a Windows drive letter.
    private static final Pattern URL_PREFIX_PATTERN =
            Pattern.compile("\\p{Alpha}[\\p{Alnum}+.-]+:/");

    private CheckpointLocations() {}

    /// Returns whether a location is a URL, such as `hdfs:///search`.
    public static boolean isUrl(String location) {
        return URL_PREFIX_PATTERN.matcher(location).lookingAt();
    }

    /// Returns the path of a location. The [ClusterProvider] supplies the file system of a URL.
    ///
    /// @throws CheckpointException if the URL's file system is unavailable
    public static Path toPath(String location) {
        if (!isUrl(location)) {
            return Path.of(location);
        }
        return ClusterProvider.findProvider()
                .orElseThrow(() ->
                        new CheckpointException(
                                "the URL %s requires Apache Spark. Specify a local folder."
                                        .formatted(location)))
                .resolveUrl(location);
    }
}
