package dev.ironwright.prover.lemmas;

import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.UnknownValues;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The bounds at which a search samples. Small instances have many accidental invariants, so most
/// bounds are larger than the default ones.
///
/// @param deeper the default roles, with slightly more data, such as a third ballot
/// @param wider the same with one more host in each role
/// @param largest has still more of both
record SampleSizes(
        SizedInstance deeper, SizedInstance wider, SizedInstance largest, List<SizedInstance> all) {
    private static final int COUNT = 24;
    private static final int ATTEMPTS = 200;
    private static final int SMALL = 3;
    private static final List<Integer> ROLE_CHANGES = List.of(-1, 0, 0, 0, 0, 1, 1, 2);
    private static final List<Integer> DATA_CHANGES = List.of(0, 1, 2, 2, 3, 4);

    static SampleSizes of(ModelSizes sizes, List<Role> roles, SplittableRandom random) {
        Predicate<String> isRole =
                bound ->
                        roles.stream()
                                .anyMatch(role ->
                                        role.size()
                                                .anySubterm(it ->
                                                        List.of(bound, StatePaths.length(bound))
                                                                .contains(
                                                                        UnknownValues.readable(
                                                                                it.name()))));
        BiFunction<String, Object, Object> deepen =
                (name, value) ->
                        switch (value) {
                            case Number it when isRole.test(name) ->
                                    Math.min(
                                            it.longValue(),
                                            it.longValue() % 2 == 0 ? SMALL + 1 : SMALL);
                            case Number it ->
                                    it.longValue() < SMALL ? it.longValue() + 1 : it.longValue();
                            case List<?> it when it.size() == 1 -> longer(it);
                            default -> value;
                        };
        var deeper = eachChanged(sizes, eachChanged(sizes, sizes.base(), deepen), deepen);
        var wider =
                eachChanged(
                        sizes,
                        deeper,
                        (name, value) ->
                                switch (value) {
                                    case Number it when isRole.test(name) -> it.longValue() + 1;
                                    case List<?> it when it.size() < SMALL || isRole.test(name) ->
                                            longer(it);
                                    default -> value;
                                });
        var largest =
                eachChanged(
                        sizes,
                        wider,
                        (name, value) ->
                                switch (value) {
                                    case Number it -> it.longValue() + (isRole.test(name) ? 1 : 2);
                                    case List<?> it -> longer(it);
                                    default -> value;
                                });
        var all = new ArrayList<>(List.of(deeper, wider, largest));
        for (int i = 0; i < ATTEMPTS && all.size() < COUNT; i++) {
            sizes.changed(
                            sizes.base(),
                            (name, value) ->
                                    randomNear(
                                            value,
                                            isRole.test(name) ? ROLE_CHANGES : DATA_CHANGES,
                                            random))
                    .ifPresent(all::add);
        }
        return new SampleSizes(deeper, wider, largest, all);
    }

    /// Applies those of the changes that the model accepts.
    private static SizedInstance eachChanged(
            ModelSizes sizes, SizedInstance start, BiFunction<String, Object, Object> change) {
        var size = start;
        for (var bound : start.boundValues().keySet()) {
            size =
                    sizes.changed(
                                    size,
                                    (name, value) ->
                                            name.equals(bound) ? change.apply(name, value) : value)
                            .orElse(size);
        }
        return size;
    }

    private static List<?> longer(List<?> list) {
        return switch (list.isEmpty() ? null : list.getLast()) {
            case Number _ -> BoundsType.resized(list, list.size() + 1L);
            case String last -> Stream.concat(list.stream(), Stream.of(last + "x")).toList();
            case null, default -> list;
        };
    }

    private static Object randomNear(Object value, List<Integer> changes, SplittableRandom random) {
        return switch (value) {
            case Number it -> it.longValue() + changes.get(random.nextInt(changes.size()));
            case Boolean _ -> random.nextBoolean();
            case Enum<?> it -> {
                var constants = it.getDeclaringClass().getEnumConstants();
                yield constants[random.nextInt(constants.length)];
            }
            case List<?> it
                    when !it.isEmpty()
                            && it.getFirst() instanceof Number
                            && random.nextInt(3) > 0 -> {
                int least = random.nextInt(-1, 2);
                yield random.ints(least, least + it.size() + 2)
                        .distinct()
                        .limit(it.size() + 1L)
                        .boxed()
                        .toList();
            }
            case List<?> it when random.nextBoolean() -> longer(it);
            default -> value;
        };
    }
}
