package dev.ironwright.workbench.run;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.invariants.internal.advice.Wording;

import java.util.function.Supplier;

/// The window's words for advice, in which controls replace the terminal's commands and options.
public final class ControlWording {

    private static final Wording WORDING = new Wording(ControlWording::templateOf);

    private ControlWording() {}

    /// Runs a task whose messages name the window's controls.
    public static <T> T during(Supplier<T> task) {
        return WORDING.bindings().call(task::get);
    }

    private static String templateOf(Advice advice) {
        return switch (advice) {
            case SEARCH_FOR_LEMMAS -> "select Search for lemmas under Options";
            case SAVE_LEMMAS -> "click Save lemmas";
            case REPLACE_LEMMAS ->
                    "choose Infer and prove under More, and then click Replace saved lemmas";
            case INCREASE_TIME_LIMIT -> "Increase Time limit under Options";
            case PROVE_LEMMA -> "select it and click Prove";
            case SELECT_CLAIM, SHOW_OTHER_CLAIM -> "select it in the table";
            case SELECT_LIVENESS -> "select a liveness claim";
            case SELECT_CLAIM_TO_WORK_ON -> "Select the claim to work on";
            case KEEP_MAXIMUM -> "select Assume %s under Options";
            case STOP_ASSUMING -> "clear Assume the other invariants, and click Prove";
            case CHECK_REFINEMENT -> "Select %s and click Prove";
            case SEED_CANNOT_HELP, TRY_ANOTHER_SEED -> "";
            case CHECK_LIVENESS_AT_BOUNDS -> "set them on the Model page, and click Check";
            case SEARCH_AT_BOUNDS -> ": set them on the Model page, and click Check";
            case WITH_FIXED_BOUNDS -> "in Fixed bounds, under Options";
            case CHECK_ON_NETWORK -> "Click Check with the Model page's Network set to %s";
            case DISABLE_SYMMETRY -> "set Symmetry to off on the Model page";
            case USE_INFERENCE -> "Choose Infer lemmas under More";
            case USE_ESTIMATE -> "Press F8 (Estimate the size)";
            case WITH_SEARCH -> "with Check";
            case WITH_INDUCTION -> "by induction";
            case INDUCTION_NAME -> "Check induction";
            case PROVER_NAME -> "the prover";
        };
    }
}
