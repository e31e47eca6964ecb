package dev.ironwright.invariants.report.diagram;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.picture.StatePictures;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.OptionalInt;

/// A trace prepared for export, with its states, sequence diagram and pictures.
///
/// @param title a heading such as `paxos violates Agreement`
/// @param about additional lines, such as the command that reproduces the trace
/// @param pictures the model's custom picture of each state; empty if it defines none
public record Execution(
        String title,
        List<String> about,
        TraceTree states,
        Sequence sequence,
        List<PictureDiagram> pictures) {

    public Execution {
        about = List.copyOf(about);
        pictures = List.copyOf(pictures);
    }

    /// A trace of this protocol.
    ///
    /// @param loop the state, from 0, that the last one leads back to, when it goes on for ever
    public static Execution of(
            String title, List<String> about, Trace trace, Instance instance, OptionalInt loop) {
        return new Execution(
                title,
                about,
                TraceTree.of(trace, instance),
                Sequencer.of(trace, instance).looping(loop),
                StatePictures.isDrawn(instance)
                        ? PictureDiagram.of(StatePictures.of(instance, trace.states()))
                        : List.of());
    }
}
