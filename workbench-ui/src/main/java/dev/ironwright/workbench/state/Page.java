package dev.ironwright.workbench.state;

/// The pages of the main window.
public enum Page {
    START,
    MODEL,
    SEARCH,

    EXPLORE,
    CLAIMS,
    /// The Implementation page. Stored settings contain this name.
    CLUSTER
}
