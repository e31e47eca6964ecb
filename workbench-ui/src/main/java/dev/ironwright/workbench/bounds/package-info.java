/// The form for a model's bounds, the claims to check and the search options.
///
/// Start at `SearchFormViewModel`. It builds the instance and the equivalent command line from
/// the same values, so the displayed command repeats the search. `StoredForm` keeps those
/// values for each model.
@NullMarked
package dev.ironwright.workbench.bounds;

import org.jspecify.annotations.NullMarked;
