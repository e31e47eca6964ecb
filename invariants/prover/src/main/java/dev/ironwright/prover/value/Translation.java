package dev.ironwright.prover.value;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The state that all symbolic evaluation of one proof shares. It is bound to the current thread,
/// because collections evaluate their elements lazily.
public final class Translation {
    private static final ScopedValue<Translation> CURRENT = ScopedValue.newInstance();
    private static final long MAX_UNFOLDED_WORK = 200_000;

    private final Map<Class<?>, BiMap<Object, Long>> idsByType = new HashMap<>();
    private final UnknownCalls unknownCalls = new UnknownCalls();
    private final Set<Object> approximatedCode = new HashSet<>();
    private final Failures failures = new Failures();
    private final Map<String, Class<?>> opaqueClasses = new HashMap<>();
    private final Runnable deadlineCheck;
    private final boolean unfolds;
    private int approximationCount;
    private long checkCount;
    private List<Term> boundVariables = List.of();
    private Optional<UnsupportedConstructException> nullEscape = Optional.empty();
    private Optional<UnsupportedConstructException> storedUnorderedList = Optional.empty();

    private Translation(Runnable deadlineCheck, boolean unfolds) {
        this.unfolds = unfolds;
        this.deadlineCheck = deadlineCheck;
    }

    /// Runs a task that evaluates symbolic values.
    ///
    /// @param deadlineCheck is called often, and throws to abort the task
    public static <T> T run(Runnable deadlineCheck, Supplier<T> task) {
        return ScopedValue.where(CURRENT, new Translation(deadlineCheck, false)).call(task::get);
    }

    /// Runs a separate translation for the proof of a contract from definitions.
    public static <T> T unfolding(Supplier<T> task) {
        var inner = new Translation(CURRENT.get().deadlineCheck, true);
        return ScopedValue.where(CURRENT, inner).call(task::get);
    }

    public static boolean unfolds() {
        return CURRENT.isBound() && CURRENT.get().unfolds;
    }

    public static void resetWork() {
        CURRENT.get().checkCount = 0;
    }

    static Term noteOpaqueClass(Term term, Class<?> type) {
        if (unfolds() && !term.name().isEmpty()) {
            CURRENT.get().opaqueClasses.put(term.name(), type);
        }
        return term;
    }

    /// Returns the opaque type whose values a function gives.
    public static Optional<Class<?>> opaqueClassOf(Term term) {
        return Optional.ofNullable(CURRENT.get().opaqueClasses.get(term.name()));
    }

    public static void checkDeadline() {
        var translation = CURRENT.get();
        translation.deadlineCheck.run();
        translation.limitWork(++translation.checkCount);
    }

    /// Returns a formula, unless it is too large for the proof of a contract.
    public static Term limitSize(Term formula) {
        CURRENT.get().limitWork(formula.size());
        return formula;
    }

    /// The proof of a contract is optional, so it must not use up the time of the whole proof.
    private void limitWork(long amount) {
        if (amount > MAX_UNFOLDED_WORK && unfolds) {
            throw new UnsupportedConstructException("code whose formula is this large");
        }
    }

    static Failures failures() {
        return CURRENT.get().failures;
    }

    static UnknownCalls unknownCalls() {
        return CURRENT.get().unknownCalls;
    }

    /// Returns the variables of the quantifiers around the code that is being evaluated.
    public static List<Term> boundVariables() {
        return CURRENT.get().boundVariables;
    }

    /// Evaluates code whose values may depend on further variables.
    public static <T> T binding(List<Term> variables, Supplier<T> evaluation) {
        return bindingOnly(Values.concat(boundVariables(), variables), evaluation);
    }

    /// Evaluates code whose values depend on no other variables.
    public static <T> T bindingOnly(List<Term> variables, Supplier<T> evaluation) {
        var translation = CURRENT.get();
        var outerVariables = translation.boundVariables;
        translation.boundVariables = variables;
        try {
            return evaluation.get();
        } finally {
            translation.boundVariables = outerVariables;
        }
    }

    private static BiMap<Object, Long> idsOf(Class<?> type) {
        return CURRENT.get().idsByType.computeIfAbsent(type, _ -> HashBiMap.create());
    }

    /// Returns the number that represents a string or a value of an opaque type.
    public static long idOf(Object value) {
        var ids =
                idsOf(
                        value instanceof String
                                ? String.class
                                : OpaqueTypes.rootOf(value.getClass()));
        return ids.computeIfAbsent(value, _ -> (long) ids.size());
    }

    /// Returns the string that a number represents, if any.
    public static Optional<String> stringOf(long id) {
        return Optional.ofNullable((String) idsOf(String.class).inverse().get(id));
    }

    /// Returns the opaque value that a number represents, or another one if it represents none.
    public static Optional<Object> opaqueValueOf(Class<?> type, long id) {
        var values = idsOf(type).inverse();
        return Optional.ofNullable(values.get(Math.floorMod(id, Math.max(1L, values.size()))));
    }

    /// Records that a loop with an early exit, or a call of `findFirst`, has been evaluated without
    /// its order, which over-approximates its results and exceptions.
    public static void noteUnordered(Object code) {
        CURRENT.get().approximatedCode.add(code);
    }

    /// Returns false for code that must stay approximate even where the order is known. A claim
    /// could otherwise be proved in a weaker form than the one in which it is assumed.
    public static boolean mayUseOrder(Object code) {
        return !CURRENT.get().approximatedCode.contains(code);
    }

    /// Records that "some element" has been substituted for one that Java determines by order.
    public static void noteApproximation() {
        CURRENT.get().approximationCount++;
    }

    /// Returns a count that changes whenever an evaluation admits results that Java may not have.
    public static int approximationCount() {
        return CURRENT.get().approximationCount;
    }

    /// Records a place where a list of unknown order becomes part of a record. The prover's own
    /// formulas, such as found lemmas, may need that order, and have no line themselves.
    public static void noteStoredUnorderedList(Supplier<UnsupportedConstructException> place) {
        CURRENT.get().storedUnorderedList =
                storedUnorderedList().or(() -> Optional.of(place.get()));
    }

    /// Returns the first such place.
    static Optional<UnsupportedConstructException> storedUnorderedList() {
        return CURRENT.get().storedUnorderedList;
    }

    /// Records a place where null counts as an exception, although Java may pass it on.
    public static void noteNullEscape(UnsupportedConstructException explanation) {
        CURRENT.get().nullEscape = nullEscape().or(() -> Optional.of(explanation));
    }

    /// Returns the first such place, which may explain a difference from the compiled model.
    public static Optional<UnsupportedConstructException> nullEscape() {
        return CURRENT.get().nullEscape;
    }
}
