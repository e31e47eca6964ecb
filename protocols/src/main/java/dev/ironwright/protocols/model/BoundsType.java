package dev.ironwright.protocols.model;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Running;
import dev.ironwright.protocols.When;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a protocol's bounds record, and parses its values from command-line syntax.
///
/// A bound is an int, long, boolean, String or enum, or a list of these, written `3,1,2` with
/// `\,` for a literal comma. One component may be a nested record of such values. It holds the
/// protocol's *parameters*, which also configure generated servers.
///
/// @param bounds the components in declaration order, with the parameters flattened
public record BoundsType(Class<? extends Record> record, List<Bound> bounds) {

    /// Matches one element of a list, in which `\,` is a comma and `\\` is a backslash.
    private static final Pattern LIST_ELEMENT_PATTERN =
            Pattern.compile("(?:[^,\\\\]++|\\\\[\\\\,]?)+");

    private static final Pattern ESCAPE_SEQUENCE_PATTERN = Pattern.compile("\\\\([\\\\,])");

    private static final Pattern ESCAPABLE_CHAR_PATTERN = Pattern.compile("[\\\\,]");

    /// Formats a value in command-line syntax, such as `3,1,2` for a list.
    public static String setting(Object value) {
        return switch (value) {
            case List<?> list ->
                    list.stream()
                            .map(listElement ->
                                    ESCAPABLE_CHAR_PATTERN
                                            .matcher(setting(listElement))
                                            .replaceAll("\\\\$0"))
                            .collect(Collectors.joining(","));
            case Enum<?> constant -> constant.name();
            default -> value.toString();
        };
    }

    /// The declaration of one bound: its name, type, defaults and inclusive range.
    ///
    /// @param element its type, or the element type of a list
    /// @param initial the default for model checking, in command-line syntax
    /// @param running the default for generated servers
    public record Bound(
            String name,
            Class<?> element,
            boolean list,
            String initial,
            String running,
            long min,
            long max) {

        /// Creates a bound with the same default for checking and for generated servers.
        public Bound(
                String name,
                Class<?> elementType,
                boolean isList,
                String defaultValue,
                long min,
                long max) {
            this(name, elementType, isList, defaultValue, defaultValue, min, max);
        }

        /// Parses a value.
        ///
        /// @throws IllegalArgumentException if the text is invalid or out of range
        public Object parse(String text) {
            return list
                    ? LIST_ELEMENT_PATTERN
                            .matcher(text)
                            .results()
                            .map(token -> token.group().strip())
                            .filter(token -> !token.isEmpty())
                            .map(token ->
                                    parseElement(
                                            ESCAPE_SEQUENCE_PATTERN
                                                    .matcher(token)
                                                    .replaceAll("$1")))
                            .toList()
                    : parseElement(text.strip());
        }

        @SuppressWarnings({"unchecked", "rawtypes"})
        private Object parseElement(String text) {
            if (element == boolean.class || element == Boolean.class) {
                if (!text.equals("true") && !text.equals("false")) {
                    throw invalidValueError(text, "true or false");
                }
                return Boolean.valueOf(text);
            }
            if (element.isEnum()) {
                return parseConstant((Class<? extends Enum>) element, text);
            }
            return element == String.class ? text : parseNumber(text);
        }

        private <E extends Enum<E>> Object parseConstant(Class<E> type, String text) {
            return Arrays.stream(type.getEnumConstants())
                    .filter(constant -> constant.name().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() ->
                            invalidValueError(
                                    text, "one of " + Arrays.toString(type.getEnumConstants())));
        }

        private Object parseNumber(String text) {
            long value;
            try {
                value = Long.parseLong(text);
            } catch (NumberFormatException _) {
                throw invalidValueError(text, "an integer");
            }
            if (value < min || value > max) {
                throw new IllegalArgumentException(
                        "the bound %s=%s is out of range; use a value in %s"
                                .formatted(name, value, range()));
            }
            return element == int.class || element == Integer.class
                    ? (Object) Math.toIntExact(value)
                    : value;
        }

        /// The allowed values in words, such as `1..9`.
        public String range() {
            return (min == Long.MIN_VALUE ? "…" : min) + ".." + (max == Long.MAX_VALUE ? "…" : max);
        }

        private IllegalArgumentException invalidValueError(
                String text, String expectedDescription) {
            return new IllegalArgumentException(
                    "invalid value for the bound %s: \"%s\"; expected %s"
                            .formatted(name, text, expectedDescription));
        }
    }

