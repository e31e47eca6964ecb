package dev.ironwright.explorer.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;

import dev.ironwright.explorer.equivalence.LibraryMethods.Effect;
import dev.ironwright.explorer.equivalence.LibraryMethods.Entry;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.bytecode.CollectionReplacements;
import dev.ironwright.testing.Seeds;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Calls every listed method on random operands in two orders, and checks its declared effect.
/// An entry for which no operands can be generated fails.
class LibraryMethodsTest {

    private static final int TRIALS = 25;

    /// @param contents the result as a list, or the container that a factory's result builds
    /// @param operands the contents of the operands after the call
    private record Run(@Nullable Object result, List<?> contents, List<List<?>> operands) {}

    static List<Entry> entries() {
        return LibraryMethods.ENTRIES;
    }

    @ParameterizedTest
    @MethodSource("entries")
    void libraryMethodDependsOnIterationOrderOnlyAsDeclared(Entry entry)
            throws ReflectiveOperationException {
        var method = resolve(entry);
        int completedTrials = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            var first = run(entry, method, new RandomOperands(Seeds.of(trial), false));
            var second = run(entry, method, new RandomOperands(Seeds.of(trial), true));
            if (first.isPresent() && second.isPresent()) {
                assertEffect(entry, first.get(), second.get());
                completedTrials++;
            } else if (entry.effect() != Effect.READS_ORDER) {
                assertEquals(first.isPresent(), second.isPresent(), "throws in only one order");
                assertTrue(entry.effect() != Effect.CALCULATES, "throws");
            }
        }
        assertTrue(completedTrials > 0, "no trial completed");
    }

    static List<Entry> entriesIgnoringComparator() {
        return LibraryMethods.IGNORING_COMPARATOR;
    }

    @ParameterizedTest
    @MethodSource("entriesIgnoringComparator")
    void methodDeclaredToIgnoreComparatorsGivesTheSameResultWithEitherComparator(Entry entry)
            throws ReflectiveOperationException {
        var method = resolve(entry);
        int completedTrials = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            var natural = runOnSortedContainer(entry, method, trial, false);
            assertEquals(natural, runOnSortedContainer(entry, method, trial, true));
            completedTrials += natural.isEmpty() ? 0 : 1;
        }
        assertTrue(completedTrials > 0, "no trial completed");
    }

    @Test
    void declaringThatCollectionContainsIgnoresTheComparatorFailsValidation() {
        var entry = new Entry(Collection.class, "contains(Object)", Effect.IGNORES);
        assertThrows(
                AssertionError.class,
                () ->
                        methodDeclaredToIgnoreComparatorsGivesTheSameResultWithEitherComparator(
                                entry));
    }

    /// Calls a library method with random operands, one of which is a sorted set or map.
    /// Returns the contents of the result and of each operand after the call, or an empty list
    /// if the method throws.
    ///
    /// @param tiesAllKeys whether the container's comparator returns 0 for all keys
    private static List<List<?>> runOnSortedContainer(
            Entry entry, Executable method, int trial, boolean tiesAllKeys)
            throws ReflectiveOperationException {
        var random = new RandomOperands(Seeds.of(trial), false);
        var operands = operands(entry, method, random);
        var parameterTypes = method.getParameterTypes();
        var containerPositions =
                IntStream.range(0, parameterTypes.length)
                        .filter(i -> takesContainer(parameterTypes[i]))
                        .map(i -> i + operands.size() - parameterTypes.length)
                        .toArray();
        int position =
                containerPositions.length == 0
                        ? 0
                        : containerPositions[trial % containerPositions.length];
        operands.set(
                position,
                random.sortedSingleton(operands.get(position) instanceof Map, tiesAllKeys));
        try {
            var result = invoke(method, operands);
            var contents = new ArrayList<List<?>>();
            contents.add(RandomOperands.contents(result));
            operands.forEach(operand -> contents.add(RandomOperands.snapshot(operand)));
            if (result instanceof Collection<?> collection) {
                contents.add(List.of(collection.contains(random.argument(Object.class, ""))));
            }
            return contents;
        } catch (InvocationTargetException _) {
            return List.of();
        }
    }

    private static boolean takesContainer(Class<?> parameter) {
        return Iterable.class.isAssignableFrom(parameter) || parameter == Map.class;
    }

    static Stream<Entry> wrongEntries() {
        return Stream.of(
                new Entry(Stream.class, "findFirst()", Effect.IGNORES),
                new Entry(Stream.class, "limit(long)", Effect.KEEPS_ORDER_IN_SEQUENCE),
                new Entry(LinkedHashSet.class, "<init>(Collection)", Effect.HASHES),
                new Entry(ImmutableSet.class, "builder()", Effect.SORTS),
                new Entry(Collectors.class, "toList()", Effect.KEEPS_ORDER_IN_SET),
                new Entry(Collection.class, "add(Object)", Effect.IGNORES),
                new Entry(List.class, "set(int,Object)", Effect.UPDATES),
                new Entry(Iterables.class, "concat(Iterable)", Effect.READS_ORDER),
                new Entry(Object.class, "toString()", Effect.READS_ORDER),
                new Entry(Joiner.class, "skipNulls()", Effect.IGNORES),
                new Entry(Collection.class, "misspelt()", Effect.IGNORES));
    }

    @ParameterizedTest
    @MethodSource("wrongEntries")
    void wrongOrUntestableEffectDeclarationOfALibraryMethodFailsValidation(Entry entry) {
        assertThrows(
                AssertionError.class,
                () -> libraryMethodDependsOnIterationOrderOnlyAsDeclared(entry));
    }

    @Test
    void effectTableListsEachLibraryMethodOnlyOnce() {
        for (var entry : entries()) {
            assertFalse(
                    entries().stream()
                            .filter(it -> !it.equals(entry))
                            .filter(it -> it.signature().equals(entry.signature()))
                            .filter(it -> it.owner().isAssignableFrom(entry.owner()))
                            .anyMatch(it -> it.owner() == entry.owner() || isVirtual(resolve(it))),
                    entry::toString);
        }
    }

    @Test
    void effectTableListsEveryMethodOfValuesThatTakesAContainer() {
        var listedMethods = entries().stream().map(LibraryMethodsTest::resolve).toList();
        for (var method : Values.class.getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers()) && !method.getName().equals("range")) {
                assertTrue(listedMethods.contains(method), method::toString);
            }
        }
    }

    private static void assertEffect(Entry entry, Run first, Run second) {
        switch (entry.effect()) {
            case IGNORES, COMPARES, SORTS, CALCULATES ->
                    assertEquals(first.contents, second.contents);
            case HASHES -> {
                assertEquals(first.result, second.result);
                if (!isReplacedByLoader(entry)) {
                    assertEquals(first.contents, second.contents);
                }
            }
            case KEEPS_ORDER_IN_SET -> {
                assertEquals(Set.copyOf(first.contents), Set.copyOf(second.contents));
                assertEquals(first.contents.size(), Set.copyOf(first.contents).size());
                if (first.result instanceof Collection<?> || first.result instanceof Map<?, ?>) {
                    assertEquals(first.result, second.result);
                }
            }
            case KEEPS_ORDER_IN_SEQUENCE, MAPS, FLATTENS, COLLECTS ->
                    assertPermutation(first.contents, second.contents);
            case UPDATES -> {
                assertPermutation(first.contents, second.contents);
                assertPermutation(first.operands.getFirst(), second.operands.getFirst());
            }
            case READS_ORDER, UPDATES_BY_INDEX, RETURNS_ARGUMENT -> {} // Checked by run.
        }
    }

    private static void assertPermutation(List<?> first, List<?> second) {
        assertEquals(HashMultiset.create(first), HashMultiset.create(second));
    }

    private static boolean isReplacedByLoader(Entry entry) {
        var method = resolve(entry);
        var owner = entry.owner().getName();
        return CollectionReplacements.REPLACEMENT_SUBCLASSES.containsKey(owner)
                || CollectionReplacements.staticMethodReplacement(
                                owner, method.getName(), method.getParameterCount())
                        .isPresent();
    }

    /// Calls a library method with random operands and returns a record of the call, or empty
    /// if the method throws a runtime exception. Fails the test if the method inspects the
    /// contents of a container's elements.
    private static Optional<Run> run(Entry entry, Executable method, RandomOperands random)
            throws ReflectiveOperationException {
        var operands = operands(entry, method, random);
        var before = operands.stream().map(RandomOperands::snapshot).toList();
        Object result;
        try {
            result = invoke(method, operands);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof AssertionError error) {
                throw error;
            }
            assertInstanceOf(RuntimeException.class, e.getCause());
            return Optional.empty();
        }
        if (entry.effect() == Effect.RETURNS_ARGUMENT) {
            assertSame(operands.getFirst(), result);
        }
        if (operands.isEmpty()) {
            result = random.fill(Objects.requireNonNull(result));
        }
        var contents = RandomOperands.contents(result);
        var after = operands.stream().map(RandomOperands::snapshot).toList();
        int firstUnmodified = entry.effect().modifiesReceiver() ? 1 : 0;
        assertEquals(
                before.subList(firstUnmodified, before.size()),
                after.subList(firstUnmodified, after.size()));
        return Optional.of(new Run(result, contents, List.copyOf(after)));
    }

    private static List<Object> operands(Entry entry, Executable method, RandomOperands random) {
        var operands = new ArrayList<Object>();
        if (isVirtual(method)) {
            operands.add(random.receiver(entry.owner()));
        }
        for (var type : method.getParameterTypes()) {
            operands.add(random.argument(type, method.getName()));
        }
        return operands;
    }

    private static @Nullable Object invoke(Executable method, List<Object> operands)
            throws ReflectiveOperationException {
        if (method instanceof Constructor<?> constructor) {
            return constructor.newInstance(operands.toArray());
        }
        return isVirtual(method)
                ? ((Method) method).invoke(operands.getFirst(), operands.stream().skip(1).toArray())
                : ((Method) method).invoke(null, operands.toArray());
    }

    private static boolean isVirtual(Executable method) {
        return method instanceof Method && !Modifier.isStatic(method.getModifiers());
    }

    private static Executable resolve(Entry entry) {
        List<Executable> matches =
                Stream.<Executable>concat(
                                Arrays.stream(entry.owner().getConstructors()),
                                Arrays.stream(entry.owner().getMethods()))
                        .filter(method -> signature(method).equals(entry.signature()))
                        .filter(it -> isVirtual(it) || it.getDeclaringClass() == entry.owner())
                        .toList();
        assertEquals(
                1,
                matches.stream().map(it -> List.of(it.getParameterTypes())).distinct().count(),
                "the signature must identify one method");
        return matches.getFirst();
    }

    private static String signature(Executable method) {
        var name = method instanceof Constructor<?> ? "<init>" : method.getName();
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", name + "(", ")"));
    }
}
