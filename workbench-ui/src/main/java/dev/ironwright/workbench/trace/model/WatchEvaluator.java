package dev.ironwright.workbench.trace.model;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.StateExpression;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Evaluates watch expressions along the traces of one model. The types of `self` and `in` vary
/// between steps, so an expression is compiled once for each combination of types that occurs.
/// Thread-safe.
final class WatchEvaluator {
    private static final Pattern STRING_LITERAL = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"");
    private static final Pattern LAMBDA_PARAMETERS =
            Pattern.compile("(?U)(\\w+|\\([^()]*\\))\\s*->");

    /// A name that is neither a member nor a method.
    private static final Pattern VARIABLE_NAME =
            Pattern.compile("(?U)(?<![\\w$.]|::)[\\w$]++(?!\\s*\\()");

    private record Signature(String expression, Map<String, String> typesByVariable) {}

    private record Compilation(Optional<StateExpression> code, String error) {}

    private final Loaded model;
    private final Map<Signature, Compilation> compilations = new ConcurrentHashMap<>();

    WatchEvaluator(Loaded model) {
        this.model = model;
    }

    boolean isFor(Loaded otherModel) {
        return model.equals(otherModel);
    }

    /// Evaluates an expression at each step. It has an error only if it compiles for no step.
    /// Call this in the background.
    WatchedExpression evaluate(String expression, Instance instance, Trace trace) {
        var names = variableNames(expression);
        var stepNames = names.stream().filter(WatchVariable.STEP_VARIABLES::contains).toList();
        var texts = new ArrayList<String>();
        var errors = new ArrayList<String>();
        Map<String, WatchVariable> previousVariables = null;
        for (int i = 0; i < trace.length(); i++) {
            var variables = WatchVariable.allAt(instance, trace, i);
            variables.keySet().retainAll(names);
            if (variables.equals(previousVariables)) {
                texts.add(texts.getLast());
            } else if (variables.keySet().containsAll(stepNames)) {
                var text =
                        readField(expression, variables)
                                .orElseGet(() -> run(expression, variables, errors));
                // Most steps change little: equal values share one text.
                texts.add(i > 0 && text.equals(texts.getLast()) ? texts.getLast() : text);
            } else {
                texts.add(WatchedExpression.NO_VALUE);
            }
            previousVariables = variables;
        }
        if (errors.isEmpty() || !texts.stream().allMatch(WatchedExpression.NO_VALUE::equals)) {
            return new WatchedExpression(expression, texts, "");
        }
        // A missing member may only mean that the expression is meant for other steps.
        errors.sort(Comparator.comparing(it -> it.startsWith("cannot find symbol")));
        return new WatchedExpression(expression, List.of(), errors.getFirst());
    }

    private static Set<String> variableNames(String expression) {
        var code = STRING_LITERAL.matcher(expression).replaceAll("");
        var names = new HashSet<>(namesIn(code));
        LAMBDA_PARAMETERS
                .matcher(code)
                .results()
                .forEach(it -> names.removeAll(namesIn(it.group())));
        return names;
    }

    private static List<String> namesIn(String code) {
        return VARIABLE_NAME.matcher(code).results().map(it -> it.group()).toList();
    }

    /// Evaluates an expression of the form `variable.field` without compiling it.
    private static Optional<String> readField(
            String expression, Map<String, WatchVariable> variables) {
        var names = expression.split("\\.", -1);
        var variable = variables.get(names[0]);
        if (names.length != 2 || variable == null || !(variable.value() instanceof Record owner)) {
            return Optional.empty();
        }
        if (owner instanceof Ghosts ghosts) {
            return Optional.ofNullable(ghosts.byName().get(names[1])).map(ValueText::of);
        }
        return Records.components(owner.getClass()).stream()
                .filter(it -> it.getName().equals(names[1]))
                .findFirst()
                .map(it -> ValueText.of(Records.get(it, owner)));
    }

    private String run(
            String expression, Map<String, WatchVariable> variables, List<String> errors) {
        var compilation =
                compile(expression, Maps.transformValues(variables, WatchVariable::declaredType));
        if (compilation.code.isEmpty()) {
            compilation =
                    compile(expression, Maps.transformValues(variables, WatchVariable::actualType));
        }
        if (compilation.code.isEmpty()) {
            errors.add(compilation.error);
            return WatchedExpression.NO_VALUE;
        }
        var values = new TreeMap<>(variables).values().stream().map(WatchVariable::value).toList();
        try {
            return ValueText.of(compilation.code.get().valueOf(values));
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            var detail = failure.getMessage() == null ? "" : ": " + failure.getMessage();
            return "✕ " + failure.getClass().getSimpleName() + detail;
        }
    }

    private Compilation compile(String expression, Map<String, String> typesByVariable) {
        return compilations.computeIfAbsent(
                new Signature(expression, new TreeMap<>(typesByVariable)),
                signature -> {
                    try {
                        var code =
                                StateExpression.compile(
                                        model, expression, signature.typesByVariable);
                        return new Compilation(Optional.of(code), "");
                    } catch (LoadException e) {
                        return new Compilation(Optional.empty(), String.valueOf(e.getMessage()));
                    }
                });
    }
}
