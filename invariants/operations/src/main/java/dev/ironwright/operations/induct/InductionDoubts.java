package dev.ironwright.operations.induct;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.UncheckedClaims;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.StatelessClaims;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.document.SourceWarnings;

import java.util.ArrayList;
import java.util.List;

/// Derives the doubts about an induction check or an inference. Only a success has any.
public final class InductionDoubts {
    private InductionDoubts() {}

    /// Returns the doubts about an induction check.
    ///
    /// @param namedClaims the invariants that the user has selected; empty for all of the model's
    public static List<Doubt> of(Loaded model, InductionReport report, List<String> namedClaims) {
        if (!report.isInductive()) {
            return List.of();
        }
        var requested =
                namedClaims.isEmpty()
                        ? model.model().claims().stream()
                                .filter(it ->
                                        it.is(Invariant.class)
                                                || it.is(Witnessed.class)
                                                || it.is(StepInvariant.class))
                                .map(ClaimType::name)
                                .toList()
                        : namedClaims;
        var checked =
                Values.concat(
                        Values.map(
                                report.initiationResults(),
                                InductionReport.Initiation::invariantName),
                        Values.map(
                                report.implications(), InductionReport.Implication::propertyName));
        var unchecked =
                UncheckedClaims.doubts(
                        requested,
                        checked,
                        _ ->
                                new UncheckedClaims.Cause(
                                        "induction does not support step invariants",
                                        "Attempt a proof instead, or select only invariants"));
        var stateless =
                StatelessClaims.in(report.instance().model()).stream()
                        .filter(it -> checked.contains(it.name()))
                        .map(it -> CheckDoubts.readsNoState(it, report.instance()))
                        .toList();
        return Values.concat(
                SourceWarnings.of(model).doubts(), Values.concat(unchecked, stateless));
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
