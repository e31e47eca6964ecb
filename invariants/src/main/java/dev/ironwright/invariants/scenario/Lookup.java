package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.Condition.Comparison;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// Resolves paths such as `replica0.log[1]` in a state, and evaluates scenario conditions on
/// them.
final class Lookup {

    private static final Pattern PATH_SEGMENT = Pattern.compile("\\.([^.\\[]+)|\\[([^\\]]*)\\]");

    private final GlobalState state;

    Lookup(GlobalState state) {
        this.state = state;
    }

    /// The value at a path in the state, or the reason why the path does not resolve.
    private sealed interface Resolution {

        record Value(Object value) implements Resolution {}

        record Missing(String why) implements Resolution {}
    }

    /// Returns the failure message of a condition, or empty if it holds.
    Optional<String> failure(Condition condition) {
        return switch (resolve(condition.path())) {
            case Resolution.Missing(var why) -> Optional.of(why);
            case Resolution.Value(var value) ->
                    holds(condition, value)
                            ? Optional.empty()
                            : Optional.of(condition.path() + " is " + ValuePattern.of(value));
        };
    }

    /// Grades the answer to a question. The answer must be a literal value, not another path.
    AnswerGrade answer(Line.Ask question) {
        return switch (resolve(question.place())) {
            case Resolution.Missing _ -> AnswerGrade.NO_SUCH_PLACE;
            case Resolution.Value(var value) ->
                    question.answer()
                            .map(answer ->
                                    answer.matchesWhole(value)
                                            ? AnswerGrade.RIGHT
                                            : AnswerGrade.WRONG)
                            .orElse(AnswerGrade.OPEN);
        };
    }

    /// Returns the value at a path in scenario syntax, if the path exists.
    Optional<String> text(String path) {
        return resolve(path) instanceof Resolution.Value(var value)
                ? Optional.of(ValuePattern.of(value).toString())
                : Optional.empty();
    }

    private boolean holds(Condition condition, Object value) {
        return switch (condition.comparison()) {
            case IS -> isEqual(condition.wanted(), value);
            case IS_NOT -> !isEqual(condition.wanted(), value);
            case HAS -> contains(condition.wanted(), value);
            case HAS_NO -> !contains(condition.wanted(), value);
            case AT_MOST, AT_LEAST, LESS, MORE ->
                    compare(value, condition.wanted())
                            .filter(order -> satisfies(condition.comparison(), order))
                            .isPresent();
        };
    }

    /// Returns whether a value matches a pattern. If the pattern is a field path such as
    /// `replica0.log`, the value is also compared with that field of the current state.
    private boolean isEqual(ValuePattern pattern, Object value) {
        return pattern.matches(value)
                || pattern instanceof ValuePattern.Word(var path)
                        && path.contains(".")
                        && resolve(path) instanceof Resolution.Value(var other)
                        && unwrapped(value).equals(unwrapped(other));
    }

    private static boolean contains(ValuePattern pattern, Object value) {
        return switch (unwrapped(value)) {
            case Collection<?> elements -> elements.stream().anyMatch(pattern::matches);
            case Map<?, ?> map -> map.keySet().stream().anyMatch(pattern::matches);
            default -> false;
        };
    }

