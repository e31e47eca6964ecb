/// Commands that package labs and grade submissions.
@NullMarked
package dev.ironwright.launcher.cli.course;

import org.jspecify.annotations.NullMarked;
