package dev.ironwright.workbench.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.prover.ProofOutline;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.claims.ClaimTree.Branch;
import dev.ironwright.workbench.claims.ClaimTree.ClaimEntry;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class ClaimTreeTest {

    private final WorkbenchViewModel window =
            new WorkbenchViewModel(
                    BackendServices.production(),
                    Settings.inMemory(),
                    ManualExecutors.immediate(),
                    new NoticesViewModel());

    @Test
    void sharedAndCircularLemmasGetOneRowAtTheSmallestDepth() {
        var uses =
                Map.of(
                        "A",
                        List.of("x", "y"),
                        "B",
                        List.of("y", "z"),
                        "x",
                        List.of("y", "A"),
                        "y",
                        List.of("x"));
        assertEquals(
                "A(x y) B(z)", shapeOf(new ProofOutline(List.of(), uses), "A", "B", "x", "y", "z"));
    }

    @Test
    void declaredTheoremComesFirstAndHidesNoCheckedClaim() {
        var outline = new ProofOutline(List.of("t"), Map.of("t", List.of("A", "x")));
        assertEquals("t(x) A", shapeOf(outline, "A", "x", "t"));
    }

    @Test
    void checkedClaimsThatUseEachOtherHaveOneRoot() {
        var outline = new ProofOutline(List.of(), Map.of("A", List.of("B"), "B", List.of("A")));
        assertEquals("A(B)", shapeOf(outline, "A", "B"));
    }

    @Test
    void unnamedLemmasBelongToTheOnlyClaimOrAreShared() {
        assertEquals("A(x)", shapeOf(ProofOutline.NONE, "A", "x"));
        assertEquals("A B Shared lemmas(x)", shapeOf(ProofOutline.NONE, "A", "B", "x"));
    }

    @Tag("integration")
    @Test
    void proofOnlyLivenessClaimIsATheoremWithItsAssumptions() {
        window.open("multi-paxos");
        window.pageProperty().set(Page.CLAIMS);
        var theorem =
                window.claims().tree().branches().stream()
                        .filter(it -> it.entry().name().equals("StableLeaderDecides"))
                        .findFirst()
                        .orElseThrow();
        assertEquals("theorem", ((ClaimEntry) theorem.entry()).kindText());
        assertEquals(
                Optional.of("StableLeaderDecides"), window.claims().selectedClaimProperty().get());
        var shape = format(theorem.children());
        assertTrue(
                shape.startsWith("LeaderIsStable LiveMajority ") && shape.contains("LogFills("),
                shape);
    }

    /// A name in lower case stands for a proof-only claim.
    private static String shapeOf(ProofOutline outline, String... names) {
        var rows =
                Stream.of(names)
                        .map(it ->
                                new ClaimRow(
                                        it,
                                        ClaimKind.INVARIANT,
                                        "",
                                        ClaimFinding.UNCHECKED,
                                        ClaimStatus.UNCHECKED,
                                        false,
                                        Character.isLowerCase(it.charAt(0)),
                                        Optional.empty(),
                                        List.of()))
                        .toList();
        return format(new ClaimTree(rows, outline, Optional.empty()).branches());
    }

    private static String format(List<Branch> branches) {
        return branches.stream()
                .map(it ->
                        it.entry().name()
                                + (it.children().isEmpty()
                                        ? ""
                                        : "(" + format(it.children()) + ")"))
                .collect(Collectors.joining(" "));
    }
}
