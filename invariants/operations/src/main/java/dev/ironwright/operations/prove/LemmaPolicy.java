package dev.ironwright.operations.prove;

/// The lemmas that a proof may use.
public enum LemmaPolicy {
    /// Only those of the model.
    DECLARED,
    /// Those of the model, and those that a search finds if they do not suffice.
    SEARCH,
    /// Only the requested claims, and the lemmas that a search finds.
    INFER;

    public static LemmaPolicy searchingIf(boolean searches) {
        return searches ? SEARCH : DECLARED;
    }
}
