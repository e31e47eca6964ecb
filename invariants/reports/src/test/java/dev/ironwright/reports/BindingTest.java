package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Ambiguities;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Set;

/// Tests whether a component holds a current value or ranges over a domain, and the warnings.
class BindingTest {

    record Level(int height) {}

    record Box() {}

    record Proxy() {}

    record Ping() implements Message {}

    record Diary() implements Ghost<Diary> {
        @Override
        public Diary after(HostStep step) {
            return this;
        }
    }

    record Bounds() {
        List<Level> levels() {
            return List.of(new Level(0), new Level(1));
        }

        List<Level> marks() {
            return List.of(new Level(1), new Level(2), new Level(3));
        }

        List<Integer> keys() {
            return List.of(1, 2);
        }

        List<Diary> blanks() {
            return List.of(new Diary());
        }
    }

    record Tank(Object initial) implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .shared(initial)
                    .ghost(new Diary())
                    .hosts(Box.class, 2, _ -> Outcome.to(new Box()))
                    .hosts(Proxy.class, 1, _ -> Outcome.to(new Proxy()))
                    .mayStop();
        }
    }

    interface Keeps<S> extends SharedAction<S> {
        @Override
        default Outcome<S> step(S shared) {
            return to(shared);
        }
    }

    interface Hears extends Receive<Box, Ping> {
        @Override
        default Outcome<Box> step(Box self, Packet<Ping> in, Local at) {
            return stay();
        }
    }

    interface Trivial extends Invariant {
        @Override
        default boolean holds() {
            return true;
        }
    }

    record Keep(Level mark) implements Keeps<Level> {}

    record KeepHosts(Set<HostId> some) implements Keeps<Set<HostId>> {}

    record KeepNumber(Integer key) implements Keeps<Integer> {}

    private static Instance instance(Object shared, Class<?>... members) {
        return Model.of(Tank.class, List.of(members)).using(new Tank(shared)).within(new Bounds());
    }

    private static Instance withLevels(Class<?> member) {
        return instance(new Bounds().levels(), Keep.class, member);
    }

    private static long countOf(Class<?> action, Instance instance) {
        return instance.actions().stream().filter(it -> action.isInstance(it.action())).count();
    }

    private static List<Boolean> readsState(Instance instance) {
        return Values.map(
                instance.model().claims().getFirst().components(),
                Component.OfState.class::isInstance);
    }

    private static void assertWarnings(Instance instance, String... components) {
        assertEquals(Set.of(components), Ambiguities.in(instance).keySet());
    }

    record AboveMarks(Level level, @In("marks") Level other) implements Invariant {
        @Override
        public boolean holds() {
            return level.height() >= other.height();
        }
    }

    @Test
    void claimComparesTheCurrentValueWithADomain() {
        var instance = withLevels(AboveMarks.class);
        assertInstanceOf(
                Verdict.Violated.class,
                Checker.check(instance, Plan.DEFAULT, new Control(), _ -> {}).verdict());
        assertWarnings(instance);
    }

    @Test
    void inAndTheExactTypeDecideForGhostsNumbersAndSets() {
        record Ghosts(Diary current, @In("blanks") Diary other) implements Trivial {}
        record Numbers(Integer count, @In("keys") Integer other, int key) implements Trivial {}
        record Sets(Set<HostId> up, Set<Integer> keys, @In("box") Set<HostId> some)
                implements Trivial {}
        assertEquals(List.of(true, false), readsState(withLevels(Ghosts.class)));
        for (var instance :
                List.of(
                        instance(0, KeepNumber.class, Numbers.class),
                        instance(Set.of(), KeepHosts.class, Sets.class))) {
            assertEquals(List.of(true, false, false), readsState(instance));
            assertWarnings(instance);
        }
    }

    @Test
    void receivingActionReadsTheCurrentValueAndRangesOverADomain() {
        record Both(@In("levels") Level level, Level current) implements Hears {}
        var instance = withLevels(Both.class);
        assertTrue(instance.model().action("Both").orElseThrow().hasSharedComponent());
        assertEquals(2, countOf(Both.class, instance));
        assertWarnings(instance);
    }

    record TwoInClaim(Level one, Level level) implements Trivial {}

    record TwoInAction(Level one, Level other) implements Hears {}

    record NamedAfterInitialValues(Level level) implements Hears {}

    @ParameterizedTest
    @ValueSource(classes = {TwoInClaim.class, TwoInAction.class, NamedAfterInitialValues.class})
    void componentThatWouldHideViolationsIsRejected(Class<?> member) {
        var error = assertThrows(MistakeException.class, () -> withLevels(member)).mistake();
        assertEquals(member.getName(), error.site().type());
        assertTrue(error.usualCause().contains("@In"), error::toString);
    }

    @Test
    void componentNamedAfterAnotherDomainCausesAWarning() {
        record Hear(Level mark) implements Hears {}
        record Read(Level mark) implements Trivial {}
        var instance = instance(new Level(0), Keep.class, Hear.class, Read.class);
        assertEquals(3, countOf(Hear.class, instance));
        assertEquals(List.of(true), readsState(instance));
        assertEquals(
                List.of("Hear.mark", "Read.mark"),
                CheckWarnings.of(Checker.check(instance, Plan.DEFAULT, new Control(), _ -> {}))
                        .stream()
                        .filter(it -> it.kind() == CheckWarnings.Kind.AMBIGUOUS_COMPONENT)
                        .map(CheckWarnings.Warning::subjectName)
                        .toList());
    }

    @Test
    void sharedVariablesThatNoActionReadsStillCauseAWarning() {
        record Read(Level level) implements Trivial {}
        assertWarnings(
                instance(new Bounds().levels(), NamedAfterInitialValues.class, Read.class),
                "NamedAfterInitialValues.level",
                "Read.level");
    }

    @Test
    void subsetsOfTheSharedTypeCauseAWarning() {
        record Hear(Set<HostId> up, Set<Integer> keys) implements Hears {}
        assertWarnings(instance(Set.of(), KeepHosts.class, Hear.class), "Hear.up");
    }

    @Test
    void pluralInEsNamesARole() {
        record Hear(Set<HostId> boxes, @In("boxes") HostId one) implements Hears {}
        assertEquals(4 * 2, countOf(Hear.class, withLevels(Hear.class)));
        assertWarnings(withLevels(Hear.class));
    }

    @Test
    void nameWithoutEffectCausesAWarning() {
        record Read(Set<HostId> proxies, @In("bx") HostId one, @In("keys") At<Box> box)
                implements Trivial {}
        assertWarnings(withLevels(Read.class), "Read.proxies", "Read.one", "Read.box");
    }
}
