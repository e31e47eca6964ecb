package dev.ironwright.explorer;

/// Reports whether a search used partial-order reduction, and why.
///
/// @param reduced true if interleavings were pruned; counts then cover only the visited states,
///   and traces may not be shortest
/// @param why an explanatory sentence for the user
public record PartialOrderUse(boolean reduced, String why) {

    /// Indicates that the reduction was not requested.
    public static final PartialOrderUse NONE =
            new PartialOrderUse(false, "All interleavings are explored.");
}
