package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.FieldCondition.ComparisonOperator;
import dev.ironwright.protocols.Ghosts;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// Resolves paths such as `replica0.log[1]` in a state, and evaluates scenario conditions on
/// them.
final class StatePathResolver {

    static final Pattern PATH_SEGMENT_PATTERN = Pattern.compile("\\.([^.\\[]+)|\\[([^\\]]*)\\]");

    private final GlobalState state;

    StatePathResolver(GlobalState state) {
        this.state = state;
    }

    /// The value at a path in the state, or the reason why the path does not resolve.
    private sealed interface PathResolution {

        record ResolvedValue(Object value, Type declaredType) implements PathResolution {
            ResolvedValue(Object value) {
                this(value, value.getClass());
            }
        }

        record Unresolved(String reason) implements PathResolution {}
    }

    /// Returns the failure message of a condition, or empty if it holds.
    Optional<String> failureMessage(FieldCondition condition) {
        return switch (resolvePath(condition.fieldPath())) {
            case PathResolution.Unresolved(var reason) -> Optional.of(reason);
            case PathResolution.ResolvedValue(var value, var _) ->
                    conditionHolds(condition, value)
                            ? Optional.empty()
                            : Optional.of(
                                    condition.fieldPath()
                                            + " is "
                                            + ValuePattern.exactPatternOf(value));
        };
    }

    /// Grades the answer to a question. The answer must be a literal value, not another path.
    AnswerGrade gradeAnswer(ScenarioLine.QuestionLine question) {
        return switch (resolvePath(question.valuePath())) {
            case PathResolution.Unresolved _ -> AnswerGrade.NO_SUCH_PLACE;
            case PathResolution.ResolvedValue(var value, var _) ->
                    question.answer()
                            .map(answer ->
                                    answer.matchesCompletely(value)
                                            ? AnswerGrade.RIGHT
                                            : AnswerGrade.WRONG)
                            .orElse(AnswerGrade.OPEN);
        };
    }

    /// Returns the key for a question about a path, if the path exists.
    Optional<AnswerKey> answerKeyAt(String path, Collection<String> cardLabels) {
        var answerTypes =
                new AnswerTypes(state.hosts().stream().map(it -> it.id().toString()).toList());
        return resolvePath(path) instanceof PathResolution.ResolvedValue(var value, var type)
                ? Optional.of(new AnswerKey(path, value, answerTypes.convert(type), cardLabels))
                : Optional.empty();
    }

    private boolean conditionHolds(FieldCondition condition, Object value) {
        return switch (condition.operator()) {
            case IS -> matchesValue(condition.expectedValue(), value);
            case IS_NOT -> !matchesValue(condition.expectedValue(), value);
            case HAS -> containsMatch(condition.expectedValue(), value);
            case HAS_NO -> !containsMatch(condition.expectedValue(), value);
            case AT_MOST, AT_LEAST, LESS, MORE ->
                    compareWithOperand(value, condition.expectedValue())
                            .filter(comparisonResult ->
                                    satisfiesOperator(condition.operator(), comparisonResult))
                            .isPresent();
        };
    }

    /// Returns whether a value matches a pattern. If the pattern is a field path such as
    /// `replica0.log`, the value is also compared with that field of the current state.
    private boolean matchesValue(ValuePattern pattern, Object value) {
        return pattern.matches(value)
                || referencedValue(pattern)
                        .filter(other ->
                                other.equals(unwrapOptional(value))
                                        || compare(value, other).equals(Optional.of(0)))
                        .isPresent();
    }

    private Optional<Object> referencedValue(ValuePattern pattern) {
        return pattern instanceof ValuePattern.WordPattern(var path)
                        && mayBePath(path)
                        && resolvePath(path) instanceof PathResolution.ResolvedValue(var it, var _)
                ? Optional.of(unwrapOptional(it))
                : Optional.empty();
    }

    /// Returns true if a word on the right of a comparison may be a path. A host's name is a value.
    static boolean mayBePath(String word) {
        return word.equals("shared") || !rootOf(word).equals(word);
    }

    static String rootOf(String path) {
        return path.split("[.\\[]", 2)[0];
    }

    private boolean containsMatch(ValuePattern pattern, Object value) {
        Collection<?> contents =
                switch (unwrapOptional(value)) {
                    case Collection<?> elements -> elements;
                    case Map<?, ?> map -> map.keySet();
                    default -> List.of();
                };
        return contents.stream().anyMatch(it -> matchesValue(pattern, it));
    }

