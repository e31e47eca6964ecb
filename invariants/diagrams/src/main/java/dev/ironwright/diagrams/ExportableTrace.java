package dev.ironwright.diagrams;

import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.itf.TraceNote;
import dev.ironwright.reports.overview.TraceOverview;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A trace prepared for export, with its states, sequence diagram and pictures.
///
/// @param title a heading such as `paxos violates Agreement`
/// @param descriptionLines additional lines, such as the command that reproduces the trace
/// @param fullSequence all steps
/// @param visibleSequence the steps and hosts that the diagram shows
/// @param pictures the model's custom picture of each state; empty if it defines none
/// @param summary computes the model's results, which only the HTML page shows
/// @param scenario computes the scenario and its branches, which only the HTML page has
public record ExportableTrace(
        String title,
        List<String> descriptionLines,
        TraceOverview.Subject subject,
        TraceTree traceTree,
        SequenceDiagram fullSequence,
        VisibleSequence visibleSequence,
        List<PictureDiagram> pictures,
        List<TraceNote> notes,
        Optional<Supplier<ModelSummary>> summary,
        Optional<Supplier<PageScenario>> scenario) {

    public ExportableTrace {
        descriptionLines = List.copyOf(descriptionLines);
        pictures = List.copyOf(pictures);
        notes = List.copyOf(notes);
    }

    /// Prepares a trace for export.
    public static ExportableTrace of(
            String title, List<String> descriptionLines, TraceOverview.Subject subject) {
        var trace = subject.trace();
        var instance = subject.instance();
        var fullSequence =
                SequenceDiagramBuilder.of(trace, instance).withLoopTo(subject.loopStartIndex());
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                TraceTree.of(trace, instance),
                fullSequence,
                VisibleSequence.of(fullSequence),
                StatePictures.hasPictures(instance)
                        ? PictureDiagram.layOutAll(
                                StatePictures.drawStates(instance, trace.states()))
                        : List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /// Returns this trace with the diagram as it is displayed.
    public ExportableTrace withVisibleSequence(VisibleSequence displayedSequence) {
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                traceTree,
                fullSequence,
                displayedSequence,
                pictures,
                notes,
                summary,
                scenario);
    }

    /// Returns this trace with another diagram of all its steps, such as one that shows faults.
    public ExportableTrace withFullSequence(SequenceDiagram sequence) {
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                traceTree,
                sequence,
                VisibleSequence.of(sequence),
                pictures,
                notes,
                summary,
                scenario);
    }

    public ExportableTrace withNotes(List<TraceNote> traceNotes) {
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                traceTree,
                fullSequence,
                visibleSequence,
                pictures,
                traceNotes,
                summary,
                scenario);
    }

    public ExportableTrace withSummary(Supplier<ModelSummary> modelSummary) {
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                traceTree,
                fullSequence,
                visibleSequence,
                pictures,
                notes,
                Optional.of(modelSummary),
                scenario);
    }

    public ExportableTrace withScenario(Supplier<PageScenario> pageScenario) {
        return new ExportableTrace(
                title,
                descriptionLines,
                subject,
                traceTree,
                fullSequence,
                visibleSequence,
                pictures,
                notes,
                summary,
                Optional.of(pageScenario));
    }

    SequenceLayout layout() {
        return SequenceLayout.atNaturalWidth(visibleSequence);
    }
}
