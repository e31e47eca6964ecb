package dev.ironwright.grader;

/// The author of a submission, as far as the submission's file name reveals it.
///
/// @param id the Canvas or Moodle id; otherwise the submission's name without an extension
/// @param name the name in a Canvas or Moodle export; otherwise the same as the id
/// @param submittedLate whether Canvas marked the submission as late
public record Student(String id, String name, boolean submittedLate) {

    /// Identifies the student from the name of a submitted file or folder.
    static Student fromUploadName(String uploadName) {
        return LmsExportFileName.parse(uploadName)
                .map(exportName ->
                        new Student(
                                exportName.studentId(),
                                exportName.studentName(),
                                exportName.isLate()))
                .orElseGet(() -> withName(withoutExtension(uploadName)));
    }

    static Student withName(String name) {
        return new Student(name, name, false);
    }

    static String withoutExtension(String uploadName) {
        return uploadName.replaceFirst("(?i)(?<=.)\\.(zip|(java|scenario)(\\.txt)?)$", "");
    }
}
