package dev.ironwright.protocols.loader.internal.source;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;

/// Identifies a file's content, even if it was replaced without a change of size or time.
public record FileVersion(String contentHash, long modifiedMillis) {

    /// The version of a folder, or of a file that cannot be read.
    public static final FileVersion NO_CONTENT = new FileVersion("", 0);

    /// The coarsest resolution of file times, which is that of FAT.
    private static final long TIME_RESOLUTION_MILLIS = 2_000;

    private static final Cache<Path, Reading> LATEST_READINGS =
            CacheBuilder.newBuilder().maximumSize(200_000).build();

    private record Reading(Map<String, Object> attributes, long startMillis, FileVersion version) {

        /// Every write sets the status change time, which programs cannot restore. Where the
        /// file system lacks it, a reading expires instead.
        boolean isValid(Map<String, Object> currentAttributes, long nowMillis) {
            return attributes.equals(currentAttributes)
                    && (attributes.get("ctime") instanceof FileTime changeTime
                            ? startMillis - changeTime.toMillis() > TIME_RESOLUTION_MILLIS
                            : nowMillis - startMillis < TIME_RESOLUTION_MILLIS);
        }
    }

    /// Returns the current version. Reads the content only if it may have changed.
    public static FileVersion of(Path file) {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        var attributeNames = (isUnix ? "unix:ctime," : "") + "size,lastModifiedTime,fileKey";
        long nowMillis = System.currentTimeMillis();
        try {
            var attributes = Files.readAttributes(file, attributeNames);
            var reading = LATEST_READINGS.getIfPresent(file);
            if (reading == null || !reading.isValid(attributes, nowMillis)) {
                reading = new Reading(attributes, nowMillis, read(file));
                LATEST_READINGS.put(file, reading);
            }
            return reading.version;
        } catch (IOException _) {
            return NO_CONTENT;
        }
    }

    private static FileVersion read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return NO_CONTENT;
        }
        var hash = MoreFiles.asByteSource(file).hash(Hashing.murmur3_128());
        return new FileVersion(hash.toString(), Files.getLastModifiedTime(file).toMillis());
    }
}