    /// @param isSpecification whether a refinement creates the bounds, and so can supply sets
    static BoundsType of(Class<? extends Record> boundsClass, boolean isSpecification) {
        var nestedRecords = recordValuedComponents(boundsClass).toList();
        if (nestedRecords.size() > 1) {
            throw badBoundsError(
                    nestedRecords.getLast(),
                    "the bounds contain a second record of parameters: "
                            + nestedRecords.getLast().getName(),
                    "Put all parameters of the protocol into one record.");
        }
        return new BoundsType(
                boundsClass,
                Records.components(boundsClass).stream()
                        .flatMap(component ->
                                component.getType().isRecord()
                                        ? Records.components(component.getType()).stream()
                                        : Stream.of(component))
                        .filter(it -> !isSpecification || it.getType() != Set.class)
                        .map(BoundsType::boundOf)
                        .toList());
    }

    private static Stream<RecordComponent> recordValuedComponents(Class<?> recordClass) {
        return Records.components(recordClass).stream()
                .filter(component -> component.getType().isRecord());
    }

    /// The record of parameters, when the bounds have one.
    @SuppressWarnings("unchecked")
    public Optional<Class<? extends Record>> parameters() {
        return recordValuedComponents(record)
                .<Class<? extends Record>>map(it -> (Class<? extends Record>) it.getType())
                .findFirst();
    }

    /// Returns the server configuration: the parameters record if there is one, otherwise the
    /// bounds.
    public static Record configured(Record bounds) {
        return parametersOf(bounds).orElse(bounds);
    }

    /// The parameters in these bounds, when there are any.
    static Optional<Record> parametersOf(Record bounds) {
        return recordValuedComponents(bounds.getClass())
                .map(component -> (Record) Records.get(component, bounds))
                .findFirst();
    }

    /// The class of bounds, and that of the parameters in them.
    public static Set<Class<?>> parts(Class<?> boundsClass) {
        return Stream.concat(
                        Stream.of(boundsClass),
                        recordValuedComponents(boundsClass).map(RecordComponent::getType))
                .collect(Collectors.toSet());
    }

    /// Returns true if `type` is the bounds record or its parameters record.
    public static boolean isPart(Class<?> boundsClass, Type type) {
        return type instanceof Class<?> && parts(boundsClass).contains(type);
    }

    /// Returns true if the bounds enable the claim; see [When].
    boolean isClaimEnabled(Record boundsValue, Class<?> claimClass) {
        var when = claimClass.getAnnotation(When.class);
        return when == null || isMemberTrue(boundsValue, when.value(), "claim", claimClass);
    }

    /// Returns true if the [When] condition of an action holds. Validates every alternative.
    boolean isActionExpected(Record boundsValue, String condition, Class<?> actionClass) {
        boolean isExpected = false;
        for (var alternative : Splitter.on("||").trimResults().split(condition)) {
            isExpected |= isAlternativeTrue(boundsValue, alternative, actionClass);
        }
        return isExpected;
    }

