package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A model whose claim `Goal` breaks one side condition of a proof rule.
///
/// @param reason a part of the error or of the open obligation
/// @param hasLasso whether the checker refutes the claim at the default bounds
record LivenessTrap(String name, String reason, String source, boolean hasLasso) {
    private static final int MAX_STATES = 20_000;

    /// Returns a trap that a lasso refutes.
    static LivenessTrap refuted(String name, String reason, String source) {
        return new LivenessTrap(name, reason, source, true);
    }

    /// Returns a trap that is malformed, or has no lasso because it is timed or unbounded.
    static LivenessTrap rejected(String name, String reason, String source) {
        return new LivenessTrap(name, reason, source, false);
    }

    /// Returns a copy in which a text of the model is replaced.
    LivenessTrap with(String oldText, String newText) {
        var edited = TestModels.edited(source, oldText, newText);
        return new LivenessTrap(name, reason, edited, hasLasso);
    }

    /// Returns a copy whose model has more members.
    LivenessTrap plus(String members) {
        return new LivenessTrap(name, reason, TestModels.withMembers(source, members), hasLasso);
    }

    /// Asserts that the rule alone, without any search, stops the proof for the expected
    /// reason.
    void assertCaught() {
        String problems;
        try {
            var model = TestModels.load(source);
            assertTrue(!hasLasso || isRefuted(model), name + ": no lasso refutes the claim");
            problems = problemsOf(Prover.prove(model, SOLVER_ONLY, new Control(), _ -> {}));
        } catch (MistakeException e) {
            problems = String.valueOf(e.getMessage());
        }
        assertTrue(problems.contains(reason), name + ": " + problems);
    }

    private String problemsOf(ProofReport report) {
        assertFalse(report.isProved(), name + ": the claim was proved");
        assertFalse(report.provedClaims().contains("Goal"), name + ": the claim counts as proved");
        var failures = report.findings().livenessFailures();
        return report.outcome()
                + " "
                + Values.map(failures, it -> it.claim() + ": " + it.problem());
    }

    /// Returns true if the checker finds a lasso for `Goal` at the default bounds.
    static boolean isRefuted(Loaded model) {
        var instance = model.model().within(Map.of(), Optional.empty()).claiming(List.of("Goal"));
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(MAX_STATES);
        var search = LivenessChecker.check(instance, plan, new Control(), _ -> {});
        return search.report().verdict() instanceof Verdict.NotLive;
    }

    @Override
    public String toString() {
        return name;
    }
}
