package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests that every seeded bug yields its expected verdict, except those in
/// [VariantsOfIronFleetTest].
class VariantsTest extends SeededBugsTest {

    @Override
    Stream<String> variants() {
        return all().filter(modelName -> !isIronFleetVariant(modelName));
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource("courseVariants")
    void variantOfTheCourseHasItsExpectedVerdict(String modelName) {
        smallVariantHasItsExpectedVerdict(modelName);
    }

    /// An edit of a sample can break the patch of a variant.
    @Tag("extended")
    @ParameterizedTest
    @MethodSource("slowVariants")
    void slowVariantLoads(String modelName) {
        assertEquals(List.of(), Loader.load(modelName).warnings());
    }

    /// Each bug violates the protocol's main claim when the lemmas are not checked.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    lock:ignores-epochs,           MutualExclusion, lastEpoch=6,         6
                    lock:keeps-the-lock,           MutualExclusion, lastEpoch=6,         3
                    lock:forgets-the-epoch,        MutualExclusion, lastEpoch=6,         6
                    lock:hands-it-to-all,          MutualExclusion, lastEpoch=6,         4
                    lock:hands-it-two-on,          MutualExclusion, lastEpoch=6,         4
                    paxos:forgets-vote,            Agreement,       lastBallot=2,       17
                    paxos:breaks-promise,          Agreement,       lastBallot=2,       17
                    two-phase-commit:commits-early, Consistent,     resourceManagers=3,  6
                    """)
    void seededBugViolatesMainSafetyClaim(
            String modelName, String claim, String setting, int length) {
        var model = Loader.load(modelName).model().claiming(List.of(claim));
        var nameAndValue = setting.split("=", 2);
        var instance = model.within(Map.of(nameAndValue[0], nameAndValue[1]), Optional.empty());
        assertEquals(
                "violated " + claim + " " + length, formatVerdict(check(instance, Plan.DEFAULT)));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    lock,             3
                    paxos,            4
                    two-phase-commit, 2
                    """)
    void eachCourseProtocolHasAMinimumNumberOfVariants(String protocol, int minVariants) {
        var bugs = Library.builtIn().entry(protocol).orElseThrow().variants();
        assertTrue(bugs.size() >= minVariants, bugs::toString);
    }
}
