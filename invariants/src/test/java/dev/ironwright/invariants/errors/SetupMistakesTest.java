package dev.ironwright.invariants.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the errors reported for an invalid setup, bounds or claims.
class SetupMistakesTest {

    record Counter(int n) {}

    record Other(int n) {}

    record Board(int n) {}

    record Note(int n) implements Message {}

    record Watch(int n) implements Ghost<Watch> {
        @Override
        public Watch after(HostStep step) {
            return this;
        }
    }

    enum Start {
        SKIPS,
        STAYS,
        CHOOSES_NOTHING,
        IS_NULL,
        THROWS,
        SENDS_NOWHERE,
        DISAGREES
    }

    /// Has the kind of invalid initial state that its bounds select.
    static final class InvalidStart implements Protocol<InvalidStart.StartBounds> {
        record StartBounds(@Default("SKIPS") Start start) {}

        @Override
        public Setup setup(StartBounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)))
                            .hosts(Other.class, 1, _ -> start(bounds.start));
            return bounds.start == Start.DISAGREES
                    ? setup.where(Counter.class, Other.class, (one, other) -> one.n / other.n > 0)
                    : setup;
        }

        @SuppressWarnings("NullAway")
        private static Outcome<Other> start(Start start) {
            return switch (start) {
                case SKIPS -> new Outcome.Skip<>("no start");
                case STAYS -> new Outcome.Stay<>();
                case CHOOSES_NOTHING -> Outcome.oneOf(List.of());
                case IS_NULL -> null;
                case THROWS -> throw new IllegalStateException("no start");
                case SENDS_NOWHERE ->
                        Outcome.to(new Other(0)).send(new HostId("counter", 7), new Note(0));
                case DISAGREES -> Outcome.to(new Other(0));
            };
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            textBlock =
                    """
                    SKIPS,           MALFORMED,    other0 has no initial state
                    STAYS,           MALFORMED,    other0 has no initial state
                    CHOOSES_NOTHING, MALFORMED,    other0 has no initial state
                    IS_NULL,         STEP_THREW,   NullPointerException for other0
                    THROWS,          STEP_THREW,   IllegalStateException for other0
                    SENDS_NOWHERE,   NO_SUCH_HOST, 'other0 sends an initial packet to counter7, which does not exist; the hosts are [counter0'
                    DISAGREES,       STEP_THREW,   ArithmeticException for the initial states [Counter[n=0]
                    """)
    void invalidInitialStateIsReportedWithItsCause(
            Start start, Mistake.Kind kind, String expectedMessage) {
        var settings = Map.of("start", start.name());
        var failed =
                Failures.of(
                        () -> Model.of(InvalidStart.class).within(settings, Optional.empty()),
                        Plan.DEFAULT);
        assertEquals(kind, failed.mistake().kind());
        assertTrue(failed.mistake().what().contains(expectedMessage), failed.mistake()::what);
        assertEquals(Optional.empty(), failed.trace().map(Trace::length));
    }

    static final class Limited implements Protocol<Limited.Bounds> {
        record Bounds(@Default("2") @Range(min = 1, max = 9) int hosts, @Default("1") long last) {
            Bounds {
                if (last == hosts) {
                    throw new IllegalArgumentException("last must differ from hosts");
                }
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, bounds.hosts, _ -> Outcome.to(new Counter(0)));
        }
    }

    @ParameterizedTest(name = "{0}={1}: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hosts | 10   | the bound hosts=10 is out of range; use a value in 1..9
                    hosts | 0    | the bound hosts=0 is out of range; use a value in 1..9
                    hosts | many | invalid value for the bound hosts: "many"; expected an integer
                    hots  | 3    | no such bound: hots; choose one of [hosts, last]
                    last  | 2    | last must differ from hosts
                    """)
    void invalidBoundsAreRejected(String name, String value, String expectedMessage) {
        var model = Model.of(Limited.class);
        var thrown =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> model.within(Map.of(name, value), Optional.empty()));
        assertEquals(expectedMessage, thrown.getMessage());
    }

    record None() {}

    static final class WithoutDomain implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Add(int amount) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter(self.n + amount));
            }
        }
    }

    static final class ClaimWithoutDomain implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Bounded(At<Counter> at, long most) implements Invariant {
            @Override
            public boolean holds() {
                return at.state().n <= most;
            }
        }
    }

    @Test
    void parameterWithoutDomainIsRejected() {
        var action = assertRejected(WithoutDomain.class);
        assertEquals(Mistake.Kind.NO_DOMAIN, action.kind());
        assertTrue(action.what().contains("Add.amount of type int"), action::what);
        var claim = assertRejected(ClaimWithoutDomain.class);
        assertEquals(Mistake.Kind.NO_DOMAIN, claim.kind());
        assertTrue(claim.what().contains("Bounded.most of type long"), claim::what);
    }

    static final class Reads implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup()
                    .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)))
                    .over(Network.UNORDERED);
        }

        record Look() implements ReadInbox<Counter, Note> {
            @Override
            public Outcome<Counter> step(Counter self, Inbox<Note> in, Local at) {
                return stay();
            }
        }
    }

    @Test
    void actionThatReadsAllReceivedPacketsIsRejectedUnlessNetworkIsDuplicating() {
        var mistake = assertRejected(Reads.class);
        assertEquals(Mistake.Kind.MALFORMED, mistake.kind());
        assertTrue(
                mistake.what()
                        .contains(
                                "Look requires the duplicating network, but the network is"
                                        + " unordered"),
                mistake::what);
    }

    static final class TwoRolesOfOneName implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup()
                    .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)))
                    .hosts(Counter.class, 2, _ -> Outcome.to(new Counter(1)));
        }
    }

    @Test
    void duplicateRoleNamesAreRejected() {
        var mistake = assertRejected(TwoRolesOfOneName.class);
        assertEquals(Mistake.Kind.MALFORMED, mistake.kind());
        assertTrue(mistake.what().contains("same name: counter"), mistake::what);
    }

    static final class NothingShared implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Touch() implements HostSharedAction<Counter, Board> {
            @Override
            public Outcome<Counter> step(Counter self, Board board, Local at) {
                return to(self);
            }
        }
    }

    static final class UnusedShared implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup().shared(new Other(0));
        }

        record Unchanged(Other other) implements Invariant {
            @Override
            public boolean holds() {
                return other.equals(new Other(0));
            }
        }
    }

    @Test
    void claimOnSharedVariablesThatNoActionUsesIsRejectedWithARemedy() {
        var mistake = assertRejected(UnusedShared.class);
        assertEquals(
                "Unchanged reads the shared variables Other, which no action uses", mistake.what());
        assertTrue(mistake.usualCause().contains("SharedAction<Other>"), mistake::usualCause);
    }

    static final class OtherShared implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup()
                    .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)))
                    .shared(new Other(0));
        }

        record Touch() implements HostSharedAction<Counter, Board> {
            @Override
            public Outcome<Counter> step(Counter self, Board board, Local at) {
                return to(self);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {NothingShared.class, OtherShared.class})
    void actionOverUndeclaredSharedVariablesIsRejected(Class<?> protocol) {
        var mistake = assertRejected(protocol);
        assertEquals(Mistake.Kind.MALFORMED, mistake.kind());
        assertTrue(
                mistake.what().contains("Touch reads the shared variables Board"), mistake::what);
    }

    /// Each claim refers to a type that the setup does not declare.
    static final class ClaimsOverUndeclaredTypes implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Counter.class, 0, _ -> Outcome.to(new Counter(0)));
        }

        record NoRole(At<Other> at) implements Invariant {
            @Override
            public boolean holds() {
                return false;
            }
        }

        record NoChange(Change<Board> change) implements StepInvariant {
            @Override
            public boolean holds() {
                return false;
            }
        }

        record NoGhost(Watch watch) implements Reachable {
            @Override
            public boolean holds() {
                return true;
            }
        }

        record NoWitness() implements Witnessed<At<Other>> {
            @Override
            public Optional<At<Other>> witness(Iterable<At<Other>> candidates) {
                return Optional.empty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    NoRole,    Other
                    NoChange,  Board
                    NoGhost,   Watch
                    NoWitness, Other
                    """)
    void claimOverUndeclaredTypeIsRejected(String claim, String missingType) {
        var model = Model.of(ClaimsOverUndeclaredTypes.class).claiming(List.of(claim));
        var mistake = assertRejected(model);
        assertEquals(Mistake.Kind.MALFORMED, mistake.kind());
        assertTrue(
                mistake.what().contains("claim %s refers to %s".formatted(claim, missingType)),
                mistake::what);
    }

    private static Mistake assertRejected(Class<?> protocol) {
        return assertRejected(Model.of(protocol));
    }

    private static Mistake assertRejected(Model model) {
        return assertThrows(
                        MistakeException.class,
                        () ->
                                Agreement.check(
                                                model.within(Map.of(), Optional.empty()),
                                                Plan.DEFAULT)
                                        .verdict())
                .mistake();
    }
}
