/// The Java editor control, with syntax highlighting and automatic indentation.
///
/// Start at `JavaCodeEditor`. This package works on tokens and brackets, so it responds at
/// once and accepts incomplete code. Whatever needs the compiler is in the package `source`.
@NullMarked
package dev.ironwright.workbench.code;

import org.jspecify.annotations.NullMarked;
