package dev.ironwright.launcher.grading;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file or folder name in a Canvas or Moodle export.
///
/// @param prefix the part that all uploads of one student share
/// @param student the student's or group's name; empty if grading is anonymous
/// @param id Canvas's user id or Moodle's participant id; empty for Moodle's default group
/// @param attachment Canvas's attachment id, which grows with each upload; otherwise 0
/// @param file the name of the uploaded file; empty for a Moodle folder
record ExportName(
        String prefix, String student, String id, boolean late, long attachment, String file) {

    private static final String ATTACHMENT =
            "_(?:(?<attachment>\\d{1,18})_|(?=(?:text|link)\\.html$))(?<file>.+)";

    /// The formats of Moodle's `mod_assign\downloader`, and of Canvas's `ContentZipper` (anonymous
    /// and named) and `QuizSubmissionZipper`.
    private static final List<Pattern> FORMATS =
            List.of(
                    Pattern.compile(
                            "(?<prefix>(?<student>.+?)(?:_(?<id>\\d+))?)"
                                    + "_assignsubmission_[a-z0-9]+(?:_(?<file>.*))?"),
                    Pattern.compile(
                            "(?<prefix>(?<late>LATE_)?anon_(?<id>[A-Za-z0-9]{5}))" + ATTACHMENT),
                    Pattern.compile(
                            "(?<prefix>(?<student>.*?\\D)(?<id>\\d+))_question_\\d+" + ATTACHMENT),
                    Pattern.compile(
                            "(?<prefix>(?<student>.*?)(?<late>_(?:LATE|late))?_(?<id>\\d+))"
                                    + ATTACHMENT));

    static Optional<ExportName> parse(String name) {
        return FORMATS.stream()
                .map(format -> format.matcher(name))
                .filter(Matcher::matches)
                .findFirst()
                .map(match ->
                        new ExportName(
                                prefix(match),
                                group(match, "student"),
                                group(match, "id"),
                                !group(match, "late").isEmpty(),
                                Long.parseLong("0" + group(match, "attachment")),
                                group(match, "file")));
    }

    /// Returns the part of a Canvas file name that identifies the student. The `LATE` marker
    /// is removed, so that a student's late and on-time uploads have the same prefix.
    private static String prefix(Matcher match) {
        var prefix = group(match, "prefix");
        return group(match, "late").isEmpty()
                ? prefix
                : prefix.substring(0, match.start("late")) + prefix.substring(match.end("late"));
    }

    boolean isCanvas() {
        return attachment > 0;
    }

    private static String group(Matcher match, String name) {
        var text = match.namedGroups().containsKey(name) ? match.group(name) : null;
        return text == null ? "" : text;
    }
}
