/// Automatic grading of student submissions, and packaging of course exercises (labs).
///
/// `LabJsonParser` reads a `CourseLab`, and `ClassSubmissions` finds each student's files.
/// Submitted code may hang or exit, so `Grader` runs each submission in its own JVM, in a
/// `Sandbox` where one is available. There, `SubmissionGrader` grades each level; start at
/// that class.
///
/// A submission must not pass by weakening the check. `GradedModel` therefore substitutes only
/// the required files into the handout, and `SubmissionRules` rejects changes such as an added
/// constraint. Every uploaded file appears in an `UploadReport`, so none is ignored silently.
///
/// `Handout` and `LabArchive` produce the students' copy, without solutions and hidden claims.
@NullMarked
package dev.ironwright.grader;

import org.jspecify.annotations.NullMarked;
