package dev.ironwright.prover.source;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.TextMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/// States what opaque code does: unless its body throws, a call equals its body. The calls in the
/// body stay calls, and opaque values stay scalars, so contracts apply to both.
public final class Definitions {
    /// A fact about a call, and the condition under which it determines the result.
    private record Definition(Term fact, Term constrains) {
        static final Definition NONE = new Definition(Terms.TRUE, Terms.FALSE);

        Definition(Term fact) {
            this(fact, Terms.TRUE);
        }
    }

    private final Evaluator evaluator;
    private final SourceIndex sources;
    private final OpaqueValues values;
    private final ResultEquations equations;
    private final Map<String, Definition> definitionsByFunction = new HashMap<>();
    private final Set<Object> recursiveCode = new HashSet<>(Set.of(Descent.FIELD_COUNT));
    private final Set<String> obstacles = new LinkedHashSet<>();

    /// Creates the definitions.
    ///
    /// @param withSizes whether they also equate the sizes of sets, which is costly
    public Definitions(Evaluator evaluator, boolean withSizes) {
        assert Translation.unfolds();
        this.evaluator = evaluator;
        sources = evaluator.sources();
        values = new OpaqueValues(evaluator);
        equations = new ResultEquations(values, withSizes);
    }

    /// Returns the unsupported constructs that have left some code undefined.
    public List<String> obstacles() {
        return List.copyOf(obstacles);
    }

    /// Returns true for code whose definition has called it.
    public boolean isRecursive(Object code) {
        return recursiveCode.contains(code);
    }

    /// Returns the fact about a call's function, in terms of its parameters.
    public Term of(String function) {
        return definitionOf(function).fact;
    }

    /// Returns the condition that a call's body is translated and does not throw.
    public Term constrains(String function) {
        return definitionOf(function).constrains;
    }

    private Definition definitionOf(String function) {
        var call = UnknownCalls.callOf(function).orElseThrow();
        Supplier<Definition> translation = () -> ifSupported(() -> translate(function, call));
        return definitionsByFunction.computeIfAbsent(
                function, _ -> Translation.binding(call.parameters(), translation));
    }

    private Definition ifSupported(Supplier<Definition> definition) {
        try {
            return definition.get();
        } catch (UnsupportedConstructException e) {
            obstacles.add(e.description());
            return Definition.NONE;
        }
    }

    private Definition unlessThrown(Element code, Supplier<Term> equation) {
        boolean isWaived =
                Waivers.areActive() && Waivers.covers(describe(code) + " does not throw");
        return ifSupported(() -> {
            var attempt = Failures.attemptInAnyMode(equation);
            var failure = isWaived ? Terms.FALSE : attempt.failure();
            return new Definition(Terms.or(failure, attempt.result()), Terms.not(failure));
        });
    }

    private String describe(Element code) {
        var name =
                code.getKind() == ElementKind.CONSTRUCTOR
                        ? "new " + SourceIndex.ownerOf(code).getSimpleName()
                        : code.getSimpleName();
        var tree = sources.declarationOf(code);
        return "`" + name + "`" + (tree == null ? "" : " (" + sources.locationOf(tree) + ")");
    }

    private Definition translate(String function, UnknownCalls.Call call) {
        var key = call.callee().key();
        if (key instanceof Chosen chosen) {
            return new Definition(chosen.fact(equations.withSizes()));
        }
        var result =
                UnknownCalls.resultAt(
                        call.callee(), Term.function(function, false, call.parameters()));
        var arguments = call.arguments();
        return switch (key) {
            case ExecutableElement _ when OpaqueCode.isArbitrary(call.callee()) -> Definition.NONE;
            case ExecutableElement member -> {
                var hasClass = OpaqueValues.hasDeclaredClass(result, call.callee().resultType());
                var body =
                        evaluator
                                .opaqueCode()
                                .observing(
                                        (callee, inner) ->
                                                requireDescent(member, arguments, callee, inner),
                                        () -> ofMember(member, arguments, result));
                yield new Definition(Terms.and(hasClass, body.fact), body.constrains);
            }
            case Element field ->
                    unlessThrown(
                            field,
                            () ->
                                    equations.of(
                                            result,
                                            new StaticFields(sources, evaluator)
                                                    .initialValueOf(field)));
            case String name when name.startsWith("is.") ->
                    new Definition(OpaqueValues.hasOneClass(arguments.getFirst()));
            case String name when name.equals(Descent.FIELD_COUNT) ->
                    new Definition(
                            Descent.countsFields(values, arguments.getFirst(), result.term()));
            default -> new Definition(TextMethods.factAbout(key, arguments, result));
        };
    }

