/// The course in the window: the list of lessons, and a lab's instructions and grade.
@NullMarked
package dev.ironwright.workbench.course;

import org.jspecify.annotations.NullMarked;
