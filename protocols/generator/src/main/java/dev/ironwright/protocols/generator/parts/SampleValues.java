package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds sample messages, as Java expressions, for the generated codec test. Each is also
/// instantiated, so that values rejected by the model's constructors are omitted.
final class SampleValues {

    private static final int MAX_NESTING_DEPTH = 5;
    private static final int MAX_ATTEMPTS = 6;

    private final ProjectLayout layout;

    SampleValues(ProjectLayout layout) {
        this.layout = layout;
    }

    /// A sample value and the Java expression that creates it.
    record Sample(Object value, String expression) {}

    /// Returns up to two different expressions that create a message of the given type.
    List<String> sampleExpressions(Class<?> messageType) {
        var expressions = new ArrayList<String>();
        for (int seed = 0; seed < MAX_ATTEMPTS && expressions.size() < 2; seed++) {
            sampleModelType(TypeToken.of(messageType), seed, 0)
                    .map(Sample::expression)
                    .filter(expression -> !expressions.contains(expression))
                    .ifPresent(expressions::add);
        }
        return expressions;
    }

    private Optional<Sample> sampleModelType(TypeToken<?> type, int seed, int nestingDepth) {
        var rawType = type.getRawType();
        if (rawType.isEnum()) {
            return sampleEnum(rawType, seed);
        }
        if (nestingDepth > MAX_NESTING_DEPTH) {
            return Optional.empty();
        }
        if (!rawType.isRecord()) {
            var subtypes = CodecTypes.concreteSubtypes(type);
            return sampleModelType(subtypes.get(seed % subtypes.size()), seed, nestingDepth + 1);
        }
        var componentSamples = new ArrayList<Sample>();
        for (var component : CodecTypes.components(type)) {
            sampleFor(component.encoding(), seed, nestingDepth + 1)
                    .ifPresent(componentSamples::add);
        }
        return componentSamples.size() == Records.components(rawType).size()
                ? sampleRecord(rawType, componentSamples)
                : Optional.empty();
    }

    private Optional<Sample> sampleRecord(Class<?> type, List<Sample> componentSamples) {
        var diamond = type.getTypeParameters().length > 0 ? "<>" : "";
        try {
            var value =
                    Records.constructor(type)
                            .newInstance(componentSamples.stream().map(Sample::value).toArray());
            return Optional.of(
                    new Sample(
                            value,
                            "new "
                                    + shortClassName(type)
                                    + diamond
                                    + "("
                                    + joinExpressions(componentSamples)
                                    + ")"));
        } catch (InvocationTargetException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate the record " + type.getName(), e);
        }
    }

    private static String joinExpressions(List<Sample> samples) {
        return samples.stream().map(Sample::expression).collect(Collectors.joining(", "));
    }

    private Optional<Sample> sampleEnum(Class<?> type, int seed) {
        var constants = type.getEnumConstants();
        if (constants.length == 0) {
            return Optional.empty();
        }
        var value = (Enum<?>) constants[seed % constants.length];
        return Optional.of(new Sample(value, shortClassName(type) + "." + value.name()));
    }

    private Optional<Sample> sampleFor(Encoding encoding, int seed, int nestingDepth) {
        return switch (encoding) {
            case Encoding.Primitive(var codecMethodName, var _) ->
                    Optional.of(samplePrimitive(codecMethodName, seed));
            case Encoding.EnumValue(var type) -> sampleEnum(type, seed);
            case Encoding.OptionalValue(var elementEncoding) ->
                    seed % 2 == 0
                            ? Optional.of(
                                    new Sample(
                                            Optional.empty(),
                                            layout.javaUtilName("Optional") + ".empty()"))
                            : sampleFor(elementEncoding, seed, nestingDepth)
                                    .map(this::wrapInOptional);
            case Encoding.Nullable(var elementEncoding) ->
                    sampleFor(elementEncoding, seed, nestingDepth);
            case Encoding.ModelType(var type) -> sampleModelType(type, seed, nestingDepth);
            case Encoding.SelfSerializing _, Encoding.LibraryValue _ -> Optional.empty();
            case Encoding.CollectionValue(var type, var elementEncoding) ->
                    Optional.of(
                            new SampleCollections(layout)
                                    .sampleCollection(
                                            type,
                                            sampleElements(elementEncoding, seed, nestingDepth)));
            case Encoding.MapValue(var type, var keyEncoding, var elementEncoding) ->
                    Optional.of(
                            new SampleCollections(layout)
                                    .sampleMap(
                                            type,
                                            sampleElements(keyEncoding, seed, nestingDepth),
                                            sampleElements(elementEncoding, seed, nestingDepth)));
        };
    }

    /// Returns zero, one or two sample elements, depending on the seed.
    private List<Sample> sampleElements(Encoding elementEncoding, int seed, int nestingDepth) {
        return IntStream.range(0, seed % 3)
                .mapToObj(i -> sampleFor(elementEncoding, seed + i, nestingDepth))
                .flatMap(Optional::stream)
                .toList();
    }

    private Sample wrapInOptional(Sample sample) {
        return new Sample(
                Optional.of(sample.value()),
                layout.javaUtilName("Optional") + ".of(" + sample.expression() + ")");
    }

    private static Sample samplePrimitive(String codecMethodName, int seed) {
        return switch (codecMethodName) {
            case "bool" -> new Sample(seed % 2 == 1, String.valueOf(seed % 2 == 1));
            case "int8" -> new Sample((byte) seed, "(byte) " + seed);
            case "int16" -> new Sample((short) seed, "(short) " + seed);
            case "char16" -> new Sample((char) ('a' + seed), "'" + (char) ('a' + seed) + "'");
            case "int32" -> new Sample(seed, String.valueOf(seed));
            case "int64" -> new Sample((long) seed, seed + "L");
            case "float64" -> new Sample(seed / 2.0, String.valueOf(seed / 2.0));
            case "string" -> new Sample("text " + seed, "\"text " + seed + "\"");
            default -> new Sample(new HostId("host", seed), "new HostId(\"host\", " + seed + ")");
        };
    }

    private String shortClassName(Class<?> type) {
        return layout.shortName(type);
    }
}
