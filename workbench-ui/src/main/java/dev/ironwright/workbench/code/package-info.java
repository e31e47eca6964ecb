/// The Java editor control, with syntax highlighting and automatic indentation.
@NullMarked
package dev.ironwright.workbench.code;

import org.jspecify.annotations.NullMarked;
