package dev.ironwright.invariants.report.diagram;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.picture.StatePictures;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.OptionalInt;

/// An execution to show to others.
///
/// @param title what it shows, such as `paxos violates Agreement`
/// @param about more lines of that, such as the command that finds it again
/// @param pictures the states as the author of the protocol has drawn them; empty when nobody has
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
