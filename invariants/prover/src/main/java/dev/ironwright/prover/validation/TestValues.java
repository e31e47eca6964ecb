package dev.ironwright.prover.validation;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.StatePaths;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Generates the components of contracts, with a fixed seed. The values come from known ones, from
/// constructors with arbitrary arguments, and from the methods of an opaque type that return it.
final class TestValues {
    /// The range of the generated integers.
    enum Numbers {
        ANY,
        /// Near zero or near an example, so that a loop or a recursion up to one ends soon.
        SMALL
    }

    private static final int DEPTH = 5;
    private static final int MAX_SMALL_NUMBER = 12;
    private static final int MAX_SHORT_LENGTH = 3;
    private static final int MAX_LONG_LENGTH = 12;
    private static final List<List<?>> SEEDS =
            List.of(
                    List.of(false, true),
                    List.of("", "a", "A", " a ", "0", "1", "01", "-1"),
                    List.of(-1, 0, 1, 2, 3, Integer.MIN_VALUE, Integer.MAX_VALUE),
                    List.of(-1L, 0L, 1L, 2L, 3L, Long.MIN_VALUE, Long.MAX_VALUE));

    private final Random random = new Random(1);
    private final Set<Object> known = new LinkedHashSet<>();
    private final Map<Class<?>, List<Object>> knownByClass = new HashMap<>();
    private final Map<Class<?>, List<Method>> producersByClass = new HashMap<>();

    /// The parts of an instance's earlier components, which later ones often have to match.
    private final Set<Object> related = new LinkedHashSet<>();

    private final Set<Object> exampleParts = new HashSet<>();
    private Numbers numbers = Numbers.ANY;

    /// Creates a generator that also uses these values and all their parts.
    TestValues(List<?> sampled, Collection<?> examples) {
        collect(List.of(SEEDS, sampled, examples), known);
        collect(examples, exampleParts);
    }

    private static void collect(@Nullable Object value, Set<Object> parts) {
        switch (value) {
            case null -> {}
            case Contract _ -> {}
            case Optional<?> optional -> optional.ifPresent(it -> collect(it, parts));
            case Collection<?> elements -> elements.forEach(it -> collect(it, parts));
            case Map<?, ?> map -> collect(List.of(map.keySet(), map.values()), parts);
            default -> {
                if (parts.add(value) && value instanceof Record) {
                    Records.components(value.getClass())
                            .forEach(it -> collect(Records.get(it, value), parts));
                }
            }
        }
    }

    /// Returns an instance of a contract, or empty if some code rejects the chosen arguments.
    Optional<Contract> instanceOf(Class<?> type, Numbers range) {
        var types = Values.map(Records.components(type), RecordComponent::getGenericType);
        return arguments(types, range).map(it -> (Contract) Records.construct(type, it.toArray()));
    }

    /// Returns a value of each type, or empty if some code rejects the chosen parts.
    Optional<List<Object>> arguments(List<Type> types, Numbers range) {
        numbers = range;
        related.clear();
        try {
            var arguments = new ArrayList<>();
            for (var type : types) {
                arguments.add(generate(type, DEPTH));
                collect(arguments.getLast(), related);
            }
            return Optional.of(arguments);
        } catch (ReflectiveOperationException | RuntimeException _) {
            return Optional.empty();
        }
    }

    /// Returns false if no instance so far has needed a value like this one or like a part of it.
    boolean canUse(Object value) {
        var parts = new HashSet<>();
        collect(value, parts);
        return !(value instanceof Contract)
                && (parts.isEmpty()
                        || knownByClass.keySet().stream()
                                .anyMatch(type -> parts.stream().anyMatch(type::isInstance)));
    }

    private Object generate(Type type, int depth) throws ReflectiveOperationException {
        var value = generateAny(type, depth);
        if (numbers == Numbers.ANY || exampleParts.contains(value)) {
            return value;
        }
        return switch (value) {
            case Integer it -> it % (MAX_SMALL_NUMBER + 1);
            case Long it when !exampleParts.contains(it - 1) && !exampleParts.contains(it + 1) ->
                    it % (MAX_SMALL_NUMBER + 1);
            default -> value;
        };
    }

