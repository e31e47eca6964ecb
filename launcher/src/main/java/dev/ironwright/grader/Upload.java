package dev.ironwright.grader;

import com.google.common.io.ByteSource;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A file that a student uploaded, on disk or inside a zip archive.
///
/// @param pathElements the path elements, starting with the submission's own file or folder; the
///     last one is empty if the upload only records that a folder exists
/// @param unusableReason the reason why the file cannot be used, if it is known without reading it
record Upload(List<String> pathElements, ByteSource content, Optional<String> unusableReason) {

    private static final Set<String> METADATA_FILE_NAMES =
            Set.of("__macosx", "thumbs.db", "desktop.ini");
    private static final Pattern NON_ZIP_ARCHIVE_NAME =
            Pattern.compile("(?is).*\\.(7z|rar|tar|tgz|gz|bz2|xz|zst)");

    Upload {
        pathElements = List.copyOf(pathElements);
    }

    static Upload of(List<String> pathElements, ByteSource content) {
        return new Upload(pathElements, content, Optional.empty());
    }

    static Upload unusable(List<String> pathElements, String unusableReason) {
        return new Upload(pathElements, ByteSource.empty(), Optional.of(unusableReason));
    }

    String path() {
        return String.join("/", pathElements);
    }

    /// Returns the file name that the student chose, without a prefix added by Canvas or Moodle.
    String fileName() {
        return LmsExportFileName.parse(pathElements.getLast())
                .map(LmsExportFileName::uploadedFileName)
                .orElse(pathElements.getLast());
    }

    boolean isFolder() {
        return pathElements.getLast().isEmpty();
    }

    boolean isZip() {
        return pathElements.getLast().toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    boolean isNonZipArchive() {
        return NON_ZIP_ARCHIVE_NAME.matcher(pathElements.getLast()).matches();
    }

    /// Tests whether the file is a hidden or system file, or is in such a folder.
    boolean isMetadata() {
        return pathElements.stream().skip(1).anyMatch(Upload::isMetadata);
    }

    static boolean isMetadata(String name) {
        // A path that points outside its archive is kept as one name, and must be reported.
        return (name.startsWith(".") && !name.contains("/"))
                || METADATA_FILE_NAMES.contains(name.toLowerCase(Locale.ROOT));
    }

    /// Returns this upload with a path relative to its outermost folder or archive.
    Upload withoutOutermostFolder() {
        return new Upload(pathElements.subList(1, pathElements.size()), content, unusableReason);
    }
}
