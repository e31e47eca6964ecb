package dev.ironwright.grader;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.io.ByteSource;
import com.google.common.io.ByteStreams;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Lists the files in folders and zip archives. The files are readable until the scanner is
/// closed.
///
/// Entries are never extracted under their own names, so an archive cannot write to any path.
/// Anything that cannot be listed becomes an [Upload] with a problem.
final class UploadScanner implements AutoCloseable {

    private static final int MAX_FILES = 10_000;
    private static final int MAX_EXPORT_FILES = 200_000;
    private static final int MAX_PATH_LENGTH = 1024;
    private static final int MAX_ARCHIVES = 16;
    private static final long MAX_ARCHIVE_BYTES = 256L << 20;

    private final Closer closer = Closer.create();
    private int archiveCount;
    private long totalArchiveBytes;

    /// Lists a file, or the files in a folder, breadth first. Links in the folder are not followed.
    static List<Upload> listUploads(Path root) {
        var rootPathElements = List.of(CourseLab.fileNameOf(root.toAbsolutePath().normalize()));
        if (!Files.isDirectory(root)) {
            return List.of(
                    Files.isRegularFile(root)
                            ? fileUpload(rootPathElements, root)
                            : specialFileUpload(rootPathElements));
        }
        var uploads = new ArrayList<Upload>();
        var pendingFolders = new ArrayDeque<>(List.of(Map.entry(rootPathElements, root)));
        while (!pendingFolders.isEmpty()) {
            var folderEntry = pendingFolders.remove();
            var pathElements = folderEntry.getKey();
            uploads.add(Upload.of(concat(pathElements, List.of("")), ByteSource.empty()));
            try (var children = Files.list(folderEntry.getValue())) {
                var paths = children.limit(MAX_FILES + 1L).sorted().toList();
                if (uploads.size() + paths.size() > MAX_FILES) {
                    uploads.add(Upload.unusable(pathElements, tooManyFilesMessage(MAX_FILES)));
                    continue;
                }
                for (var path : paths) {
                    var childPathElements =
                            concat(pathElements, List.of(CourseLab.fileNameOf(path)));
                    if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
                        uploads.add(fileUpload(childPathElements, path));
                    } else if (Files.isDirectory(path, NOFOLLOW_LINKS)
                            && !Upload.isMetadata(childPathElements.getLast())) {
                        pendingFolders.add(Map.entry(childPathElements, path));
                    } else {
                        uploads.add(specialFileUpload(childPathElements));
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                uploads.add(
                        Upload.unusable(
                                pathElements, "the folder cannot be read: " + e.getMessage()));
            }
        }
        return uploads;
    }

    private static Upload fileUpload(List<String> pathElements, Path path) {
        return Upload.of(pathElements, MoreFiles.asByteSource(path));
    }

    private static Upload specialFileUpload(List<String> pathElements) {
        return Upload.unusable(pathElements, "links and special files are not read");
    }

    /// Lists a zip archive that holds the submissions of a whole class.
    List<Upload> listClassArchive(Path archive) throws IOException {
        return listZipEntries(List.of(), archive, MAX_EXPORT_FILES);
    }

    /// Replaces each zip archive with its entries, recursively.
    List<Upload> expandArchives(List<Upload> uploads) {
        var expandedUploads = new ArrayList<Upload>();
        for (var upload : uploads) {
            if (upload.unusableReason().isPresent() || upload.isMetadata()) {
                expandedUploads.add(upload);
            } else if (upload.isZip()) {
                expandedUploads.addAll(expandArchives(listZipEntries(upload)));
            } else if (upload.isNonZipArchive()) {
                expandedUploads.add(
                        Upload.unusable(
                                upload.pathElements(), "only zip archives are read; unpack it"));
            } else {
                expandedUploads.add(upload);
            }
        }
        return expandedUploads;
    }

    /// Lists the entries of one archive, without opening the archives among them.
    List<Upload> listZipEntries(Upload archive) {
        try {
            var zipEntries =
                    listZipEntries(archive.pathElements(), copyToTempFile(archive), MAX_FILES);
            return zipEntries.stream().allMatch(Upload::isFolder)
                    ? List.of(Upload.unusable(archive.pathElements(), "the archive is empty"))
                    : zipEntries;
        } catch (IOException e) {
            var problem = "the archive cannot be read: " + e.getMessage();
            return List.of(Upload.unusable(archive.pathElements(), problem));
        }
    }

    /// Copies a zip archive to a temporary file, because reading a zip directory requires
    /// random access.
    private Path copyToTempFile(Upload archive) throws IOException {
        if (++archiveCount > MAX_ARCHIVES) {
            throw new IOException("the submission has more than " + MAX_ARCHIVES + " archives");
        }
        var tempFile = Files.createTempFile("ironwright-upload", ".zip");
        closer.register(() -> Files.deleteIfExists(tempFile));
        try (var in = archive.content().openStream();
                var out = Files.newOutputStream(tempFile)) {
            totalArchiveBytes +=
                    ByteStreams.limit(in, Math.max(0, MAX_ARCHIVE_BYTES - totalArchiveBytes + 1))
                            .transferTo(out);
        }
        if (totalArchiveBytes > MAX_ARCHIVE_BYTES) {
            throw new IOException(
                    "the submission's archives exceed %s MiB".formatted(MAX_ARCHIVE_BYTES >> 20));
        }
        return tempFile;
    }

    private List<Upload> listZipEntries(List<String> parentPathElements, Path archive, int maxFiles)
            throws IOException {
        var zip = closer.register(openZip(archive));
        if (zip.size() > maxFiles) {
            throw new IOException(tooManyFilesMessage(maxFiles));
        }
        var entryNameCounts = HashMultiset.create(zip.stream().map(ZipEntry::getName).toList());
        var uploads = new ArrayList<Upload>();
        for (var entry : zip.stream().toList()) {
            if (entry.getName().length() > MAX_PATH_LENGTH) {
                throw new IOException(
                        "an entry's path exceeds %s characters".formatted(MAX_PATH_LENGTH));
            }
            // Some Windows tools separate path elements with backslashes.
            var path = entry.getName().replace('\\', '/');
            var entryPathElements =
                    Splitter.on('/')
                            .splitToStream(path.replaceAll("/+", "/"))
                            .filter(element -> !element.equals("."))
                            .toList();
            if (entryPathElements.stream().allMatch(String::isEmpty)) {
                continue;
            }
            var pathElements = concat(parentPathElements, entryPathElements);
            if (entryPathElements.contains("..") || path.matches("(?s)(/|[A-Za-z]:/).*")) {
                uploads.add(
                        Upload.unusable(
                                concat(parentPathElements, List.of(path)),
                                "the path points outside the archive"));
            } else if (entryNameCounts.count(entry.getName()) > 1) {
                uploads.add(Upload.unusable(pathElements, "the archive repeats this name"));
            } else {
                uploads.add(Upload.of(pathElements, new ZipEntrySource(zip, entry)));
            }
        }
        return uploads;
    }

    /// Opens a zip file. Decodes the entry names as UTF-8 or, if that fails, as IBM437, the
    /// zip format's original encoding.
    private static ZipFile openZip(Path archive) throws IOException {
        try {
            return new ZipFile(archive.toFile());
        } catch (ZipException _) {
            try {
                return new ZipFile(archive.toFile(), Charset.forName("IBM437"));
            } catch (ZipException e) {
                throw new IOException(
                        "it is damaged, encrypted or not a zip file (%s)".formatted(e.getMessage()),
                        e);
            }
        }
    }

    private static String tooManyFilesMessage(int maxFiles) {
        return "the limit of %s files is exceeded".formatted(maxFiles);
    }

    private static List<String> concat(List<String> prefix, List<String> suffix) {
        return Stream.concat(prefix.stream(), suffix.stream()).toList();
    }

    @Override
    public void close() {
        try {
            closer.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete a temporary archive", e);
        }
    }

    /// The content of a zip entry. Verifies the checksum, which [ZipFile] does not.
    private static final class ZipEntrySource extends ByteSource {

        private final ZipFile zip;
        private final ZipEntry entry;

        ZipEntrySource(ZipFile zip, ZipEntry entry) {
            this.zip = zip;
            this.entry = entry;
        }

        @Override
        public InputStream openStream() throws IOException {
            return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    int bytesRead = super.read(buffer, offset, length);
                    if (bytesRead < 0 && getChecksum().getValue() != entry.getCrc()) {
                        throw new ZipException("the archive is damaged (wrong checksum)");
                    }
                    return bytesRead;
                }
            };
        }
    }
}
