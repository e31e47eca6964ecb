package dev.ironwright.workbench.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ClaimFinding;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.SearchEvidence;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

class ClaimActionsTest {

    private final List<String> searches = new ArrayList<>();
    private final WorkbenchViewModel window = window();

    @Test
    void checkAllUsesOneSearchWhenEveryClaimHolds() {
        open("lock");
        window.claimActions().checkAllClaims();
        assertEquals(1, searches.size());
        assertEquals(ClaimVerdict.NOT_CHECKED, outcome("EveryHostGetsTheLock"), "it is not fair");
        assertTrue(
                rows().stream().filter(row -> row.finding().verdict().isSuccess()).count() == 10,
                this::verdictSummary);
        assertEquals(Severity.GOOD, window.pageBanner().get().orElseThrow().severity());
    }

    @Tag("integration")
    @Test
    void claimsLeftUndecidedByAViolationAreCheckedIndividually() {
        open("lock:wrong-witness");
        window.claimActions().checkAllClaims();
        assertEquals(8, searches.size(), searches::toString);
        assertTrue(searches.stream().skip(1).noneMatch(it -> it.contains("LockedWasTransferred")));
        assertEquals(ClaimVerdict.VIOLATED, outcome("LockedWasTransferred"));
        assertEquals(ClaimVerdict.HOLDS, outcome("MutualExclusion"));
        assertEquals(ClaimVerdict.REACHED, outcome("LastHostHolds"));
        assertEquals(Severity.BAD, window.pageBanner().get().orElseThrow().severity());
    }

    @Test
    void claimsLeftUndecidedByAStateLimitAreNotCheckedAgain() {
        open("lock");
        window.form().options().maxStatesProperty().set("2");
        window.claimActions().checkAllClaims();
        assertEquals(1, searches.size());
        assertEquals(ClaimVerdict.UNKNOWN, outcome("MutualExclusion"));
    }

    @Test
    void checkingOneClaimNamesItInTheDisplayedCommandLine() {
        open("lock");
        window.claims().selectedClaimProperty().set(Optional.of("MutualExclusion"));
        window.claimActions().checkSelectedClaim();
        var evidence = row("MutualExclusion").finding().evidence().orElseThrow();
        assertEquals(
                "./ironwright check lock --property MutualExclusion --deadlock off",
                evidence.subject().commandLine());
        assertEquals(ClaimVerdict.NOT_CHECKED, outcome("PastIsPast"));
    }

    @Test
    void claimThatHoldsUnderASampledSymmetrySaysSo() {
        open("lock");
        window.claimActions().checkAllClaims();
        var finding = row("MutualExclusion").finding();
        assertFalse(finding.status().explanation().contains("sampled"));
        var evidence = finding.evidence().orElseThrow();
        var result = evidence.livenessReport();
        var sampledEvidence =
                new SearchEvidence(
                        evidence.subject(),
                        result.withReport(result.report().withSymmetry(SymmetryUse.ofSample(""))),
                        evidence.searchDuration());
        assertTrue(
                ClaimFinding.of("MutualExclusion", sampledEvidence)
                        .status()
                        .explanation()
                        .contains("sampled"));
        assertFalse(
                ClaimFinding.of("LastHostHolds", sampledEvidence)
                        .status()
                        .explanation()
                        .contains("sampled"));
    }

    @Test
    void incompleteSearchKeepsAClaimsEarlierVerdictUnlessTheBoundsChanged() {
        open("lock");
        window.claimActions().checkAllClaims();
        window.form().options().maxStatesProperty().set("2");
        window.startSearch();
        assertEquals(ClaimVerdict.HOLDS, outcome("MutualExclusion"));
        window.form().options().maxStatesProperty().set("2");
        window.form().bounds().fieldsProperty().get().getFirst().textProperty().set("2");
        window.startSearch();
        assertEquals(ClaimVerdict.UNKNOWN, outcome("MutualExclusion"));
    }

    private WorkbenchViewModel window() {
        var real = BackendServices.production();
        var countingServices =
                new BackendServices(
                        List::of,
                        real.modelLoader(),
                        (request, control, listener) -> {
                            searches.add(
                                    request.instance().model().claims().stream()
                                            .map(each -> each.name())
                                            .collect(Collectors.joining(" ")));
                            return real.modelChecker().check(request, control, listener);
                        },
                        real.codeGenerator(),
                        real.explorerFactory(),
                        real.clusterStarter());
        return new WorkbenchViewModel(
                countingServices,
                Settings.inMemory(),
                ManualExecutors.immediate(),
                new NoticesViewModel());
    }

    private void open(String spec) {
        window.open(spec);
        window.pageProperty().set(Page.CLAIMS);
    }

    private List<ClaimRow> rows() {
        return window.claims().rowsProperty().get();
    }

    private ClaimRow row(String claim) {
        return rows().stream().filter(row -> row.name().equals(claim)).findFirst().orElseThrow();
    }

    private ClaimVerdict outcome(String claim) {
        return row(claim).finding().verdict();
    }

    private String verdictSummary() {
        return rows().stream()
                .map(row -> row.name() + " " + row.finding().verdict().label())
                .toList()
                .toString();
    }
}
