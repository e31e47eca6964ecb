package dev.ironwright.invariants.report.diagram;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.TraceNote;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.picture.StatePictures;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.OptionalInt;

/// A trace prepared for export, with its states, sequence diagram and pictures.
///
/// @param title a heading such as `paxos violates Agreement`
/// @param about additional lines, such as the command that reproduces the trace
/// @param sequence all steps
/// @param visible the steps and hosts that the diagram shows
/// @param pictures the model's custom picture of each state; empty if it defines none
public record Execution(
        String title,
        List<String> about,
        TraceTree states,
        Sequence sequence,
        VisibleSequence visible,
        List<PictureDiagram> pictures,
        List<TraceNote> notes) {

    public Execution {
        about = List.copyOf(about);
        pictures = List.copyOf(pictures);
        notes = List.copyOf(notes);
    }

    /// Prepares a trace for export.
    ///
    /// @param loop for a lasso, the zero-based index of the state to which the last step
    ///   returns
    public static Execution of(
            String title, List<String> about, Trace trace, Instance instance, OptionalInt loop) {
        var sequence = Sequencer.of(trace, instance).looping(loop);
        return new Execution(
                title,
                about,
                TraceTree.of(trace, instance),
                sequence,
                VisibleSequence.of(sequence),
                StatePictures.isDrawn(instance)
                        ? PictureDiagram.of(StatePictures.of(instance, trace.states()))
                        : List.of(),
                List.of());
    }

    /// Returns this trace with the diagram as it is displayed.
    public Execution showing(VisibleSequence displayedSequence) {
        return new Execution(title, about, states, sequence, displayedSequence, pictures, notes);
    }

    public Execution withNotes(List<TraceNote> commentary) {
        return new Execution(title, about, states, sequence, visible, pictures, commentary);
    }

    SequenceLayout layout() {
        return SequenceLayout.natural(visible);
    }
}
