package dev.ironwright.invariants.report;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// A checksum in a text, by which a command knows what it wrote from what somebody changed since.
///
/// Line ends do not count, since version control may change them.
public final class Seal {

    private static final String ZEROS = "00000000";
    private static final Pattern SUM =
            Pattern.compile("(ironwright-checksum(?:\":\"|: ))([0-9a-f]{8})");
    private static final Pattern WHOLE =
            Pattern.compile(
                    "\"ironwright-checksum\":\"[0-9a-f]{8}\",|# ironwright-checksum: .*\\R");

    private Seal() {}

    /// The text with a seal in its first JSON object that begins so.
    public static String inJson(String beginning, String text) {
        int at = text.indexOf(beginning) + beginning.length();
        var sum = "\"ironwright-checksum\":\"" + ZEROS + "\",";
        return filled(text.substring(0, at) + sum + text.substring(at));
    }

    /// The text with a seal in a remark at its end.
    public static String inRemark(String text) {
        return filled(without(text) + "# ironwright-checksum: " + ZEROS + "\n");
    }

    /// The text with a seal in a remark at its end.
    ///
    /// @param remark a line that its language ignores, with `%s` for the seal
    public static String in(String text, String remark) {
        return filled(text + remark.formatted("ironwright-checksum: " + ZEROS) + "\n");
    }

    private static String filled(String text) {
        return SUM.matcher(text).replaceFirst("$1" + sum(text));
    }

    /// True of a text that has a seal, and that nobody changed since.
    public static boolean isWhole(String text) {
        var found = SUM.matcher(text);
        return found.find()
                && found.group(2).equals(sum(SUM.matcher(text).replaceFirst("$1" + ZEROS)));
    }

    /// The text as it was before it had a seal.
    public static String without(String text) {
        return WHOLE.matcher(text).replaceFirst("");
    }

    private static String sum(String text) {
        var sum = new CRC32C();
        sum.update(text.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