    private boolean isAlternativeTrue(Record boundsValue, String condition, Class<?> actionClass) {
        int separator = condition.indexOf('=');
        if (separator < 0) {
            return switch (valuesOf(boundsValue).get(condition)) {
                case Number number -> number.longValue() != 0;
                case List<?> list -> !list.isEmpty();
                case null, default -> isMemberTrue(boundsValue, condition, "action", actionClass);
            };
        }
        var name = condition.substring(0, separator);
        try {
            return bounds.stream()
                    .filter(bound -> bound.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no such bound: " + name))
                    .parse(condition.substring(separator + 1))
                    .equals(valuesOf(boundsValue).get(name));
        } catch (IllegalArgumentException e) {
            throw Mistake.malformed(
                    actionClass,
                    "@When on the action %s has an invalid setting: %s"
                            .formatted(actionClass.getSimpleName(), e.getMessage()),
                    "Write NAME=VALUE, as for --set.");
        }
    }

    private boolean isMemberTrue(Record boundsValue, String name, String kind, Class<?> annotated) {
        for (var settingsRecord :
                Stream.concat(Stream.of(boundsValue), parametersOf(boundsValue).stream())
                        .toList()) {
            try {
                var method = settingsRecord.getClass().getDeclaredMethod(name);
                method.setAccessible(true);
                if (method.getReturnType() == boolean.class) {
                    return (boolean) method.invoke(settingsRecord);
                }
            } catch (InvocationTargetException e) {
                throw toRejectionError(record, e);
            } catch (ReflectiveOperationException _) {
                // Try the parameters record next. If that fails too, the error is thrown
                // below.
            }
        }
        throw Mistake.malformed(
                annotated,
                "@When on the %s %s refers to %s, which is not a boolean member of the bounds"
                        .formatted(kind, annotated.getSimpleName(), name),
                "Add a boolean component or method with that name to the bounds record.");
    }

    private static Bound boundOf(RecordComponent component) {
        var type = component.getGenericType();
        var isList = component.getType() == List.class;
        var elementType = isList ? elementTypeOf(type) : component.getType();
        var defaultAnnotation = component.getAnnotation(Default.class);
        if (!isSupportedType(elementType)) {
            throw badBoundsError(
                    component,
                    "the type %s of the bound %s is not supported"
                            .formatted(type.getTypeName(), component.getName()),
                    "Use int, long, boolean, String, an enum, or a list of those.");
        }
        if (defaultAnnotation == null) {
            throw badBoundsError(
                    component,
                    "the bound %s has no @Default".formatted(component.getName()),
                    "Add its default value, as in `@Default(\"3\") int %s`."
                            .formatted(component.getName()));
        }
        var rangeAnnotation = Optional.ofNullable(component.getAnnotation(Range.class));
        var isInt = elementType == int.class || elementType == Integer.class;
        return new Bound(
                component.getName(),
                elementType,
                isList,
                defaultAnnotation.value(),
                Optional.ofNullable(component.getAnnotation(Running.class))
                        .map(Running::value)
                        .orElse(defaultAnnotation.value()),
                rangeAnnotation
                        .map(Range::min)
                        .filter(min -> !isInt || min >= Integer.MIN_VALUE)
                        .orElse(isInt ? Integer.MIN_VALUE : Long.MIN_VALUE),
                rangeAnnotation
                        .map(Range::max)
                        .filter(max -> !isInt || max <= Integer.MAX_VALUE)
                        .orElse(isInt ? Integer.MAX_VALUE : Long.MAX_VALUE));
    }

    private static MistakeException badBoundsError(
            RecordComponent component, String problem, String usualCause) {
        var errorSite = Mistake.Site.of(component.getDeclaringRecord(), component.getName());
        return new Mistake(Mistake.Kind.BAD_BOUNDS, errorSite, problem, usualCause).asException();
    }

    private static Class<?> elementTypeOf(Type type) {
        return type instanceof ParameterizedType parameterizedType
                        && parameterizedType.getActualTypeArguments()[0]
                                instanceof Class<?> elementType
                ? elementType
                : Object.class;
    }

    private static boolean isSupportedType(Class<?> type) {
        return type.isEnum()
                || List.of(
                                int.class,
                                Integer.class,
                                long.class,
                                Long.class,
                                boolean.class,
                                Boolean.class,
                                String.class)
                        .contains(type);
    }

    /// Creates a bounds record from the settings, with defaults for the other bounds.
    ///
    /// @throws IllegalArgumentException if a setting is unknown, invalid or out of range
    public Record read(Map<String, String> settings) {
        var boundNames = bounds.stream().map(Bound::name).toList();
        for (var name : settings.keySet()) {
            if (!boundNames.contains(name)) {
                throw new IllegalArgumentException(
                        "no such bound: %s; choose one of %s".formatted(name, boundNames));
            }
        }
        return constructRecord(
                record,
                bounds.stream()
                        .map(bound ->
                                bound.parse(settings.getOrDefault(bound.name(), bound.initial())))
                        .iterator());
    }

    @SuppressWarnings("unchecked")
    private static Record constructRecord(Class<? extends Record> type, Iterator<Object> values) {
        var components = Records.components(type);
        var arguments = new Object[components.size()];
        for (int i = 0; i < arguments.length; i++) {
            var componentType = components.get(i).getType();
            if (componentType == Set.class) {
                throw badBoundsError(
                        components.get(i),
                        "only a refinement can supply the set " + components.get(i).getName(),
                        "Check the protocol that refines this specification.");
            }
            arguments[i] =
                    componentType.isRecord()
                            ? constructRecord((Class<? extends Record>) componentType, values)
                            : values.next();
        }
        return Records.construct(type, arguments);
    }

    /// Returns the defaults for generated servers, by name. Without a parameters record, it
    /// includes only those that differ from the defaults for checking.
    public Map<String, String> running() {
        var settings = new LinkedHashMap<String, String>();
        for (var bound : configuration()) {
            if (parameters().isPresent() || !bound.running().equals(bound.initial())) {
                settings.put(bound.name(), bound.running());
            }
        }
        return settings;
    }

    /// Completes the settings that a server or a trace recorded with the [Running#before] values
    /// of parameters that were added later. Empty settings were not recorded, and stay empty.
    public Map<String, String> withAddedParameters(Map<String, String> recordedSettings) {
        var settings = new LinkedHashMap<>(recordedSettings);
        for (var component : Records.components(parameters().orElse(record))) {
            var running = component.getAnnotation(Running.class);
            if (running != null && !running.before().isEmpty() && !recordedSettings.isEmpty()) {
                settings.putIfAbsent(component.getName(), running.before());
            }
        }
        return settings;
    }

    /// Returns the bounds that configure servers: the parameters if declared, otherwise all
    /// bounds.
    public List<Bound> configuration() {
        var configurationNames =
                Records.components(parameters().orElse(record)).stream()
                        .map(RecordComponent::getName)
                        .toList();
        return bounds.stream().filter(bound -> configurationNames.contains(bound.name())).toList();
    }

    /// Returns the values of the bounds by name, in declaration order.
    public Map<String, Object> values(Record boundsValue) {
        return valuesOf(boundsValue);
    }

    /// Returns the values of any bounds record by name, in declaration order.
    public static Map<String, Object> valuesOf(Record boundsValue) {
        var valuesByName = new LinkedHashMap<String, Object>();
        for (var component : Records.components(boundsValue.getClass())) {
            var value = Records.get(component, boundsValue);
            if (component.getType().isRecord()) {
                valuesByName.putAll(valuesOf((Record) value));
            } else {
                valuesByName.put(component.getName(), value);
            }
        }
        return valuesByName;
    }

    /// Returns a new map of the values of any bounds record, in command-line syntax.
    public static Map<String, String> settingsOf(Record boundsValue) {
        var settings = new LinkedHashMap<String, String>();
        valuesOf(boundsValue).forEach((name, value) -> settings.put(name, setting(value)));
        return settings;
    }

    /// Returns a new list of numbers, which is truncated to a size, or is extended to it by the
    /// numbers after the greatest.
    public static List<Long> resized(List<?> list, long size) {
        var numbers = new ArrayList<Long>();
        list.stream()
                .limit(Math.max(0, size))
                .forEach(it -> numbers.add(((Number) it).longValue()));
        while (numbers.size() < size) {
            numbers.add(numbers.isEmpty() ? 1 : Collections.max(numbers) + 1);
        }
        return numbers;
    }

    static IllegalArgumentException toRejectionError(
            Class<?> declaringClass, InvocationTargetException exception) {
        var cause = exception.getTargetException();
        return new IllegalArgumentException(
                cause == null || cause.getMessage() == null
                        ? declaringClass.getSimpleName()
                                + " rejected its arguments with "
                                + (cause == null ? exception : cause).getClass().getSimpleName()
                        : cause.getMessage(),
                cause);
    }
}
