package dev.ironwright.invariants.report;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Embeds a checksum in a generated text file, so that a command can detect user edits before
/// overwriting it. Line endings are ignored, because version control may convert them.
public final class FileChecksum {

    private static final String PLACEHOLDER = "00000000";
    private static final Pattern CHECKSUM =
            Pattern.compile("(ironwright-checksum(?:\":\"|: ))([0-9a-f]{8})");
    private static final Pattern CHECKSUM_ENTRY =
            Pattern.compile(
                    "\"ironwright-checksum\":\"[0-9a-f]{8}\",|# ironwright-checksum: .*\\R");

    private FileChecksum() {}

    /// Inserts the checksum as a JSON member after the first occurrence of `marker`.
    public static String inJson(String marker, String text) {
        int position = text.indexOf(marker) + marker.length();
        var checksumMember = "\"ironwright-checksum\":\"" + PLACEHOLDER + "\",";
        return fillInChecksum(
                text.substring(0, position) + checksumMember + text.substring(position));
    }

    /// Appends the checksum as a `#` comment.
    public static String inRemark(String text) {
        return fillInChecksum(without(text) + "# ironwright-checksum: " + PLACEHOLDER + "\n");
    }

    /// Appends the checksum as a comment.
    ///
    /// @param commentSyntax a comment line in the file's syntax, with `%s` for the checksum
    public static String in(String text, String commentSyntax) {
        return fillInChecksum(
                text + commentSyntax.formatted("ironwright-checksum: " + PLACEHOLDER) + "\n");
    }

    private static String fillInChecksum(String text) {
        return CHECKSUM.matcher(text).replaceFirst("$1" + checksum(text));
    }

    /// Returns whether the text contains a checksum that matches its contents.
    public static boolean isWhole(String text) {
        var matcher = CHECKSUM.matcher(text);
        return matcher.find()
                && matcher.group(2)
                        .equals(checksum(CHECKSUM.matcher(text).replaceFirst("$1" + PLACEHOLDER)));
    }

    /// Returns the text without its checksum.
    public static String without(String text) {
        return CHECKSUM_ENTRY.matcher(text).replaceFirst("");
    }

    private static String checksum(String text) {
        var crc = new CRC32C();
        crc.update(text.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
