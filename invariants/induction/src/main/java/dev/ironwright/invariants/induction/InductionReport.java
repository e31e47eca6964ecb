package dev.ironwright.invariants.induction;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.Size;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Instance;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The result of an induction check: initiation, consecution and implied properties.
///
/// @param instance the checked instance, without ghost variables unless a claim reads them
/// @param sizes the number of type-correct values of each part of the state
/// @param states the number of type-correct states
/// @param initiation whether each invariant holds initially
/// @param matrix whether each action preserves each invariant, in the order of the request
/// @param implications whether the invariants imply each property
/// @param copies on a non-duplicating network, the bound on identical packets by message type
/// @param domains the domains that were derived from exploration or restricted
/// @param needs for each preserved invariant, a minimal set of others that its proof assumes
/// @param refinements whether the invariants imply each refinement that was not requested as a
///   property; these results do not affect the verdict
/// @param problems the number of solver calls
/// @param cancelled whether the check was cancelled
public record InductionReport(
        Instance instance,
        List<Size> sizes,
        BigInteger states,
        List<Initiation> initiation,
        List<Consecution> matrix,
        List<Implication> implications,
        List<PacketCopyBound> copies,
        List<FieldDomain> domains,
        Map<String, List<String>> needs,
        Map<String, InductionAnswer> refinements,
        long problems,
        Duration elapsed,
        boolean cancelled) {

    /// The name of the matrix row for type correctness.
    public static final String TYPES = "(types)";

    public InductionReport {
        sizes = List.copyOf(sizes);
        initiation = List.copyOf(initiation);
        matrix = List.copyOf(matrix);
        implications = List.copyOf(implications);
        copies = List.copyOf(copies);
        domains = List.copyOf(domains);
        needs = ImmutableMap.copyOf(needs);
        refinements = ImmutableMap.copyOf(refinements);
    }

    /// The result of checking that an invariant holds in every initial state.
    ///
    /// @param failure a violating initial state, if any
    /// @param undecided the reason, if the check did not finish
    public record Initiation(
            String invariant, Optional<Failure> failure, Optional<String> undecided) {

        /// `holds`, `broken` or `unknown`.
        public String label() {
            if (failure.isPresent()) {
                return "broken";
            }
            return undecided.isPresent() ? "unknown" : "holds";
        }
    }

    /// An initial state and the instance of an invariant that it violates.
    public record Failure(GlobalState state, Claim tuple) {}

    /// The result of checking that an action preserves an invariant, assuming that all
    /// invariants hold before the step.
    ///
    /// @param cases the number of the action's transitions from type-correct states
    public record Consecution(
            String invariant, String action, InductionAnswer answer, long cases, Duration time) {}

    /// The result of checking that the invariants imply a property.
    public record Implication(String property, InductionAnswer answer, Duration time) {}

    /// Returns the results of all consecution and implication obligations.
    public Stream<InductionAnswer> answers() {
        return Stream.concat(
                matrix.stream().map(Consecution::answer),
                implications.stream().map(Implication::answer));
    }

    /// Returns whether every obligation holds.
    public boolean isInductive() {
        return initiation.stream().allMatch(each -> each.label().equals("holds"))
                && answers().allMatch(InductionAnswer.Holds.class::isInstance);
    }

    /// Returns whether any obligation has a counterexample.
    public boolean isRefuted() {
        return initiation.stream().anyMatch(each -> each.failure().isPresent())
                || answers().anyMatch(InductionAnswer.Broken.class::isInstance);
    }

    /// Describes the assumptions that hold in all reachable states but that no invariant
    /// implies.
    public List<String> assumptions() {
        return copies.stream()
                .filter(each -> each.most() instanceof PacketCopyBound.Most.OneWhereExplored)
                .map(PacketCopyBound::words)
                .toList();
    }

    /// Returns the undecided claims, grouped by reason. A claim's actions are listed unless
    /// all of them are undecided.
    public Map<String, List<String>> undecided() {
        var byReason = new LinkedHashMap<String, List<String>>();
        for (var each : initiation) {
            each.undecided()
                    .ifPresent(reason ->
                            addUndecided(byReason, reason, each.invariant() + " initially"));
        }
        var actionsByReasonAndClaim = new LinkedHashMap<String, List<String>>();
        for (var each : matrix) {
            if (each.answer() instanceof InductionAnswer.Unknown(var reason)) {
                actionsByReasonAndClaim
                        .computeIfAbsent(reason + "\n" + each.invariant(), _ -> new ArrayList<>())
                        .add(each.action());
            }
        }
        actionsByReasonAndClaim.forEach((reasonAndClaim, actions) -> {
            int end = reasonAndClaim.lastIndexOf('\n');
            var claim = reasonAndClaim.substring(end + 1);
            boolean forAllActions =
                    matrix.stream().filter(each -> each.invariant().equals(claim)).count()
                            == actions.size();
            addUndecided(
                    byReason,
                    reasonAndClaim.substring(0, end),
                    forAllActions ? claim : claim + " after " + String.join(", ", actions));
        });
        for (var each : implications) {
            if (each.answer() instanceof InductionAnswer.Unknown(var reason)) {
                addUndecided(byReason, reason, "whether the invariants imply " + each.property());
            }
        }
        return byReason;
    }

    private static void addUndecided(
            Map<String, List<String>> subjectsByReason, String reason, String subject) {
        subjectsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(subject);
    }

    /// Returns the names of the claims that have a counterexample.
    public Set<String> broken() {
        var names = new TreeSet<String>();
        initiation.stream()
                .filter(each -> each.failure().isPresent())
                .forEach(each -> names.add(each.invariant()));
        matrix.stream()
                .filter(each -> each.answer() instanceof InductionAnswer.Broken)
                .forEach(each -> names.add(each.invariant()));
        implications.stream()
                .filter(each -> each.answer() instanceof InductionAnswer.Broken)
                .forEach(each -> names.add(each.property()));
        return names;
    }

    /// The verdict in reports: `inductive`, `not-inductive` or `unknown`.
    public String verdict() {
        if (isRefuted()) {
            return "not-inductive";
        }
        return isInductive() ? "inductive" : "unknown";
    }
}
