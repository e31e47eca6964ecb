package dev.ironwright.invariants.report;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Embeds a checksum in a generated text file, so that a command can detect user edits before
/// overwriting it. Line endings are ignored, because version control may convert them.
public final class FileChecksum {

    private static final String ZEROS = "00000000";
    private static final Pattern CHECKSUM =
            Pattern.compile("(ironwright-checksum(?:\":\"|: ))([0-9a-f]{8})");
    private static final Pattern CHECKSUM_ENTRY =
            Pattern.compile(
                    "\"ironwright-checksum\":\"[0-9a-f]{8}\",|# ironwright-checksum: .*\\R");

    private FileChecksum() {}

    /// Inserts the checksum as a JSON member after the first occurrence of `beginning`.
    public static String inJson(String beginning, String text) {
        int position = text.indexOf(beginning) + beginning.length();
        var sum = "\"ironwright-checksum\":\"" + ZEROS + "\",";
        return fillIn(text.substring(0, position) + sum + text.substring(position));
    }

    /// Appends the checksum as a `#` comment.
    public static String inRemark(String text) {
        return fillIn(without(text) + "# ironwright-checksum: " + ZEROS + "\n");
    }

    /// Appends the checksum as a comment.
    ///
    /// @param remark a comment line in the file's syntax, with `%s` for the checksum
    public static String in(String text, String remark) {
        return fillIn(text + remark.formatted("ironwright-checksum: " + ZEROS) + "\n");
    }

    private static String fillIn(String text) {
        return CHECKSUM.matcher(text).replaceFirst("$1" + sum(text));
    }

    /// Returns whether the text contains a checksum that matches its contents.
    public static boolean isWhole(String text) {
        var found = CHECKSUM.matcher(text);
        return found.find()
                && found.group(2).equals(sum(CHECKSUM.matcher(text).replaceFirst("$1" + ZEROS)));
    }

    /// Returns the text without its checksum.
    public static String without(String text) {
        return CHECKSUM_ENTRY.matcher(text).replaceFirst("");
    }

    private static String sum(String text) {
        var sum = new CRC32C();
        sum.update(text.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
