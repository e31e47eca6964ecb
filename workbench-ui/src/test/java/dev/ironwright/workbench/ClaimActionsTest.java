package dev.ironwright.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimVerdict;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Settings;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

class ClaimActionsTest {

    private final List<String> searches = new ArrayList<>();
    private final WorkbenchViewModel window = window();

    @Test
    void oneSearchDecidesAllThatHold() {
        open("lock");
        window.claiming().checkAll();
        assertEquals(1, searches.size());
        assertEquals(ClaimVerdict.NOT_ASKED, outcome("EveryHostGetsTheLock"), "it is not fair");
        assertTrue(
                rows().stream().filter(row -> row.finding().outcome().good()).count() == 10,
                this::told);
        assertEquals(Severity.GOOD, window.situation().get().orElseThrow().mood());
    }

    @Test
    void whatAnotherClaimCutShortIsSearchedAlone() {
        open("lock:wrong-witness");
        window.claiming().checkAll();
        assertEquals(8, searches.size(), searches::toString);
        assertTrue(searches.stream().skip(1).noneMatch(it -> it.contains("LockedWasTransferred")));
        assertEquals(ClaimVerdict.VIOLATED, outcome("LockedWasTransferred"));
        assertEquals(ClaimVerdict.HOLDS, outcome("MutualExclusion"));
        assertEquals(ClaimVerdict.REACHED, outcome("LastHostHolds"));
        assertEquals(Severity.BAD, window.situation().get().orElseThrow().mood());
    }

    @Test
    void whatALimitCutIsNotSearchedAgain() {
        open("lock");
        window.form().options().maxStatesProperty().set("2");
        window.claiming().checkAll();
        assertEquals(1, searches.size());
        assertEquals(ClaimVerdict.UNKNOWN, outcome("MutualExclusion"));
    }

    @Test
    void theCommandLineNamesTheClaimThatIsCheckedAlone() {
        open("lock");
        window.claims().selectedProperty().set(Optional.of("MutualExclusion"));
        window.claiming().checkSelected();
        var evidence = row("MutualExclusion").finding().evidence().orElseThrow();
        assertEquals(
                "./ironwright check lock --property MutualExclusion --deadlock off",
                evidence.subject().command());
        assertEquals(ClaimVerdict.NOT_ASKED, outcome("PastIsPast"));
    }

    @Test
    void aRunThatEndsEarlierDoesNotMakeOneForgetWhatIsKnown() {
        open("lock");
        window.claiming().checkAll();
        window.form().options().maxStatesProperty().set("2");
        window.start();
        assertEquals(ClaimVerdict.HOLDS, outcome("MutualExclusion"));
        window.form().options().maxStatesProperty().set("2");
        window.form().bounds().fieldsProperty().get().getFirst().textProperty().set("2");
        window.start();
        assertEquals(ClaimVerdict.UNKNOWN, outcome("MutualExclusion"));
    }

    private WorkbenchViewModel window() {
        var real = Services.real();
        var counting =
                new Services(
                        List::of,
                        real.opener(),
                        (request, control, listener) -> {
                            searches.add(
                                    request.instance().model().claims().stream()
                                            .map(each -> each.name())
                                            .collect(Collectors.joining(" ")));
                            return real.check().check(request, control, listener);
                        },
                        real.whyNot(),
                        real.coder(),
                        real.explore(),
                        real.cluster());
        return new WorkbenchViewModel(
                counting, Settings.inMemory(), ManualExecutors.atOnce(), new NoticesViewModel());
    }

    private void open(String spec) {
        window.open(spec);
        window.pageProperty().set(WorkbenchViewModel.Page.CLAIMS);
    }

    private List<ClaimRow> rows() {
        return window.claims().rowsProperty().get();
    }

    private ClaimRow row(String claim) {
        return rows().stream().filter(row -> row.name().equals(claim)).findFirst().orElseThrow();
    }

    private ClaimVerdict outcome(String claim) {
        return row(claim).finding().outcome();
    }

    private String told() {
        return rows().stream()
                .map(row -> row.name() + " " + row.finding().outcome().word())
                .toList()
                .toString();
    }
}
