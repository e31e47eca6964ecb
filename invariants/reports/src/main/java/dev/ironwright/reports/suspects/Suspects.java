package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// The suspects of a safety counterexample.
///
/// @param ranked at most [#MAX_COUNT] different steps, the most suspect first
/// @param stateCount the number of states in which the experiments were tested
public record Suspects(List<Suspect> ranked, Basis basis, int stateCount) {
    public static final int MAX_COUNT = 3;

    /// The graph on which the experiments ran, or the reason why none ran.
    public enum Basis {
        /// The graph has all reachable states.
        COMPLETE,
        /// The graph lacks some reachable states, in which a violation may remain.
        PARTIAL,
        /// The budget allows too small a part of the graph for a ranking.
        TOO_THIN,
        /// The trace is no counterexample of the instance, or the model fails or hangs.
        UNAVAILABLE,
        CANCELLED
    }

    public Suspects {
        ranked = List.copyOf(ranked);
        assert ranked.size() <= MAX_COUNT;
        assert ranked.isEmpty() || basis == Basis.COMPLETE || basis == Basis.PARTIAL;
    }

    static Suspects none(Basis basis) {
        return new Suspects(List.of(), basis, 0);
    }

    /// Runs the experiments, and waits for them. The same arguments give the same result.
    ///
    /// @param trace leads from an initial state to the first violation of a safety claim
    /// @param claimName the violated claim
    /// @param control pauses or cancels the work
    public static Suspects find(Instance instance, Trace trace, String claimName, Control control) {
        return new SuspectSearch(instance, trace, claimName, control).run();
    }
}
