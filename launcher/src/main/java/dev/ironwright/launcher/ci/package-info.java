/// Reports for continuous integration, in JUnit XML and SARIF.
@NullMarked
package dev.ironwright.launcher.ci;

import org.jspecify.annotations.NullMarked;