    private Optional<Integer> compareWithOperand(Object value, ValuePattern operand) {
        return referencedValue(operand)
                .or(() -> constantLike(unwrapOptional(value), operand))
                .flatMap(it -> compare(value, it));
    }

    private static Optional<?> constantLike(Object value, ValuePattern operand) {
        return value instanceof Enum<?> constant
                ? Arrays.stream(constant.getDeclaringClass().getEnumConstants())
                        .filter(operand::matches)
                        .findFirst()
                : parseNumber(operand.toString());
    }

    /// Compares two numbers by value, or two constants of an enum by their order of declaration.
    @SuppressWarnings("EnumOrdinal") // The enum is unknown, so compareTo is not available.
    private static Optional<Integer> compare(Object value, Object other) {
        return switch (unwrapOptional(value)) {
            case Enum<?> first
                    when other instanceof Enum<?> second
                            && first.getDeclaringClass() == second.getDeclaringClass() ->
                    Optional.of(Integer.compare(first.ordinal(), second.ordinal()));
            case Number first when other instanceof Number second ->
                    parseNumber(first.toString())
                            .flatMap(it -> parseNumber(second.toString()).map(it::compareTo))
                            .or(() ->
                                    Optional.of(
                                            Double.compare(
                                                    first.doubleValue(), second.doubleValue())));
            default -> Optional.empty();
        };
    }

