package dev.ironwright.reports.itf;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.TitledTrace;

import java.util.Optional;
import java.util.OptionalInt;

/// A [TitledTrace] as text, which another process can replay in its own copy of the model.
///
/// @param itfJson the states, bounds and network in the Informal Trace Format
public record PortableTrace(String verdictLabel, String title, String detail, String itfJson) {

    public static PortableTrace of(TitledTrace titledTrace, Instance instance) {
        var origin =
                new TraceOrigin(
                        instance.model().name(),
                        Optional.empty(),
                        ModelDescriptions.boundValues(instance),
                        instance.setup().network(),
                        titledTrace.verdictLabel(),
                        titledTrace.claimName());
        var json = ItfWriter.traceJson(origin, TraceTree.of(titledTrace.trace(), instance));
        titledTrace.loopStartIndex().ifPresent(loopStart -> json.addProperty("loop", loopStart));
        titledTrace.stall().ifPresent(it -> StoredStall.addToTrace(json, it));
        return new PortableTrace(
                titledTrace.verdictLabel(),
                titledTrace.title(),
                titledTrace.detail(),
                json.toString());
    }

    /// Instantiates a model with the bounds and network of this trace.
    public Instance instantiate(Model model) {
        return ItfFile.read(itfJson).instantiate(model);
    }

    /// Returns the trace, or empty if the instance does not allow its steps.
    public Optional<TitledTrace> replay(Instance instance) {
        var storedTrace = ItfFile.read(itfJson);
        if (!(new ItfReplay(instance).replay(storedTrace.trace())
                instanceof ItfReplay.ReplayResult.Accepted(var trace))) {
            return Optional.empty();
        }
        var loopStartIndex =
                storedTrace.loopStartIndex().map(OptionalInt::of).orElseGet(OptionalInt::empty);
        return Optional.of(
                new TitledTrace(
                        trace,
                        verdictLabel,
                        title,
                        detail,
                        Optional.empty(),
                        loopStartIndex,
                        storedTrace.claimName(),
                        storedTrace.stallMarks(),
                        TitledTrace.Start.REACHABLE));
    }
}
