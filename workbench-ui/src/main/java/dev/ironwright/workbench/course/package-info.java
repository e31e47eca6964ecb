/// The course in the window: the list of lessons, and a lab's instructions and grade.
///
/// `LabViewModel` calls the grader through `CourseService`, which the launcher implements, so
/// the window and the `grade` command give the same points.
@NullMarked
package dev.ironwright.workbench.course;

import org.jspecify.annotations.NullMarked;
