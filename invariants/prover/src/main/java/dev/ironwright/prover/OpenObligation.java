package dev.ironwright.prover;

import com.google.common.collect.Streams;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.lemmas.ObligationName;
import dev.ironwright.prover.system.EnvironmentSteps;

import java.util.Optional;

/// A proof obligation that the solver did not discharge.
///
/// @param claimName the claim; empty if the obligation is that code runs without errors
/// @param actionName the action; empty if the obligation concerns the initial states
/// @param isTimed whether the claim is a time bound, which concerns only timely executions
public record OpenObligation(
        Optional<String> claimName, Optional<String> actionName, boolean isTimed) {

    /// Stands for the action in the obligation that a claim's lemmas imply it.
    public static final String IMPLICATION = ObligationName.IMPLICATION;

    /// Stands for the action in the obligation of a liveness claim.
    static final String LIVENESS = "(liveness)";

    public OpenObligation(Optional<String> claimName, Optional<String> actionName) {
        this(claimName, actionName, false);
    }

    ObligationName name() {
        return new ObligationName(claimName, actionName);
    }

    public boolean isImplication() {
        return actionName.equals(Optional.of(IMPLICATION));
    }

    /// Returns the obligation that a search's violation or error refutes.
    static OpenObligation refutedBy(Verdict verdict) {
        var lastStep =
                verdict.counterexample()
                        .flatMap(trace -> Streams.findLast(trace.transitions().stream()))
                        .map(it -> EnvironmentSteps.stepNameOf(it.step()));
        if (verdict instanceof Verdict.Violated violation) {
            return new OpenObligation(Optional.of(violation.property()), lastStep);
        }
        var error = ((Verdict.Failed) verdict).mistake();
        // The site gives the failed action or claim with its arguments.
        var name =
                error.site()
                        .action()
                        .map(call -> call.replaceFirst("(?s)\\P{javaJavaIdentifierPart}.*", ""));
        return error.kind() == Mistake.Kind.CLAIM_THREW
                ? new OpenObligation(name, lastStep)
                : new OpenObligation(Optional.empty(), name.or(() -> lastStep));
    }

    /// Returns the obligation as a clause, such as `Grant preserves OneHolder`.
    public String description() {
        if (claimName.isEmpty()) {
            return actionName.orElse("each host initializer") + " runs without errors";
        }
        if (actionName.equals(Optional.of(LIVENESS))) {
            return claimName.get()
                    + " holds in every "
                    + (isTimed ? "timely" : "fair")
                    + " execution";
        }
        if (isImplication()) {
            return claimName.get() + " follows from its lemmas";
        }
        return actionName
                .map(action -> action + " preserves " + claimName.get())
                .orElse(claimName.get() + " holds initially");
    }
}
