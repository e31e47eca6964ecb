package dev.ironwright.prover.validation;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Definitions;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.validation.BoundedComparison.Agreement;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import javax.lang.model.element.Element;

/// The definition of a method, a constructor or a constant, for unknown arguments of some types.
final class TestedDefinition {
    private static final String ARGUMENT_PATH = "arguments!.a";
    private static final int MAX_THRESHOLD = 10_000;

    private final List<Type> types;
    private final List<Value> arguments = new ArrayList<>();
    private final Definitions plain;
    private final Definitions withSizes;
    private final Term number;
    private final Term fact;
    private final Term constrains;

    /// Translates the code.
    ///
    /// @throws UnsupportedConstructException if formulas cannot represent one of the types
    TestedDefinition(Evaluator evaluator, UnknownCalls.Callee callee, List<Type> types) {
        this.types = types;
        var unknowns = new UnknownValues("", Map.of(), evaluator.sources()::requirePlainRecord);
        for (var type : types) {
            arguments.add(unknowns.read(type, ARGUMENT_PATH + arguments.size(), List.of()));
        }
        plain = new Definitions(evaluator, false);
        withSizes = new Definitions(evaluator, true);
        number = UnknownCalls.freshNumber(callee, arguments);
        fact = factOf(number.name());
        constrains =
                (withSizes.obstacles().isEmpty() ? withSizes : plain).constrains(number.name());
    }

    /// The fact with sizes implies the plain one, unless a size cannot be translated.
    private Term factOf(String function) {
        Translation.resetWork();
        var sized = withSizes.of(function);
        Translation.resetWork();
        return withSizes.obstacles().isEmpty() ? sized : Terms.and(sized, plain.of(function));
    }

    Term fact() {
        return fact;
    }

    /// Returns those of the receiver's possible classes whose implementation is translated.
    List<Class<?>> translatedAmong(List<Class<?>> variants) {
        return Values.filter(
                variants,
                variant -> {
                    var tests = new HashMap<Term, Term>();
                    for (var other : variants) {
                        tests.put(
                                ModellingMethods.isInstance(arguments.getFirst(), other),
                                Terms.truth(other == variant));
                    }
                    return !Rewriter.substitute(constrains, tests).isFalse();
                });
    }

    /// Returns copies of a call's arguments in which one integer is next to a constant of the code.
    /// There are none if other code gets an integer, because it may not return for a large one.
    List<List<Object>> atThresholds(List<Object> values) {
        if (fact.anySubterm(it -> !it.equals(number) && passesInteger(it))) {
            return List.of();
        }
        var thresholds = new TreeSet<Long>(Comparator.reverseOrder());
        fact.forEachSubterm(it -> {
            if (it.isNumber() && -MAX_THRESHOLD <= it.value() && it.value() <= MAX_THRESHOLD) {
                thresholds.addAll(List.of(it.value() - 1, it.value(), it.value() + 1));
            }
        });
        var copies = new ArrayList<List<Object>>();
        for (long threshold : thresholds) {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i) instanceof Integer) {
                    copies.add(Values.replace(values, i, (int) threshold));
                } else if (values.get(i) instanceof Long) {
                    copies.add(Values.replace(values, i, threshold));
                }
            }
        }
        return copies;
    }

    private static boolean passesInteger(Term term) {
        return UnknownCalls.callOf(term.name()).stream()
                .filter(it -> it.callee().key() instanceof Element)
                .flatMap(it -> it.arguments().stream())
                .anyMatch(it -> it instanceof Value.Scalar scalar && scalar.isInteger());
    }

    /// Makes a call, and evaluates the definition and the facts about its loops and library calls.
    Agreement compare(BoundedComparison comparison, List<Object> values) {
        try {
            return comparison.run(it -> evaluate(it, values));
        } catch (UnsupportedConstructException _) {
            return Agreement.DIFFERS; // A real result is null, which no formula admits.
        } catch (MistakeException _) {
            return Agreement.UNDECIDED; // A constructor rejects a value on an untaken path.
        }
    }

    private Agreement evaluate(RealCalls real, List<Object> values) {
        for (int i = 0; i < types.size(); i++) {
            real.encoder().encode(types.get(i), ARGUMENT_PATH + i, List.of(), values.get(i));
        }
        var interpretation = real.interpretation();
        // The translated loops run first, because only they have a work limit.
        if (!interpretation.satisfies(constrains)
                || real.hasFailed(interpretation.evaluate(number))) {
            return Agreement.UNDECIDED;
        }
        return Agreement.of(interpretation.satisfies(fact) && real.satisfiesFacts(this::factOf));
    }
}