    static Optional<BigDecimal> parseNumber(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static boolean satisfiesOperator(ComparisonOperator comparison, int comparisonResult) {
        return switch (comparison) {
            case AT_MOST -> comparisonResult <= 0;
            case AT_LEAST -> comparisonResult >= 0;
            case LESS -> comparisonResult < 0;
            case MORE -> comparisonResult > 0;
            case IS, IS_NOT, HAS, HAS_NO -> false;
        };
    }

    private PathResolution resolvePath(String path) {
        var rootNameEnd = rootOf(path).length();
        var resolution = resolveRoot(path.substring(0, rootNameEnd));
        var segmentMatcher = PATH_SEGMENT_PATTERN.matcher(path).region(rootNameEnd, path.length());
        while (segmentMatcher.lookingAt()
                && resolution instanceof PathResolution.ResolvedValue(var value, var type)) {
            var contentType =
                    value instanceof Optional<?> ? AnswerTypes.typeArgument(type, 0) : type;
            resolution =
                    segmentMatcher.group(1) == null
                            ? resolveElement(
                                    unwrapOptional(value), contentType, segmentMatcher.group(2))
                            : resolveMember(
                                    unwrapOptional(value), contentType, segmentMatcher.group(1));
            segmentMatcher.region(segmentMatcher.end(), path.length());
        }
        return resolution;
    }

    private PathResolution resolveRoot(String rootName) {
        return switch (rootName) {
            case "shared" ->
                    state.shared()
                            .<PathResolution>map(PathResolution.ResolvedValue::new)
                            .orElse(missingRootError(rootName));
            case "ghost" ->
                    state.ghost()
                            .<PathResolution>map(PathResolution.ResolvedValue::new)
                            .orElse(missingRootError(rootName));
            case "environment" ->
                    state.environment()
                            .<PathResolution>map(PathResolution.ResolvedValue::new)
                            .orElse(missingRootError(rootName));
            default ->
                    state.hosts().stream()
                            .filter(hostState -> hostState.id().toString().equals(rootName))
                            .findFirst()
                            .<PathResolution>map(hostState ->
                                    new PathResolution.ResolvedValue(hostState.state()))
                            .orElse(missingRootError(rootName));
        };
    }

    private PathResolution.Unresolved missingRootError(String rootName) {
        return new PathResolution.Unresolved(
                "there is no %s in the state; use one of %s"
                        .formatted(
                                rootName,
                                state.hosts().stream().map(hostState -> hostState.id()).toList()));
    }

    private static Object unwrapOptional(Object value) {
        return value instanceof Optional<?> optional && optional.isPresent()
                ? optional.get()
                : value;
    }

    private static PathResolution resolveMember(Object value, Type type, String memberName) {
        return switch (value) {
            case Collection<?> elements when memberName.equals("size") ->
                    new PathResolution.ResolvedValue(elements.size());
            case Map<?, ?> map when memberName.equals("size") ->
                    new PathResolution.ResolvedValue(map.size());
            case Map<?, ?> map when memberName.equals("keys") ->
                    new PathResolution.ResolvedValue(
                            map.keySet(), AnswerTypes.setOf(AnswerTypes.typeArgument(type, 0)));
            case List<?> list when memberName.equals("last") && !list.isEmpty() ->
                    new PathResolution.ResolvedValue(
                            list.getLast(), AnswerTypes.typeArgument(type, 0));
            case Ghosts ghosts ->
                    Optional.ofNullable(ghosts.byName().get(memberName))
                            .<PathResolution>map(PathResolution.ResolvedValue::new)
                            .orElseGet(() ->
                                    new PathResolution.Unresolved(
                                            "there is no ghost %s; use one of %s"
                                                    .formatted(
                                                            memberName, ghosts.byName().keySet())));
            case Record record -> resolveRecordMember(record, memberName);
            default ->
                    new PathResolution.Unresolved(
                            "there is no %s in %s"
                                    .formatted(memberName, ValuePattern.exactPatternOf(value)));
        };
    }

    private static PathResolution resolveRecordMember(Record record, String memberName) {
        return ValuePatternMatcher.componentValue(record, memberName)
                .or(() ->
                        findAccessorMethod(record.getClass(), memberName)
                                .map(method -> invoke(method, record)))
                .<PathResolution>map(value ->
                        new PathResolution.ResolvedValue(
                                value,
                                findAccessorMethod(record.getClass(), memberName)
                                        .orElseThrow()
                                        .getGenericReturnType()))
                .orElseGet(() ->
                        new PathResolution.Unresolved(
                                "there is no %s in %s; use one of %s"
                                        .formatted(
                                                memberName,
                                                record.getClass().getSimpleName(),
                                                fieldNames(record))));
    }

    private static List<String> fieldNames(Record record) {
        return ValuePatternBuilder.fieldPatterns(record).stream()
                .map(ValuePattern.FieldPattern::name)
                .toList();
    }

    static Optional<Method> findAccessorMethod(Class<?> record, String memberName) {
        return Arrays.stream(record.getDeclaredMethods())
                .filter(method ->
                        method.getName().equals(memberName) && method.getParameterCount() == 0)
                .filter(method -> method.getReturnType() != void.class)
                .findFirst();
    }

    private static Object invoke(Method method, Record record) {
        try {
            method.setAccessible(true);
            return Objects.requireNonNullElse(method.invoke(record), ValuePatternMatcher.NULL);
        } catch (ReflectiveOperationException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalArgumentException(
                    "method %s() threw %s in the state %s: %s"
                            .formatted(
                                    method.getName(),
                                    cause.getClass().getSimpleName(),
                                    ValuePattern.exactPatternOf(record),
                                    cause.getMessage()),
                    e);
        }
    }

    private static PathResolution resolveElement(Object value, Type type, String indexOrKey) {
        return switch (value) {
            case List<?> list when indexOrKey.matches("\\d{1,9}") ->
                    Integer.parseInt(indexOrKey) < list.size()
                            ? new PathResolution.ResolvedValue(
                                    list.get(Integer.parseInt(indexOrKey)),
                                    AnswerTypes.typeArgument(type, 0))
                            : new PathResolution.Unresolved(
                                    "there is no [%s] in %s".formatted(indexOrKey, list));
            case Map<?, ?> map ->
                    resolveMapEntry(map, AnswerTypes.typeArgument(type, 1), indexOrKey);
            default ->
                    new PathResolution.Unresolved(
                            "there is no [%s] in %s"
                                    .formatted(indexOrKey, ValuePattern.exactPatternOf(value)));
        };
    }

    private static PathResolution resolveMapEntry(
            Map<?, ?> map, Type valueType, String indexOrKey) {
        return map.entrySet().stream()
                .filter(entry -> entry.getKey().toString().equals(indexOrKey))
                .findFirst()
                .<PathResolution>map(
                        entry -> new PathResolution.ResolvedValue(entry.getValue(), valueType))
                .orElseGet(() ->
                        new PathResolution.Unresolved(
                                "there is no [%s] in %s"
                                        .formatted(indexOrKey, ValuePattern.exactPatternOf(map))));
    }
}
