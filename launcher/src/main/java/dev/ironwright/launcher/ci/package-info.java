/// Reports for continuous integration, in JUnit XML and SARIF.
///
/// A command converts its result to `CiFinding`s, one for each claim, and `JUnitXml` and
/// `SarifJson` both format that list.
@NullMarked
package dev.ironwright.launcher.ci;

import org.jspecify.annotations.NullMarked;
