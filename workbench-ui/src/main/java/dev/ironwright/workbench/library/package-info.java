/// The library sidebar, which lists built-in protocols and recently opened files.
@NullMarked
package dev.ironwright.workbench.library;

import org.jspecify.annotations.NullMarked;
