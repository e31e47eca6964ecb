package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Tests claims over a single host or pairs of hosts, for roles of various sizes.
class HostsOfARoleTest {

    enum Agree {
        DIFFERENT,
        ASCENDING,
        NOT_AT_ALL
    }

    /// Each player starts with a number from 1 to 3, and has an action that looks up the only
    /// judge.
    static final class Draw implements Protocol<Draw.Bounds> {
        record Bounds(
                @Default("3") int players,
                @Default("1") int judges,
                @Default("DIFFERENT") Agree agree,
                @Default("0") int last,
                @Default("1") int skew) {}

        record Player(int number) {}

        record Judge() {}

        @Override
        public Setup setup(Bounds bounds) {
            var numbers = IntStream.rangeClosed(1, 3).mapToObj(Player::new).map(Outcome::to);
            var choices = Outcome.oneOf(numbers.toList());
            var setup =
                    new Setup()
                            .hosts(Judge.class, bounds.judges, _ -> Outcome.to(new Judge()))
                            .hosts(Player.class, bounds.players, _ -> choices)
                            .clocks(bounds.last, bounds.skew);
            return switch (bounds.agree) {
                case DIFFERENT ->
                        setup.where(Player.class, Player.class, (a, b) -> a.number != b.number);
                case ASCENDING ->
                        setup.where(Player.class, (a, b) -> a.state().number < b.state().number);
                case NOT_AT_ALL -> setup;
            };
        }

        record Ask() implements HostAction<Player> {
            @Override
            public Outcome<Player> step(Player self, Local at) {
                return at.host(Judge.class).index() == 0 ? skip("has asked") : stay();
            }
        }

        record Over() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    private static Result check(Map<String, String> settings) {
        var instance = Model.of(Draw.class).within(settings, Optional.empty());
        var report = Agreement.on(instance, Plan.DEFAULT);
        return new Result(report.verdict(), report.distinct());
    }

    private record Result(String verdict, long states) {}

    @ParameterizedTest
    @CsvSource({"DIFFERENT, 3, 6", "ASCENDING, 3, 1", "ASCENDING, 2, 3", "NOT_AT_ALL, 2, 9"})
    void initialConditionOnTwoHostsIsEvaluatedOnlyForDistinctHosts(
            String agree, String players, long states) {
        var found = check(Map.of("agree", agree, "players", players));
        assertEquals(new Result("holds", states), found);
    }

    @ParameterizedTest
    @CsvSource({"0, hosts [], no hosts", "2, 'hosts [judge0, judge1]', Choose one host"})
    void singleHostLookupFailsUnlessRoleHasExactlyOneHost(
            String judges, String expectedMessage, String cause) {
        var instance = Model.of(Draw.class).within(Map.of("judges", judges), Optional.empty());
        var mistake = Failures.of(() -> instance, Plan.DEFAULT).mistake();
        assertTrue(mistake.what().contains(expectedMessage), mistake::what);
        assertTrue(mistake.usualCause().contains(cause), mistake::usualCause);
    }

    @Test
    void clockSkewOfZeroIsRejected() {
        var model = Model.of(Draw.class);
        var settings = Map.of("last", "2", "skew", "0");
        var thrown =
                assertThrows(
                        MistakeException.class, () -> model.within(settings, Optional.empty()));
        assertEquals(Mistake.Kind.BAD_BOUNDS, thrown.mistake().kind());
        assertTrue(thrown.mistake().what().contains("skew of 0"), thrown.mistake()::what);
    }
}
