package dev.ironwright.reports;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Embeds a checksum in a generated text file, so that a command can detect user edits before
/// overwriting it. Line endings are ignored, because version control may convert them.
public final class FileChecksum {

    private static final String CHECKSUM_PLACEHOLDER = "00000000";
    private static final Pattern CHECKSUM_PATTERN =
            Pattern.compile("(ironwright-checksum(?:\":\"|: ))([0-9a-f]{8})");
    private static final Pattern CHECKSUM_ENTRY_PATTERN =
            Pattern.compile(
                    "\"ironwright-checksum\":\"[0-9a-f]{8}\",|# ironwright-checksum: .*\\R");

    private FileChecksum() {}

    /// Inserts the checksum as a JSON member after the first occurrence of `marker`.
    public static String insertIntoJson(String marker, String text) {
        int insertionIndex = text.indexOf(marker) + marker.length();
        var checksumMember = "\"ironwright-checksum\":\"" + CHECKSUM_PLACEHOLDER + "\",";
        return fillInChecksum(
                text.substring(0, insertionIndex)
                        + checksumMember
                        + text.substring(insertionIndex));
    }

    /// Appends the checksum as a `#` comment.
    public static String appendAsHashComment(String text) {
        return fillInChecksum(
                removeChecksum(text) + "# ironwright-checksum: " + CHECKSUM_PLACEHOLDER + "\n");
    }

    /// Appends the checksum as a comment.
    ///
    /// @param commentSyntax a comment line in the file's syntax, with `%s` for the checksum
    public static String appendAsComment(String text, String commentSyntax) {
        return fillInChecksum(
                text
                        + commentSyntax.formatted("ironwright-checksum: " + CHECKSUM_PLACEHOLDER)
                        + "\n");
    }

    private static String fillInChecksum(String text) {
        return CHECKSUM_PATTERN.matcher(text).replaceFirst("$1" + computeChecksum(text));
    }

    /// Returns whether the text contains a checksum that matches its contents.
    public static boolean hasValidChecksum(String text) {
        var matcher = CHECKSUM_PATTERN.matcher(text);
        return matcher.find()
                && matcher.group(2)
                        .equals(
                                computeChecksum(
                                        CHECKSUM_PATTERN
                                                .matcher(text)
                                                .replaceFirst("$1" + CHECKSUM_PLACEHOLDER)));
    }

    /// Returns the text without its checksum.
    public static String removeChecksum(String text) {
        return CHECKSUM_ENTRY_PATTERN.matcher(text).replaceFirst("");
    }

    private static String computeChecksum(String text) {
        var crc = new CRC32C();
        crc.update(text.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
