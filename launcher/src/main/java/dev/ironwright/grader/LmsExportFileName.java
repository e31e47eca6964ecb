package dev.ironwright.grader;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file or folder name in a Canvas or Moodle export.
///
/// @param studentPrefix the part that all uploads of one student share
/// @param studentName the student's or group's name; empty if grading is anonymous
/// @param studentId Canvas's user id or Moodle's participant id; empty for Moodle's default group
/// @param attachmentId Canvas's attachment id, which grows with each upload; otherwise 0
/// @param uploadedFileName the name of the uploaded file; empty for a Moodle folder
record LmsExportFileName(
        String studentPrefix,
        String studentName,
        String studentId,
        boolean isLate,
        long attachmentId,
        String uploadedFileName) {

    private static final String ATTACHMENT_REGEX =
            "_(?:(?<attachment>\\d{1,18})_|(?=(?:text|link)\\.html$))(?<file>.+)";

    /// The formats of Moodle's `mod_assign\downloader`, and of Canvas's `ContentZipper` (anonymous
    /// and named) and `QuizSubmissionZipper`.
    private static final List<Pattern> NAME_PATTERNS =
            List.of(
                    Pattern.compile(
                            "(?<prefix>(?<student>.+?)(?:_(?<id>\\d+))?)"
                                    + "_assignsubmission_[a-z0-9]+(?:_(?<file>.*))?"),
                    Pattern.compile(
                            "(?<prefix>(?<late>LATE_)?anon_(?<id>[A-Za-z0-9]{5}))"
                                    + ATTACHMENT_REGEX),
                    Pattern.compile(
                            "(?<prefix>(?<student>.*?\\D)(?<id>\\d+))_question_\\d+"
                                    + ATTACHMENT_REGEX),
                    Pattern.compile(
                            "(?<prefix>(?<student>.*?)(?<late>_(?:LATE|late))?_(?<id>\\d+))"
                                    + ATTACHMENT_REGEX));

    static Optional<LmsExportFileName> parse(String name) {
        return NAME_PATTERNS.stream()
                .map(pattern -> pattern.matcher(name))
                .filter(Matcher::matches)
                .findFirst()
                .map(matcher ->
                        new LmsExportFileName(
                                prefixWithoutLateMarker(matcher),
                                groupOrEmpty(matcher, "student"),
                                groupOrEmpty(matcher, "id"),
                                !groupOrEmpty(matcher, "late").isEmpty(),
                                Long.parseLong("0" + groupOrEmpty(matcher, "attachment")),
                                groupOrEmpty(matcher, "file")));
    }

    /// Returns the part of a Canvas file name that identifies the student. The `LATE` marker
    /// is removed, so that a student's late and on-time uploads have the same prefix.
    private static String prefixWithoutLateMarker(Matcher matcher) {
        var studentPrefix = groupOrEmpty(matcher, "prefix");
        return groupOrEmpty(matcher, "late").isEmpty()
                ? studentPrefix
                : studentPrefix.substring(0, matcher.start("late"))
                        + studentPrefix.substring(matcher.end("late"));
    }

    boolean isFromCanvas() {
        return attachmentId > 0;
    }

    private static String groupOrEmpty(Matcher matcher, String groupName) {
        var groupText =
                matcher.namedGroups().containsKey(groupName) ? matcher.group(groupName) : null;
        return groupText == null ? "" : groupText;
    }
}