    private Optional<Integer> compare(Object value, ValuePattern pattern) {
        if (!(unwrapped(value) instanceof Number number)
                || !(pattern instanceof ValuePattern.Word(var text))) {
            return Optional.empty();
        }
        var operandText =
                resolve(text) instanceof Resolution.Value(var resolvedValue)
                        ? unwrapped(resolvedValue).toString()
                        : text;
        try {
            return Optional.of(Long.compare(number.longValue(), Long.parseLong(operandText)));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static boolean satisfies(Comparison comparison, int order) {
        return switch (comparison) {
            case AT_MOST -> order <= 0;
            case AT_LEAST -> order >= 0;
            case LESS -> order < 0;
            case MORE -> order > 0;
            case IS, IS_NOT, HAS, HAS_NO -> false;
        };
    }

    private Resolution resolve(String path) {
        var end = path.split("[.\\[]", 2)[0].length();
        var resolution = resolveRoot(path.substring(0, end));
        var segments = PATH_SEGMENT.matcher(path).region(end, path.length());
        while (segments.lookingAt() && resolution instanceof Resolution.Value(var value)) {
            resolution =
                    segments.group(1) == null
                            ? element(unwrapped(value), segments.group(2))
                            : member(unwrapped(value), segments.group(1));
            segments.region(segments.end(), path.length());
        }
        return resolution;
    }

    private Resolution resolveRoot(String name) {
        return switch (name) {
            case "shared" ->
                    state.shared().<Resolution>map(Resolution.Value::new).orElse(missingRoot(name));
            case "ghost" ->
                    state.ghost().<Resolution>map(Resolution.Value::new).orElse(missingRoot(name));
            case "environment" ->
                    state.environment()
                            .<Resolution>map(Resolution.Value::new)
                            .orElse(missingRoot(name));
            default ->
                    state.hosts().stream()
                            .filter(at -> at.id().toString().equals(name))
                            .findFirst()
                            .<Resolution>map(at -> new Resolution.Value(at.state()))
                            .orElse(missingRoot(name));
        };
    }

    private Resolution.Missing missingRoot(String name) {
        return new Resolution.Missing(
                "there is no %s in the state; use one of %s"
                        .formatted(name, state.hosts().stream().map(at -> at.id()).toList()));
    }

    private static Object unwrapped(Object value) {
        return value instanceof Optional<?> optional && optional.isPresent()
                ? optional.get()
                : value;
    }

    private static Resolution member(Object value, String name) {
        return switch (value) {
            case Collection<?> elements when name.equals("size") ->
                    new Resolution.Value(elements.size());
            case Map<?, ?> map when name.equals("size") -> new Resolution.Value(map.size());
            case Map<?, ?> map when name.equals("keys") -> new Resolution.Value(map.keySet());
            case List<?> list when name.equals("last") && !list.isEmpty() ->
                    new Resolution.Value(list.getLast());
            case Record record -> memberOf(record, name);
            default ->
                    new Resolution.Missing(
                            "there is no %s in %s".formatted(name, ValuePattern.of(value)));
        };
    }

    private static Resolution memberOf(Record record, String name) {
        return Matching.component(record, name)
                .or(() -> method(record, name).map(method -> invoke(method, record)))
                .<Resolution>map(Resolution.Value::new)
                .orElseGet(() ->
                        new Resolution.Missing(
                                "there is no %s in %s; use one of %s"
                                        .formatted(
                                                name,
                                                record.getClass().getSimpleName(),
                                                fieldNames(record))));
    }

    private static List<String> fieldNames(Record record) {
        return ValueWriter.fields(record).stream().map(ValuePattern.Field::name).toList();
    }

    private static Optional<Method> method(Record record, String name) {
        return Arrays.stream(record.getClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
                .filter(method -> method.getReturnType() != void.class)
                .findFirst();
    }

    private static Object invoke(Method method, Record record) {
        try {
            method.setAccessible(true);
            return method.invoke(record);
        } catch (ReflectiveOperationException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalArgumentException(
                    "method %s() threw %s in the state %s: %s"
                            .formatted(
                                    method.getName(),
                                    cause.getClass().getSimpleName(),
                                    ValuePattern.of(record),
                                    cause.getMessage()),
                    e);
        }
    }

    private static Resolution element(Object value, String key) {
        return switch (value) {
            case List<?> list when key.matches("\\d{1,9}") ->
                    Integer.parseInt(key) < list.size()
                            ? new Resolution.Value(list.get(Integer.parseInt(key)))
                            : new Resolution.Missing("there is no [%s] in %s".formatted(key, list));
            case Map<?, ?> map -> entry(map, key);
            default ->
                    new Resolution.Missing(
                            "there is no [%s] in %s".formatted(key, ValuePattern.of(value)));
        };
    }

    private static Resolution entry(Map<?, ?> map, String key) {
        return map.entrySet().stream()
                .filter(entry -> entry.getKey().toString().equals(key))
                .findFirst()
                .<Resolution>map(entry -> new Resolution.Value(entry.getValue()))
                .orElseGet(() ->
                        new Resolution.Missing(
                                "there is no [%s] in %s".formatted(key, ValuePattern.of(map))));
    }
}
