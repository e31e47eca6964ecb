package dev.ironwright.workbench.claims;

import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.claims.ProofResult.Suggestion;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.value.ObservableBooleanValue;

import java.util.List;
import java.util.function.Consumer;

/// The operations that the Claims page delegates to the window.
///
/// @param insertLemmas adds lemmas to the model's source
/// @param saveLemmas saves the lemmas that the current proof found
/// @param showSource shows a line in the editor
/// @param exportPage saves the claims and the proof as an HTML page
public record ClaimCommands(
        Consumer<ProofMethod> startProof,
        ObservableBooleanValue canStart,
        Consumer<List<Suggestion>> insertLemmas,
        Runnable saveLemmas,
        ObservableBooleanValue isSourceEditable,
        Consumer<DisplayedTrace> openTrace,
        Consumer<ProofResult.Location> showSource,
        Runnable exportPage) {

    List<ReportLineView> viewsOf(List<ReportLine> lines) {
        return Values.map(lines, it -> new ReportLineView(it, openTrace));
    }
}
