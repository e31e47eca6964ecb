package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.Assumptions;
import dev.ironwright.invariants.induction.encoding.ClaimHeader;
import dev.ironwright.invariants.induction.encoding.Conjunct;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.model.ClaimType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Encodes the claims of an induction check for the solver, each within a time limit.
///
/// An obligation that holds under some of the invariants also holds under all of them, so a
/// slow or unsupported claim does not block the others.
final class EncodedClaims {

    private final StateSpace space;
    private final InductionRequest question;
    private final Set<String> missing = new LinkedHashSet<>();
    private final Map<String, Conjunct> known = new LinkedHashMap<>();
    private final Map<String, InductionException> refused = new LinkedHashMap<>();
    private final List<Conjunct> constraints = new ArrayList<>();

    EncodedClaims(StateSpace space, InductionRequest question) {
        this.space = space;
        this.question = question;
        missing.addAll(question.invariants());
        missing.addAll(question.properties());
        space.instance().model().claims().stream()
                .filter(claim -> claim.is(Constraint.class))
                .forEach(claim -> constraints.add(conjunct(claim)));
    }

    private Conjunct conjunct(ClaimType type) {
        return new Conjunct(space, new ClaimHeader(space, type), question.limits());
    }

    /// Looks at the claims that are missing, at each for so long.
    ///
    /// @return true when there are more now
    /// @throws InductionException when it does not know any of them
    boolean add(TimeBudget budget, Duration most, Induction.Listener listener) {
        int before = known.size();
        for (var name : List.copyOf(missing)) {
            listener.on(0, 0, "encoding claim " + name);
            var type = space.instance().model().claim(name).orElseThrow();
            try {
                if (HangGuard.within(budget.part(most), () -> known.put(name, conjunct(type)))) {
                    missing.remove(name);
                }
            } catch (InductionException e) {
                missing.remove(name);
                refused.put(name, e);
            }
        }
        if (known.isEmpty() && missing.isEmpty()) {
            throw refused.values().iterator().next();
        }
        return known.size() > before;
    }

    Optional<Conjunct> get(String name) {
        return Optional.ofNullable(known.get(name));
    }

    /// Why induction does not know this claim.
    Optional<String> refusal(String name) {
        return Optional.ofNullable(refused.get(name)).map(e -> String.valueOf(e.getMessage()));
    }

    /// True when more can still be assumed.
    boolean isMissing() {
        return question.invariants().stream().anyMatch(missing::contains);
    }

    /// What can be assumed now.
    Assumptions conjunction() {
        var all = new ArrayList<Conjunct>();
        question.invariants().stream()
                .distinct()
                .flatMap(name -> get(name).stream())
                .forEach(all::add);
        all.addAll(constraints);
        return new Assumptions(space, List.copyOf(all));
    }
}
