package dev.ironwright.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.prover.logic.Aggregates.Member;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Evaluates the axioms about quorums on all pairs of sets, for roles of up to five hosts. The sets
/// may also contain one host outside the role.
class QuorumAxiomsTest {
    private static final int MAX_HOSTS = 5;

    private static Member hostsWhere(int limit, UnaryOperator<Term> condition, int sizeError) {
        var index = Term.freshVariable(false);
        var body =
                Terms.exists(
                        List.of(index),
                        Terms.below(index, Term.number(limit)),
                        Terms.and(
                                condition.apply(index),
                                Terms.yieldTuple(List.of(Terms.ZERO, index))));
        return new Member(List.of(), body, Terms.plus(Terms.size(body), Term.number(sizeError)));
    }

    private static UnaryOperator<Term> isIn(String set) {
        return host -> Term.function(set, true, List.of(host));
    }

    private static Interpretation sets(long a, long b) {
        return new Interpretation(
                new Aggregates(),
                Map.of(),
                (name, host) -> ((name.equals("a") ? a : b) >> host.getFirst()) & 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void axiomsAreTrue(int extraHosts) {
        for (int hosts = 0; hosts <= MAX_HOSTS; hosts++) {
            var axioms = new QuorumAxioms(hostsWhere(hosts, _ -> Terms.TRUE, 0), extraHosts);
            var first = hostsWhere(hosts + 1, isIn("a"), 0);
            var second = hostsWhere(hosts + 1, isIn("b"), 0);
            var both =
                    Terms.and(axioms.inclusion(first, second), axioms.intersection(first, second));
            for (int a = 0; a < 2 << hosts; a++) {
                for (int b = 0; b < 2 << hosts; b++) {
                    assertTrue(sets(a, b).satisfies(both), hosts + " hosts: " + a + ", " + b);
                }
            }
        }
    }

    /// Two of the hosts are outside the configuration. With a size that is too large by one,
    /// the axiom fails exactly where it counts all hosts.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void nearIntersectionIsTrue(int extraHosts) {
        for (int members = 0; members < MAX_HOSTS; members++) {
            var axioms = new QuorumAxioms(hostsWhere(members, _ -> Terms.TRUE, 0), extraHosts);
            var second = hostsWhere(members + 2, isIn("b"), 0);
            var exact = axioms.nearIntersection(hostsWhere(members + 2, isIn("a"), 0), second);
            var overcounted =
                    axioms.nearIntersection(hostsWhere(members + 2, isIn("a"), 1), second);
            for (int a = 0; a < 4 << members; a++) {
                for (int b = 0; b < 4 << members; b++) {
                    int outside = Integer.bitCount((a | b) >> members);
                    int inNeither = members + outside - Integer.bitCount(a | b);
                    boolean isTight = (a & b) == 0 && outside <= 1 && inNeither <= extraHosts;
                    var example = members + " members: " + a + ", " + b;
                    assertTrue(sets(a, b).satisfies(exact), example);
                    assertEquals(!isTight, sets(a, b).satisfies(overcounted), example);
                }
            }
        }
    }

    /// The axiom is exact: with a size that is too large by one, it fails just for a set that
    /// is among the first or the last hosts of that number.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, MAX_HOSTS})
    void displacementIsTrue(int hosts) {
        var axioms = new HostOrderAxioms(hostsWhere(hosts, _ -> Terms.TRUE, 0));
        var exact = axioms.displacement(hostsWhere(hosts + 1, isIn("a"), 0));
        var overcounted = axioms.displacement(hostsWhere(hosts, isIn("a"), 1));
        for (int a = 0; a < 2 << hosts; a++) {
            assertTrue(sets(a, 0).satisfies(exact), "set " + a);
        }
        for (int a = 0; a < (1 << hosts) - 1; a++) {
            int others = hosts - Integer.bitCount(a) - 1;
            boolean isAtAnEnd = a >> (hosts - others) == 0 || a % (1 << others) == 0;
            assertEquals(!isAtAnEnd, sets(a, 0).satisfies(overcounted), "set " + a);
        }
    }

    @Test
    void displacementIsStatedOnlyIfIndicesAreOrdered() {
        var role = hostsWhere(MAX_HOSTS, _ -> Terms.TRUE, 0).body();
        var axioms = new HostOrderAxioms(new Member(List.of(), role, Term.number(MAX_HOSTS)));
        var host = Term.function("host", false, List.of());
        var limit = Term.function("limit", false, List.of());
        var isHost = Terms.below(host, Term.number(MAX_HOSTS));
        var ballot = Term.function("ballot", false, List.of(host));
        assertTrue(axioms.canHelp(List.of(isHost, Terms.less(host, limit))));
        assertTrue(axioms.canHelp(List.of(isHost, Terms.less(limit, Terms.plus(host, ballot)))));
        assertFalse(axioms.canHelp(List.of(isHost, Terms.less(ballot, limit))));
        assertFalse(axioms.canHelp(List.of(isHost, Terms.equal(host, limit))));
    }

    /// The variants that are off by one fail exactly where the axioms count all remaining hosts.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void strongerVariantsAreFalse(int extraHosts) {
        var axioms = new QuorumAxioms(hostsWhere(MAX_HOSTS, _ -> Terms.TRUE, 0), extraHosts);
        var overcounted = hostsWhere(MAX_HOSTS, isIn("a"), 1);
        var second = hostsWhere(MAX_HOSTS, isIn("b"), 0);
        var inclusion = axioms.inclusion(overcounted, second);
        var intersection = axioms.intersection(overcounted, second);
        for (int a = 0; a < 1 << MAX_HOSTS; a++) {
            for (int b = 0; b < 1 << MAX_HOSTS; b++) {
                boolean almostEqual = (a & ~b) == 0 && Integer.bitCount(b & ~a) <= extraHosts;
                boolean almostCover =
                        (a & b) == 0 && MAX_HOSTS - Integer.bitCount(a | b) <= extraHosts;
                assertEquals(!almostEqual, sets(a, b).satisfies(inclusion), a + ", " + b);
                assertEquals(!almostCover, sets(a, b).satisfies(intersection), a + ", " + b);
            }
        }
    }
}