    private Object generateAny(Type type, int depth) throws ReflectiveOperationException {
        var raw = Primitives.wrap(StatePaths.rawClassOf(type));
        if (raw == Optional.class || raw == List.class || raw == Set.class || raw == Map.class) {
            return container(type, raw, depth);
        }
        Preconditions.checkArgument(raw != Object.class && depth >= -DEPTH, "no value");
        var pool = random.nextBoolean() ? instances(related, raw) : List.of();
        if (pool.isEmpty()) {
            pool = knownByClass.computeIfAbsent(raw, _ -> instances(known, raw));
        }
        boolean isGeneric = raw.getTypeParameters().length > 0;
        if (!isGeneric && !pool.isEmpty() && (depth <= 0 || random.nextInt(3) == 0)) {
            return choose(pool);
        }
        var producers = producersByClass.computeIfAbsent(raw, TestValues::producersOf);
        if (!producers.isEmpty() && depth > 0 && random.nextInt(4) > 0) {
            var method = choose(producers);
            var receiver =
                    Modifier.isStatic(method.getModifiers()) ? null : generate(type, depth - 1);
            var arguments = generateAll(type, List.of(method.getGenericParameterTypes()), depth);
            return Objects.requireNonNull(method.invoke(receiver, arguments));
        }
        if (raw.isEnum()) {
            return choose(List.of(raw.getEnumConstants()));
        }
        if (raw.isSealed()) {
            return generate(choose(List.of(raw.getPermittedSubclasses())), depth);
        }
        if (raw.isRecord()) {
            var types = Values.map(Records.components(raw), RecordComponent::getGenericType);
            return Records.constructor(raw).newInstance(generateAll(type, types, depth));
        }
        return switch (choose(pool)) {
            case Integer it when random.nextInt(3) == 0 -> it + offset();
            case Long it when random.nextInt(3) == 0 -> it + offset();
            case Object it -> it;
        };
    }

    private int offset() {
        return random.nextBoolean()
                ? random.nextInt(-1, 2)
                : random.nextInt() >> random.nextInt(Integer.SIZE);
    }

    private Object container(Type type, Class<?> raw, int depth)
            throws ReflectiveOperationException {
        int maxLength =
                depth >= DEPTH - 1 && random.nextInt(8) == 0 ? MAX_LONG_LENGTH : MAX_SHORT_LENGTH;
        var elements = new ArrayList<>();
        for (int i = depth < 0 ? 0 : random.nextInt(maxLength + 1); i > 0; i--) {
            elements.add(generate(StatePaths.elementTypeOf(type), depth - 1));
        }
        if (raw == Map.class) {
            var map = Map.of();
            for (var key : elements) {
                map = Values.put(map, key, generate(StatePaths.valueTypeOf(type), depth - 1));
            }
            return map;
        }
        if (raw == Optional.class) {
            return elements.stream().findFirst();
        }
        return raw == Set.class ? Values.union(Set.of(), elements) : List.copyOf(elements);
    }

    private Object[] generateAll(Type owner, List<Type> types, int depth)
            throws ReflectiveOperationException {
        var values = new ArrayList<>();
        for (var type : types) {
            var resolved =
                    owner instanceof Class ? type : TypeToken.of(owner).resolveType(type).getType();
            values.add(generate(resolved, depth - 1));
        }
        return values.toArray();
    }

    private static List<Method> producersOf(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(it -> OpaqueTypes.isOpaque(type) && it.getReturnType() == type)
                .filter(it -> !Modifier.isPrivate(it.getModifiers()) && it.trySetAccessible())
                .sorted(Comparator.comparing(Method::toString))
                .toList();
    }

    private static List<Object> instances(Set<Object> values, Class<?> type) {
        return values.stream().filter(type::isInstance).toList();
    }

    /// Throws [IllegalArgumentException] if there is no candidate.
    private <T> T choose(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
