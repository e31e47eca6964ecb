/// Automatic grading of student submissions, and packaging of course exercises (labs).
@NullMarked
package dev.ironwright.grader;

import org.jspecify.annotations.NullMarked;
