/// Commands that package labs and grade submissions.
///
/// The work is in `dev.ironwright.grader`. `WindowCourse` offers the same grader to the
/// window, which cannot depend on this module.
@NullMarked
package dev.ironwright.launcher.cli.course;

import org.jspecify.annotations.NullMarked;
