package dev.ironwright.prover.validation;

import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;

import java.util.BitSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/// Selects the calls with which one definition is compared, for one class of receiver.
///
/// It accepts all calls while that is cheap. Later it accepts a call only if the previous one of
/// the same shape took a new branch of the formula.
final class CallSelection implements Interpretation.Monitor {
    private static final long UNSELECTIVE_WORK = 20_000;
    private static final long MAX_WORK = 100_000;

    /// The limit while no call has validated the definition.
    private static final long MAX_FRUITLESS_WORK = 2_000_000;

    /// The cost of encoding and making a call, in evaluated subterms.
    private static final long CALL_WORK = 500;

    private final IdentityHashMap<Term, Integer> indicesByTerm = new IdentityHashMap<>();
    private final BitSet branches = new BitSet();
    private final Set<List<Object>> testedArguments = new HashSet<>();
    private final Set<Integer> exhaustedShapes = new HashSet<>();
    private int branchCount;
    private long work;
    private boolean isValidated;

    CallSelection(Term definition) {
        index(definition);
    }

    private void index(Term term) {
        if (indicesByTerm.putIfAbsent(term, indicesByTerm.size()) == null) {
            term.arguments().forEach(this::index);
        }
    }

    @Override
    public void evaluated(Term term, long value) {
        var index = term.isBoolean() ? indicesByTerm.get(term) : null;
        if (index != null) {
            branches.set(2 * index + (value == 0 ? 0 : 1));
        }
    }

    /// Returns true if the call should be compared, which it does at most once.
    boolean select(List<Object> arguments, int shape) {
        boolean isWorthwhile =
                isValidated
                        ? work < (exhaustedShapes.contains(shape) ? UNSELECTIVE_WORK : MAX_WORK)
                        : work < MAX_FRUITLESS_WORK;
        return isWorthwhile && testedArguments.add(arguments);
    }

    /// Records the comparison of a selected call. One that took a new branch is free.
    void record(int shape, long comparisonWork, boolean agrees) {
        isValidated |= agrees;
        if (branches.cardinality() == branchCount) {
            exhaustedShapes.add(shape);
            work += CALL_WORK + comparisonWork;
        } else {
            exhaustedShapes.remove(shape);
        }
        branchCount = branches.cardinality();
    }

    /// Returns true if the definition has constrained some call, and was true of it.
    boolean isValidated() {
        return isValidated;
    }
}
