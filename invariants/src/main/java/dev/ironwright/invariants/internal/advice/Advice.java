package dev.ironwright.invariants.internal.advice;

/// A phrase of a message that names a command or an option. It has the terminal's words, unless
/// a front end with other controls supplies a [Wording].
public enum Advice {
    SEARCH_FOR_LEMMAS("let prove search for lemmas, as it does by default"),
    SAVE_LEMMAS("paste these lemmas, or add --save-lemmas"),
    REPLACE_LEMMAS("run prove with --infer --save-lemmas"),
    INCREASE_TIME_LIMIT("Increase --max-time"),
    PROVE_LEMMA("prove it with --property"),
    SELECT_CLAIM("name it with --property"),
    SELECT_LIVENESS("use --liveness"),
    SELECT_CLAIM_TO_WORK_ON("--assume-lemmas needs --property, which names the claim to work on"),
    SHOW_OTHER_CLAIM("use --property NAME --assume-lemmas. --format json has all of them"),
    KEEP_MAXIMUM("assume it with --keep-maximum %s"),
    STOP_ASSUMING("run prove without --assume-lemmas"),
    CHECK_REFINEMENT("Add --property %s to induct"),
    SEED_CANNOT_HELP(", so another --seed will not help"),
    TRY_ANOTHER_SEED(" try another --seed,"),
    CHECK_LIVENESS_AT_BOUNDS("try liveness with --set NAME=VALUE"),
    SEARCH_AT_BOUNDS(" with --set NAME=VALUE"),
    WITH_FIXED_BOUNDS("with --set"),
    CHECK_ON_NETWORK("Run check with --network %s"),
    DISABLE_SYMMETRY("use --symmetry off"),
    USE_INFERENCE("Use infer"),
    USE_ESTIMATE("Run ./ironwright estimate"),
    WITH_SEARCH("with check"),
    WITH_INDUCTION("with induct"),
    INDUCTION_NAME("induct"),
    PROVER_NAME("prove");

    private final String terminalTemplate;

    Advice(String terminalTemplate) {
        this.terminalTemplate = terminalTemplate;
    }

    String terminalTemplate() {
        return terminalTemplate;
    }

    /// Returns the phrase in the current wording. Do not keep it in a constant.
    public String text(Object... arguments) {
        return Wording.current().templateOf(this).formatted(arguments);
    }
}
