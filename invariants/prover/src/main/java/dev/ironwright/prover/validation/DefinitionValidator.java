package dev.ironwright.prover.validation;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.validation.BoundedComparison.Agreement;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/// Compares the definitions of unfolded code with the compiled code.
///
/// The calls come from the tests of contracts, and from the definitions of their callers. Code
/// that none of them validates is called directly, with generated arguments.
public final class DefinitionValidator {
    private static final int DIRECT_TRIALS = 300;
    private static final int MAX_SHOWN_LENGTH = 600;

    /// The code that is not validated, by its key.
    ///
    /// @param mismatches a call for which the definition is false, such as `Store.put(a, 1)`
    /// @param untested the name of code whose definition constrains no call, such as `Store.put`
    public record Result(Map<Object, String> mismatches, Map<Object, String> untested) {}

    /// Code with the types of its arguments.
    private record Signature(Object key, List<Type> types) {}

    /// Code with the class that implements it, which varies for a method of an opaque interface.
    private record Target(Object key, Class<?> implementor) {}

    private final Evaluator evaluator;
    private final Set<Object> code;
    private final TestValues values;
    private final Deque<RealCall> pending = new ArrayDeque<>();
    private final Map<Signature, Optional<TestedDefinition>> definitions = new HashMap<>();
    private final Map<Target, CallSelection> selections = new HashMap<>();
    private final Map<Object, String> mismatches = new LinkedHashMap<>();

    private DefinitionValidator(SourceIndex sources, Set<Object> code, TestValues values) {
        this.code = code;
        this.values = values;
        evaluator = new Evaluator(sources, false);
    }

    /// Validates some methods, constructors and constants. The facts about loops and library calls
    /// are validated as parts of them.
    ///
    /// @param code the keys of the callees
    /// @param calls the calls that the tests have made
    public static Result validate(
            SourceIndex sources, Set<Object> code, ContractTests tests, List<RealCall> calls) {
        return Translation.unfolding(
                () -> new DefinitionValidator(sources, code, tests.values()).validate(calls));
    }

    private Result validate(List<RealCall> calls) {
        var shuffled = new ArrayList<>(calls);
        Collections.shuffle(shuffled, new Random(1));
        pending.addAll(shuffled);
        comparePendingCalls();
        var callees =
                code.stream()
                        .filter(Element.class::isInstance)
                        .map(it -> evaluator.opaqueCode().calleeFor((Element) it))
                        .toList();
        for (var callee : callees) {
            untestedImplementors(callee).forEach(it -> callDirectly(callee, it));
            comparePendingCalls();
        }
        var untested = new LinkedHashMap<Object, String>();
        for (var callee : callees) {
            for (var implementor : untestedImplementors(callee)) {
                untested.merge(callee.key(), nameOf(callee, implementor), (a, b) -> a + ", " + b);
            }
        }
        return new Result(mismatches, untested);
    }

    private void comparePendingCalls() {
        while (!pending.isEmpty()) {
            var call = pending.remove();
            if (call.callee().key() instanceof Element key && code.contains(key)) {
                boolean returnsArgument = call.arguments().contains(call.result());
                compare(
                        call.callee(),
                        call.arguments(),
                        Objects.hash(ValueKinds.shapeOf(call.result()), returnsArgument));
            }
        }
    }

    private void callDirectly(UnknownCalls.Callee callee, Class<?> implementor) {
        var declared = defaultTypesOf(callee);
        var types =
                variantsOf(callee).isEmpty() ? declared : Values.replace(declared, 0, implementor);
        for (int i = 0; i < DIRECT_TRIALS; i++) {
            values.arguments(types, TestValues.Numbers.SMALL)
                    .ifPresent(it -> compare(callee, it, 0));
        }
    }

    private void compare(UnknownCalls.Callee callee, List<Object> arguments, int resultShape) {
        var types =
                Streams.zip(
                                callee.parameterTypes().stream(),
                                arguments.stream(),
                                (type, it) -> ValueKinds.representableType(type, List.of(it)))
                        .toList();
        var definition = definitionOf(callee, types).orElse(null);
        if (definition == null || mismatches.containsKey(callee.key())) {
            return;
        }
        Class<?> implementor =
                variantsOf(callee).isEmpty() ? ownerOf(callee) : arguments.getFirst().getClass();
        var selection =
                selections.computeIfAbsent(
                        new Target(callee.key(), implementor),
                        _ -> new CallSelection(definition.fact()));
        int shape = Objects.hash(resultShape, Values.map(arguments, ValueKinds::shapeOf));
        if (!selection.select(arguments, shape)) {
            return;
        }
        var comparison = new BoundedComparison(selection);
        var agreement = definition.compare(comparison, arguments);
        boolean isFirstAgreement = agreement == Agreement.AGREES && !selection.isValidated();
        selection.record(shape, comparison.work(), agreement == Agreement.AGREES);
        pending.addAll(comparison.calls());
        if (agreement == Agreement.DIFFERS) {
            var shown =
                    Ascii.truncate(
                            String.join(", ", Values.map(arguments, Object::toString)),
                            MAX_SHOWN_LENGTH,
                            "…");
            var suffix = callee.key() instanceof ExecutableElement ? "(" + shown + ")" : "";
            mismatches.put(callee.key(), nameOf(callee, implementor) + suffix);
        }
        if (isFirstAgreement) {
            definition.atThresholds(arguments).forEach(it -> compare(callee, it, resultShape));
        }
    }

    private Optional<TestedDefinition> definitionOf(UnknownCalls.Callee callee, List<Type> types) {
        return definitions.computeIfAbsent(
                new Signature(callee.key(), types),
                _ -> {
                    try {
                        return Optional.of(new TestedDefinition(evaluator, callee, types));
                    } catch (UnsupportedConstructException _) {
                        return Optional.empty();
                    }
                });
    }

    private List<Class<?>> untestedImplementors(UnknownCalls.Callee callee) {
        if (mismatches.containsKey(callee.key())) {
            return List.of();
        }
        var variants = variantsOf(callee);
        var implementors =
                variants.isEmpty()
                        ? List.<Class<?>>of(ownerOf(callee))
                        : definitionOf(callee, defaultTypesOf(callee))
                                .map(it -> it.translatedAmong(variants))
                                .filter(it -> !it.isEmpty())
                                .orElse(variants);
        return Values.filter(
                implementors,
                it -> {
                    var selection = selections.get(new Target(callee.key(), it));
                    return selection == null || !selection.isValidated();
                });
    }

    private static List<Type> defaultTypesOf(UnknownCalls.Callee callee) {
        return Values.map(
                callee.parameterTypes(), it -> ValueKinds.representableType(it, List.of()));
    }

    /// Returns the receiver's classes for a method of a sealed opaque interface, and else none.
    private List<Class<?>> variantsOf(UnknownCalls.Callee callee) {
        var owner = ownerOf(callee);
        boolean isStatic = ((Element) callee.key()).getModifiers().contains(Modifier.STATIC);
        return !isStatic && OpaqueTypes.isOpaque(owner) && owner.isSealed()
                ? List.of(owner.getPermittedSubclasses())
                : List.of();
    }

    private Class<?> ownerOf(UnknownCalls.Callee callee) {
        return evaluator.sources().classOf(SourceIndex.ownerOf((Element) callee.key()));
    }

    private static String nameOf(UnknownCalls.Callee callee, Class<?> implementor) {
        var member = (Element) callee.key();
        return member.getKind() == ElementKind.CONSTRUCTOR
                ? "new " + implementor.getSimpleName()
                : implementor.getSimpleName() + "." + member.getSimpleName();
    }
}
