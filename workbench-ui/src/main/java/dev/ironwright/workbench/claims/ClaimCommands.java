package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.claims.ProofResult.Suggestion;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.value.ObservableBooleanValue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
        Consumer<List<DisplayedTrace>> openTraces,
        Consumer<ProofResult.Location> showSource,
        Runnable exportPage) {

    ReportLineView viewOf(ReportLine line) {
        return new ReportLineView(line, it -> openTraces.accept(List.of(it)));
    }

    /// Gives only the first trace a link, which opens it together with all the others.
    List<ReportLineView> viewsOf(List<ReportLine> lines, List<DisplayedTrace> furtherTraces) {
        var traces =
                Stream.concat(
                                lines.stream().flatMap(it -> it.trace().stream()),
                                furtherTraces.stream())
                        .distinct()
                        .toList();
        var views = new ArrayList<ReportLineView>();
        boolean hasLink = false;
        for (var line : lines) {
            views.add(
                    new ReportLineView(
                            hasLink ? line.withoutTrace() : line, _ -> openTraces.accept(traces)));
            hasLink |= line.trace().isPresent();
        }
        return views;
    }
}
