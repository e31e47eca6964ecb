package dev.ironwright.operations.explore;

import java.util.List;

/// How far a search for an answer may go.
public sealed interface SearchScope {
    SearchScope CHECKED_BOUNDS = new Within(List.of());

    /// The checked bounds, changed by each of these settings in turn.
    record Within(List<Setting> raisedBounds) implements SearchScope {}

    /// Everything that a user can do by hand. Such a search is never exhaustive.
    record BeyondBounds() implements SearchScope {}

    /// A value of a bound.
    ///
    /// @param value in command-line syntax
    /// @param isMaximum whether the value is a number that the user can exceed
    record Setting(String name, String value, boolean isMaximum) {
        /// Returns a text such as `terms ≤ 3`.
        public String text() {
            return name + (isMaximum ? " ≤ " : " = ") + (value.isEmpty() ? "none" : value);
        }
    }
}
