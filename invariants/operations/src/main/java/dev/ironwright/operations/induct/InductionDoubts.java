package dev.ironwright.operations.induct;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.reports.document.SourceWarnings;

import java.util.ArrayList;
import java.util.List;

/// Derives the doubts about an induction check or an inference. Only a success has any.
public final class InductionDoubts {
    private InductionDoubts() {}

    public static List<Doubt> of(Loaded model, InductionReport report) {
        return report.isInductive() ? SourceWarnings.of(model).doubts() : List.of();
    }

    /// @param isConfirmed whether the lemmas are inductive when they are compiled into the model
    static List<Doubt> of(
            Loaded model,
            List<String> propertyNames,
            InferenceOutcome outcome,
            boolean isConfirmed) {
        if (!(outcome instanceof InferenceOutcome.Inductive found)) {
            return List.of();
        }
        var doubts = new ArrayList<>(SourceWarnings.of(model).doubts());
        if (!found.withheldLemmas().isEmpty()) {
            doubts.add(
                    new Doubt(
                            Doubt.Kind.UNCONFIRMED_LEMMAS,
                            propertyNames,
                            "The printed lemmas may not be inductive without those that are"
                                    + " withheld. Infer them again at the bounds where those are"
                                    + " false, or write the missing lemmas yourself."));
        } else if (!isConfirmed) {
            // The confirmation comes last, so it also fails if the tests at other bounds were cut
            // short.
            doubts.add(
                    new Doubt(
                            Doubt.Kind.UNCONFIRMED_LEMMAS,
                            propertyNames,
                            "The printed lemmas were not confirmed, so they may not be inductive,"
                                + " or be false at other bounds. Allow more time, or add them to"
                                + " the model and check them there."));
        }
        return List.copyOf(doubts);
    }
}
