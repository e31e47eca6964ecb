package dev.ironwright.workbench.claims;

/// The operations of the proof view. All work on the selected claims and lemmas.
public enum ProofMethod {
    PROVE("Prove", "Prove the selected claims for all values of the bounds"),
    INFER_AND_PROVE(
            "Infer and prove",
            "Prove the selected claims from new lemmas, ignoring saved and unselected ones"),
    CHECK_INDUCTION(
            "Check induction",
            "Check that every action preserves the selected invariants, within the bounds"),
    INFER_LEMMAS(
            "Infer lemmas",
            "Find lemmas that make the selected invariants inductive, within the bounds");

    private final String label;
    private final String helpText;

    ProofMethod(String label, String helpText) {
        this.label = label;
        this.helpText = helpText;
    }

    String label() {
        return label;
    }

    String helpText() {
        return helpText;
    }

    /// Returns true if the result covers only the bounds of the Model page.
    public boolean isBounded() {
        return this == CHECK_INDUCTION || this == INFER_LEMMAS;
    }
}
