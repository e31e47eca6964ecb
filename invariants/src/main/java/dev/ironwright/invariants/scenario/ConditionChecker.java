package dev.ironwright.invariants.scenario;

import static dev.ironwright.invariants.scenario.DeclaredTypes.NONE;
import static dev.ironwright.invariants.scenario.DeclaredTypes.argument;
import static dev.ironwright.invariants.scenario.DeclaredTypes.is;
import static dev.ironwright.invariants.scenario.DeclaredTypes.isUnknown;
import static dev.ironwright.invariants.scenario.DeclaredTypes.mayBe;

import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.DeclaredTypes.MismatchException;
import dev.ironwright.invariants.scenario.FieldCondition.ComparisonOperator;
import dev.ironwright.invariants.scenario.StepPattern.Postcondition;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.invariants.scenario.ValuePattern.ListPattern;
import dev.ironwright.invariants.scenario.ValuePattern.MapPattern;
import dev.ironwright.invariants.scenario.ValuePattern.QuotedStringPattern;
import dev.ironwright.invariants.scenario.ValuePattern.RecordPattern;
import dev.ironwright.invariants.scenario.ValuePattern.SetPattern;
import dev.ironwright.invariants.scenario.ValuePattern.WordPattern;
import dev.ironwright.protocols.model.Instance;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks a condition against the declared types of a model.
///
/// A comparison with a path, a value or an operator that the types do not have is false in every
/// state, and its negation is true. A search would answer "No", and an assertion would pass.
public final class ConditionChecker {
    private final Instance instance;
    private final DeclaredTypes types;

    public ConditionChecker(Instance instance) {
        this.instance = instance;
        types = new DeclaredTypes(instance);
    }

    /// Describes the first part of a condition that does not fit the model's types.
    ///
    /// @param state any state of the instance
    public Optional<String> findProblem(Assertion.StateAssertion condition, GlobalState state) {
        return problemOf(() -> new Check(state).require(condition));
    }

    /// Like [#findProblem(Assertion.StateAssertion, GlobalState)], for all values in a step.
    Optional<String> findProblem(StepPattern step, GlobalState state) {
        return problemOf(() -> new Check(state).require(step));
    }

