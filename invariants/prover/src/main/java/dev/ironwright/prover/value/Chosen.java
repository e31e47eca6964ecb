package dev.ironwright.prover.value;

import com.google.common.base.Preconditions;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Values that exist, and of which the solver knows one fact: the variables before the last
/// iteration of a loop, or the elements of a collection in some order.
///
/// The fact must be satisfiable for all values of the bound variables, even on a path that is not
/// taken. It is then a definition, which any formula may assume. Each evaluation chooses new
/// values, so those of one state are never used for another.
public final class Chosen {

    /// How validation computes the values: it replaces `first` by `next` while that has a value.
    ///
    /// @param number the variable at which `next` reads the current values
    public record Recipe(
            List<Value> first, Term number, Supplier<Term> goesOn, Supplier<List<Value>> next) {}

    private record Generic(Type getRawType, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public @Nullable Type getOwnerType() {
            return ((Class<?>) getRawType).getEnclosingClass();
        }
    }

    private final List<Type> types;
    private final Term number;
    private Optional<String> loopLocation = Optional.empty();
    private Term fact = Terms.TRUE;
    private Supplier<Term> sizeFact = () -> Terms.TRUE;
    private @Nullable Recipe recipe;

    public Chosen(String name, List<Type> types) {
        this.types = types;
        number =
                UnknownCalls.freshNumber(
                        new UnknownCalls.Callee(
                                this, name, List.of(), void.class, _ -> {}, _ -> null),
                        List.of());
        Translation.unknownCalls().chosenValues().add(this);
    }

    /// Returns new values for the variables of the loop at a source location.
    public static Chosen ofLoop(String location, List<Type> types) {
        var chosen = new Chosen("loop", types);
        chosen.loopLocation = Optional.of(location);
        return chosen;
    }

    /// Returns true for a function that gives chosen values, or a part of them.
    public static boolean isPart(String function) {
        int pathStart = function.indexOf('.');
        return of(pathStart < 0 ? function : function.substring(0, pathStart)).isPresent();
    }

    /// Returns the values that the current translation has chosen so far.
    public static List<Chosen> all() {
        return List.copyOf(Translation.unknownCalls().chosenValues());
    }

    public Optional<String> loopLocation() {
        return loopLocation;
    }

    /// Returns false for the order of a collection.
    public boolean isLoop() {
        return loopLocation.isPresent();
    }

    public static Type generic(Class<?> raw, List<Type> arguments) {
        return arguments.isEmpty() ? raw : new Generic(raw, arguments);
    }

    public static Optional<Chosen> of(String function) {
        return UnknownCalls.callOf(function)
                .map(it -> it.callee().key())
                .filter(Chosen.class::isInstance)
                .map(Chosen.class::cast);
    }

    public List<Type> types() {
        return types;
    }

    public String pathOf(int index) {
        return StatePaths.field(number.name(), "v" + index);
    }

    public List<Value> values() {
        return valuesAt(number);
    }

    /// Returns the values for a particular value of one of the bound variables.
    public List<Value> valuesWith(Term variable, Term value) {
        return valuesAt(Rewriter.substitute(number, Map.of(variable, value)));
    }

    public List<Value> valuesAt(Term index) {
        var unknowns = new UnknownValues("", Map.of(), _ -> {});
        return IntStream.range(0, types.size())
                .mapToObj(i -> unknowns.read(types.get(i), pathOf(i), List.of(index)))
                .toList();
    }

    public void define(Term newFact, Recipe newRecipe) {
        fact = newFact;
        recipe = newRecipe;
    }

    /// Adds a fact that is stated only in proofs about sizes.
    void defineSizes(Supplier<Term> newFact) {
        sizeFact = newFact;
    }

    public Term fact(boolean withSizes) {
        return withSizes ? Terms.and(fact, Failures.ignored(sizeFact)) : fact;
    }

    public Recipe recipe() {
        return Objects.requireNonNull(recipe);
    }

    /// Returns the facts about the chosen values in these formulas. Each has its function as its
    /// only trigger. The proof of a contract gets none, because it unfolds them as it does calls.
    public static List<Axiom> axiomsFor(List<Term> formulas) {
        return Translation.unfolds() ? List.of() : Values.map(allIn(formulas), Chosen::axiom);
    }

    /// Returns the formulas, and the facts about their chosen values, which may have free variables.
    public static List<Term> withFacts(List<Term> formulas) {
        return Values.concat(formulas, Values.map(axiomsFor(formulas), Axiom::fact));
    }

    /// Returns the locations of the loops that these formulas describe only by their invariants.
    public static List<String> loopsIn(List<Term> formulas) {
        return allIn(formulas).stream().flatMap(it -> it.loopLocation.stream()).distinct().toList();
    }

    /// Returns a formula whose failures no obligation excludes, unless it relies on a loop invariant.
    ///
    /// @param place a noun phrase for the translated code
    public static Term requireNoLoop(Term formula, String place) {
        var loops = loopsIn(List.of(formula));
        if (!loops.isEmpty()) {
            throw new UnsupportedConstructException(
                    "a loop that needs an invariant (" + loops.getFirst() + "), in " + place,
                    "Use a stream.");
        }
        return formula;
    }

    private Axiom axiom() {
        var variables = number.arguments().stream().distinct().toList();
        Preconditions.checkState(
                fact.dependsOnlyOn(variables), "%s does not determine its fact", number.name());
        return new Axiom(variables, List.of(List.of(number)), fact);
    }

    /// Returns the chosen values in these formulas, and in the facts about those.
    private static List<Chosen> allIn(List<Term> formulas) {
        if (Translation.unknownCalls().chosenValues().isEmpty()) {
            return List.of();
        }
        var found = new LinkedHashSet<Chosen>();
        var pending = new ArrayDeque<>(formulas);
        while (!pending.isEmpty()) {
            pending.remove()
                    .forEachSubterm(term ->
                            of(term.name())
                                    .filter(found::add)
                                    .ifPresent(it -> pending.add(it.fact)));
        }
        return List.copyOf(found);
    }
}