    private Definition ofMember(ExecutableElement member, List<Value> arguments, Value result) {
        if (member.getKind() == ElementKind.CONSTRUCTOR) {
            return unlessThrown(member, () -> ofConstructor(member, arguments, result));
        }
        if (member.getModifiers().contains(Modifier.STATIC)) {
            return ofBody(member, Marker.UNDEFINED, arguments, result);
        }
        var receiver = arguments.getFirst();
        if (!(receiver instanceof Value.Scalar scalar) || !scalar.type().isInterface()) {
            return ofBody(member, receiver, Values.tail(arguments), result);
        }
        var variants = OpaqueValues.variantsOf(scalar.type());
        if (variants.isEmpty() && !isAccessor(member)) {
            throw new UnsupportedConstructException(
                    "a method of "
                            + scalar.type().getSimpleName()
                            + ", which is not a sealed interface of records");
        }
        var owner = sources.classOf(SourceIndex.ownerOf(member));
        var classesByMethod = new LinkedHashMap<ExecutableElement, Term>();
        for (var variant : Values.filter(variants, owner::isAssignableFrom)) {
            classesByMethod.merge(
                    sources.methods().overrideIn(variant, member),
                    OpaqueValues.isInstance(receiver, variant),
                    Terms::or);
        }
        var facts = new ArrayList<Term>();
        var cases = new ArrayList<Term>();
        classesByMethod.forEach((method, applies) -> {
            var body =
                    isAccessor(method) && !method.equals(member)
                            ? new Definition(
                                    equations.of(
                                            result, evaluator.opaqueCode().call(method, arguments)))
                            : ofBody(method, receiver, Values.tail(arguments), result);
            facts.add(Terms.implies(applies, body.fact));
            cases.add(Terms.and(applies, body.constrains));
        });
        return new Definition(Terms.and(facts), Terms.or(cases));
    }

    private boolean isAccessor(ExecutableElement method) {
        return !evaluator.hasBody(method) && sources.elements().recordComponentFor(method) != null;
    }

    private Definition ofBody(
            ExecutableElement method, Value receiver, List<Value> arguments, Value result) {
        if (isAccessor(method)) {
            return new Definition(Terms.TRUE);
        }
        return unlessThrown(
                method,
                () -> {
                    if (!evaluator.hasBody(method)) {
                        throw SourceIndex.missingSource("the method " + method.getSimpleName());
                    }
                    var body = evaluator.inline(method, receiver, arguments, _ -> Marker.UNDEFINED);
                    return equations.of(result, JavaTypes.convert(body, method.getReturnType()));
                });
    }

    private Term ofConstructor(ExecutableElement constructor, List<Value> arguments, Value result) {
        if (sources.declarationOf(constructor) instanceof MethodTree declaration
                && declaration.getBody().getStatements().size() == 1
                && declaration.getBody().getStatements().getFirst()
                        instanceof ExpressionStatementTree only
                && only.getExpression() instanceof MethodInvocationTree call
                && call.getMethodSelect().toString().equals("this")) {
            var bindings =
                    Evaluator.bind(
                            new Bindings(Marker.UNDEFINED), constructor.getParameters(), arguments);
            var passed =
                    Values.map(
                            call.getArguments(),
                            it -> evaluator.expressions().evaluate(it, bindings));
            return equations.of(
                    result,
                    evaluator.construct((ExecutableElement) sources.elementOf(call), passed));
        }
        var type = sources.classOf(SourceIndex.ownerOf(constructor));
        return equations.of(
                values.contentOf(result, type), evaluator.constructVisibly(constructor, arguments));
    }

    /// A definition such as `f(x) = f(x) + 1` is contradictory, so a call that may not return
    /// counts as throwing. Longer cycles are found in the source, because two proofs could each
    /// hide one half.
    private void requireDescent(
            Element caller, List<Value> outer, Element callee, List<Value> inner) {
        if (callee.equals(caller)) {
            recursiveCode.add(caller);
            if (!Waivers.covers(describe(caller) + " calls itself only with smaller arguments")) {
                Failures.failIf(Terms.not(Descent.precedes(inner, outer)));
            }
        } else if (sources.methods().mayReach(callee, caller)) {
            throw new UnsupportedConstructException("mutual recursion");
        }
    }
}