    private static Optional<String> problemOf(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (MismatchException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// The methods throw [MismatchException].
    private final class Check {
        private final GlobalState state;
        private final ValueWords words;

        Check(GlobalState state) {
            this.state = state;
            words = new ValueWords(state);
        }

        void require(Assertion.StateAssertion assertion) {
            switch (assertion) {
                case Assertion.Conjunction(var conjuncts) -> conjuncts.forEach(this::require);
                case Assertion.FieldComparison(var condition) -> require(condition);
                case Assertion.PacketInFlight(var packet) -> require(packet);
                case Assertion.NoPacketInFlight(var packet) -> require(packet);
            }
        }

        void require(StepPattern step) {
            switch (step) {
                case StepPattern.PacketLoss(var packet, var _) -> require(packet);
                case StepPattern.PacketDuplication(var packet, var _) -> require(packet);
                case StepPattern.EnvironmentEvent _ -> {}
                case StepPattern.ActionStep action -> {
                    instance.model()
                            .action(action.actionName())
                            .ifPresent(it ->
                                    requireFields(
                                            it.name(),
                                            TypeToken.of(it.record()),
                                            action.parameters()));
                    action.receivedPacket().ifPresent(this::require);
                    action.postconditions().forEach(this::require);
                }
            }
        }

        private void require(Postcondition postcondition) {
            switch (postcondition) {
                case Postcondition.StateCondition(var condition) -> require(condition);
                case Postcondition.SendsPacket(var destination, var message) ->
                        require(new PacketPattern(Optional.empty(), destination, message));
                case Postcondition.SendsPacketCount _ -> {}
            }
        }

        private void require(PacketPattern packet) {
            if (state.network().stream().anyMatch(packet::matches)) {
                return;
            }
            var hosts = instance.hosts().stream().map(Object::toString).toList();
            Stream.concat(packet.source().stream(), packet.destination().stream())
                    .filter(it -> !hosts.contains(it))
                    .forEach(it -> {
                        throw mismatch("there is no host %s; use one of %s", it, hosts);
                    });
            packet.message()
                    .ifPresent(message -> {
                        var cases = types.messages();
                        if (withFormOf(message, cases).isEmpty()) {
                            throw mismatch(
                                    "there is no message %s; use %s",
                                    message, words.describe(cases));
                        }
                        requireValue("the message", cases, message);
                    });
        }

        private void require(FieldCondition condition) {
            var operator = condition.operator();
            boolean isNegated =
                    operator == ComparisonOperator.IS_NOT || operator == ComparisonOperator.HAS_NO;
            // A match shows that the comparison fits, even if a record prints an unexpected text.
            if (!isNegated && condition.failureMessage(state).isEmpty()) {
                return;
            }
            var path = condition.fieldPath();
            var cases = types.at(path, state);
            switch (operator) {
                case IS, IS_NOT -> requireOperand(path, cases, condition.expectedValue());
                case HAS, HAS_NO -> {
                    var contents = types.contentsOf(cases);
                    if (contents.isEmpty()) {
                        throw mismatch("%s is not a list, set or map; use == or !=", path);
                    }
                    requireOperand("an element of " + path, contents, condition.expectedValue());
                }
                case AT_MOST, AT_LEAST, LESS, MORE ->
                        requireOrdered(path, cases, condition.expectedValue());
            }
        }

        private void requireOrdered(String path, List<TypeToken<?>> cases, ValuePattern operand) {
            var ordered =
                    cases.stream()
                            .filter(it ->
                                    is(it, Number.class) || is(it, Enum.class) || isUnknown(it))
                            .toList();
            if (ordered.isEmpty()) {
                throw mismatch(
                        "%s has no order, because it is not a number or an enum; use == or !=,"
                                + " or compare a part of it",
                        path);
            }
            if (!(operand instanceof WordPattern(var word)) || word.equals("null")) {
                throw mismatch(
                        "%s cannot be ordered against %s; use %s",
                        path, operand, words.describe(ordered));
            }
            if (StatePathResolver.parseNumber(word).isEmpty()
                    || ordered.stream().allMatch(it -> is(it, Enum.class))) {
                requireOperand(path, ordered, operand);
            }
        }

        /// Checks the right side of a comparison, which is a value or another path.
        private void requireOperand(
                String subject, List<TypeToken<?>> cases, ValuePattern operand) {
            if (operand instanceof WordPattern(var word)
                    && StatePathResolver.mayBePath(word)
                    && (DeclaredTypes.rootNames(state).contains(StatePathResolver.rootOf(word))
                                    && !word.equals("shared")
                            || withFormOf(operand, cases).isEmpty()
                                    && Character.isLowerCase(word.charAt(0)))) {
                var others = types.at(word, state);
                if (cases.stream().noneMatch(a -> others.stream().anyMatch(b -> overlap(a, b)))) {
                    throw mismatch(
                            "%s and %s have different types; compare the first with %s",
                            subject, word, words.describe(cases));
                }
            } else {
                requireValue(subject, cases, operand);
            }
        }

        private void requireValue(String subject, List<TypeToken<?>> cases, ValuePattern pattern) {
            var candidates = withFormOf(pattern, cases);
            if (candidates.isEmpty()) {
                throw mismatch(
                        "%s cannot have the value %s; use %s",
                        subject, pattern, words.describe(cases));
            }
            var problems =
                    candidates.stream()
                            .flatMap(it ->
                                    problemOf(() -> requireParts(subject, it, pattern)).stream())
                            .toList();
            if (problems.size() == candidates.size()) {
                throw new MismatchException(problems.getFirst());
            }
        }

        /// Returns the cases that a pattern can match, if its parts are disregarded.
        private List<TypeToken<?>> withFormOf(ValuePattern pattern, List<TypeToken<?>> cases) {
            return cases.stream()
                    .filter(type ->
                            switch (pattern) {
                                        case WordPattern(var text) ->
                                                words.mayMatch(cases, text, false);
                                        case QuotedStringPattern(var text) ->
                                                words.mayMatch(cases, text, true);
                                        case RecordPattern(var name, var _) ->
                                                type.getRawType().isRecord()
                                                        && name.stream()
                                                                .allMatch(
                                                                        type.getRawType()
                                                                                        .getSimpleName()
                                                                                ::equals);
                                        case ListPattern _ -> mayBe(type, List.class);
                                        case SetPattern(var elements) ->
                                                mayBe(type, Set.class)
                                                        || elements.isEmpty()
                                                                && is(type, Map.class);
                                        case MapPattern _ -> is(type, Map.class);
                                    }
                                    || isUnknown(type))
                    .toList();
        }

        private void requireParts(String subject, TypeToken<?> type, ValuePattern pattern) {
            if (isUnknown(type)) {
                return;
            }
            switch (pattern) {
                case WordPattern _, QuotedStringPattern _ -> {}
                case RecordPattern(var name, var fields) ->
                        requireFields(name.orElse(subject), type, fields);
                case ListPattern(var elements) -> requireElements(subject, type, elements);
                case SetPattern(var elements) -> requireElements(subject, type, elements);
                case MapPattern(var entries) -> {
                    var keys = types.casesOf(argument(type, Map.class, 0));
                    var values = types.casesOf(argument(type, Map.class, 1));
                    for (var entry : entries) {
                        requireValue("a key of " + subject, keys, entry.key());
                        requireValue("a value of " + subject, values, entry.value());
                    }
                }
            }
        }

        private void requireElements(String subject, TypeToken<?> type, List<ValuePattern> all) {
            var cases = types.casesOf(argument(type, Collection.class, 0));
            all.forEach(it -> requireValue("an element of " + subject, cases, it));
        }

        private void requireFields(String subject, TypeToken<?> type, List<FieldPattern> fields) {
            var declared = DeclaredTypes.namedMembers(type);
            for (var field : fields) {
                var fieldType = declared.get(field.name());
                if (fieldType == null) {
                    throw mismatch(
                            "there is no %s in %s; use one of %s",
                            field.name(), subject, declared.keySet());
                }
                requireValue(subject + "." + field.name(), types.casesOf(fieldType), field.value());
            }
        }
    }

    /// Returns true if two cases can have equal values, other than an empty `Optional`.
    private static boolean overlap(TypeToken<?> first, TypeToken<?> second) {
        if (first.equals(NONE) || second.equals(NONE)) {
            return false;
        }
        return is(first, second.wrap().getRawType())
                || is(second, first.wrap().getRawType())
                || Stream.of(Number.class, List.class, Set.class, Map.class)
                        .anyMatch(it -> is(first, it) && is(second, it));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
    private static MismatchException mismatch(String format, Object... arguments) {
        return new MismatchException(format.formatted(arguments));
    }
}
