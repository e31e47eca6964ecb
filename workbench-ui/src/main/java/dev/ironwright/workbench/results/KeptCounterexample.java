package dev.ironwright.workbench.results;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A counterexample in the latest version of the model that reproduced it, with the result of
/// its latest replay. Immutable.
public final class KeptCounterexample {
    static final Replay PENDING = Replay.withoutTrace("replaying…");

    private final Saved saved;
    private final Optional<DisplayedTrace> trace;
    private final Replay replay;
    private final Optional<Loaded> replayedVersion;

    /// The part that survives a restart.
    ///
    /// @param sources the model that produced the trace, to display it once the bug is fixed
    record Saved(RecordedTrace recorded, List<SourceFile> sources) {}

    KeptCounterexample(Saved saved) {
        this(saved, Optional.empty(), PENDING, Optional.empty());
    }

    private KeptCounterexample(
            Saved saved,
            Optional<DisplayedTrace> trace,
            Replay replay,
            Optional<Loaded> replayedVersion) {
        this.saved = saved;
        this.trace = trace;
        this.replay = replay;
        this.replayedVersion = replayedVersion;
    }

    /// Runs model code.
    static KeptCounterexample of(DisplayedTrace trace, String message) {
        var version = trace.configuredModel().loadedModel();
        return new KeptCounterexample(
                new Saved(RecordedTrace.of(trace), version.sources().files()),
                Optional.of(trace),
                new Replay(Replay.Kind.REPRODUCED, message, Optional.of(trace)),
                Optional.of(version));
    }

    /// A replay that reproduces the failure replaces the trace, so that edits do not accumulate
    /// between the trace and the model. Runs model code.
    KeptCounterexample withReplay(Replay result, Loaded version) {
        return result.kind() == Replay.Kind.REPRODUCED
                ? of(result.trace().orElseThrow(), result.message())
                : new KeptCounterexample(saved, trace, result, Optional.of(version));
    }

    KeptCounterexample notReplayed(Replay reason) {
        return new KeptCounterexample(saved, trace, reason, Optional.empty());
    }

    Saved saved() {
        return saved;
    }

    /// The counterexample, or empty if only a version from an earlier session produces it.
    public Optional<DisplayedTrace> trace() {
        return trace;
    }

    public Replay replay() {
        return replay;
    }

    public boolean isReplayedOn(Loaded version) {
        return replayedVersion.filter(version::equals).isPresent();
    }

    /// Returns a label such as `Fresh · 8 states · caches=2`.
    public String description() {
        var recorded = saved.recorded();
        var parts = new ArrayList<String>();
        parts.add(
                recorded.claimName().isEmpty()
                        ? recorded.caption().outcome().verdictName()
                        : recorded.claimName());
        parts.add(TextFormat.formatCount(recorded.tree().stateCount(), "state"));
        recorded.origin().network().ifPresent(network -> parts.add(network.label()));
        recorded.origin().bounds().forEach((name, value) -> parts.add(name + "=" + value));
        return String.join(" · ", parts);
    }
}
