package dev.ironwright.invariants.internal.induct;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.function.Consumer;

/// A request to decide whether the conjunction of some invariants is inductive within the
/// bounds.
///
/// @param properties other claims that the invariants must imply
/// @param plan the time limit, and the limits of the search that finds the reachable states
public record InductionCheck(
        Instance instance, List<String> invariants, List<String> properties, Plan plan) {

    /// The default state limit of the search for reachable states.
    public static final long MAX_STATES = 2_000_000;

    /// Returns the names of the claims that can be part of an inductive invariant.
    public static List<String> candidates(Model model) {
        return model.claims().stream()
                .filter(claim -> claim.is(Invariant.class) || claim.is(Witnessed.class))
                .map(ClaimType::name)
                .toList();
    }

    public InductionReport run(Control control, Consumer<String> progress) {
        var request =
                new InductionRequest(
                        invariants,
                        properties,
                        InductionLimits.DEFAULT.withTime(plan.maxTime()),
                        plan);
        return Induction.decide(
                instance,
                request,
                control,
                (done, total, task) ->
                        progress.accept(
                                total == 0 ? task : "%d of %d  %s".formatted(done, total, task)));
    }
}
