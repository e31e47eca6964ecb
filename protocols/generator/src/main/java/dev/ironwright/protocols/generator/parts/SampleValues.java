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

    private static final int MAX_DEPTH = 5;
    private static final int MAX_ATTEMPTS = 6;

    private final Layout layout;

    SampleValues(Layout layout) {
        this.layout = layout;
    }

    /// A sample value and the Java expression that creates it.
    record Sample(Object value, String text) {}

    /// Returns up to two different expressions that create a message of the given type.
    List<String> of(Class<?> message) {
        var expressions = new ArrayList<String>();
        for (int seed = 0; seed < MAX_ATTEMPTS && expressions.size() < 2; seed++) {
            sampleModelType(TypeToken.of(message), seed, 0)
                    .map(Sample::text)
                    .filter(text -> !expressions.contains(text))
                    .ifPresent(expressions::add);
        }
        return expressions;
    }

    private Optional<Sample> sampleModelType(TypeToken<?> type, int seed, int depth) {
        var rawType = type.getRawType();
        if (rawType.isEnum()) {
            return sampleEnum(rawType, seed);
        }
        if (depth > MAX_DEPTH) {
            return Optional.empty();
        }
        if (!rawType.isRecord()) {
            var subtypes = Unions.cases(rawType);
            return sampleModelType(
                    TypeToken.of(subtypes.get(seed % subtypes.size())), seed, depth + 1);
        }
        var componentSamples = new ArrayList<Sample>();
        for (var component : Unions.components(type)) {
            sample(component.wire(), seed, depth + 1).ifPresent(componentSamples::add);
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
                            "new " + name(type) + diamond + "(" + texts(componentSamples) + ")"));
        } catch (InvocationTargetException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate the record " + type.getName(), e);
        }
    }

    private static String texts(List<Sample> samples) {
        return samples.stream().map(Sample::text).collect(Collectors.joining(", "));
    }

    private Optional<Sample> sampleEnum(Class<?> type, int seed) {
        var constants = type.getEnumConstants();
        if (constants.length == 0) {
            return Optional.empty();
        }
        var value = (Enum<?>) constants[seed % constants.length];
        return Optional.of(new Sample(value, name(type) + "." + value.name()));
    }

    private Optional<Sample> sample(Encoding encoding, int seed, int depth) {
        return switch (encoding) {
            case Encoding.Primitive(var method, var _) ->
                    Optional.of(samplePrimitive(method, seed));
            case Encoding.EnumValue(var type) -> sampleEnum(type, seed);
            case Encoding.OptionalValue(var element) ->
                    seed % 2 == 0
                            ? Optional.of(
                                    new Sample(
                                            Optional.empty(),
                                            layout.javaUtilName("Optional") + ".empty()"))
                            : sample(element, seed, depth).map(this::wrapInOptional);
            case Encoding.Nullable(var element) -> sample(element, seed, depth);
            case Encoding.ModelType(var type) -> sampleModelType(type, seed, depth);
            case Encoding.SelfSerializing _ -> Optional.empty();
            case Encoding.CollectionValue(var type, var element) ->
                    Optional.of(
                            new SampleCollections(layout)
                                    .sampleCollection(type, sampleElements(element, seed, depth)));
            case Encoding.MapValue(var type, var key, var element) ->
                    Optional.of(
                            new SampleCollections(layout)
                                    .sampleMap(
                                            type,
                                            sampleElements(key, seed, depth),
                                            sampleElements(element, seed, depth)));
        };
    }

    /// Returns zero, one or two sample elements, depending on the seed.
    private List<Sample> sampleElements(Encoding element, int seed, int depth) {
        return IntStream.range(0, seed % 3)
                .mapToObj(i -> sample(element, seed + i, depth))
                .flatMap(Optional::stream)
                .toList();
    }

    private Sample wrapInOptional(Sample sample) {
        return new Sample(
                Optional.of(sample.value()),
                layout.javaUtilName("Optional") + ".of(" + sample.text() + ")");
    }

    private static Sample samplePrimitive(String method, int seed) {
        return switch (method) {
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

    private String name(Class<?> type) {
        return layout.model().type(type.getSimpleName()).isPresent()
                ? type.getSimpleName()
                : layout.qualified(type)
                        .map(name -> name.substring(layout.base().length() + 1))
                        .orElse(type.getSimpleName());
    }
}
