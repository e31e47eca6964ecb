package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

class BannerViewModelTest {

    private static final String HOLDS =
            "relay · Holds: all 288 states within the bounds satisfy 1 claim, and 1 goal is met.";

    private final ManualExecutors executors = new ManualExecutors();
    private final RunViewModel run =
            new RunViewModel(
                    (_, _, _) -> Relays.withoutLiveness(Relays.report(new Verdict.Holds())),
                    executors.threads());
    private final SimpleStringProperty modelName = new SimpleStringProperty("");
    private final SimpleStringProperty disabledReason = new SimpleStringProperty("");
    private final ObjectProperty<Optional<Banner>> pageBanner =
            new SimpleObjectProperty<>(Optional.empty());
    private final BannerViewModel banner =
            new BannerViewModel(run, modelName, disabledReason, pageBanner);

    @Test
    void idleBannerShowsWhetherTheModelCanRun() {
        assertEquals("Pick a protocol in the library to begin", headline());
        modelName.set("relay");
        assertEquals("relay is ready", headline());
        disabledReason.set("runners: needs a value");
        assertEquals("relay cannot be checked yet", headline());
        assertEquals("runners: needs a value", banner.banner().get().detailText());
    }

    @Test
    void bannerOfTheCurrentPageReplacesTheSearchStatusBanner() {
        modelName.set("relay");
        pageBanner.set(Optional.of(new Banner(Severity.BAD, "relay evades EverybodyRuns", "", "")));
        assertEquals("relay evades EverybodyRuns", headline());
        pageBanner.set(Optional.empty());
        assertEquals("relay is ready", headline());
    }

    @Test
    void bannerShowsEachPhaseOfASearchAndThenItsVerdict() {
        run.startSearch(Relays.subject());
        assertEquals("Checking relay", headline());
        run.togglePause();
        assertEquals("relay is paused", headline());
        assertEquals(Severity.WAITING, banner.banner().get().severity());
        run.stopSearch();
        assertEquals("Stopping relay", headline());
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(HOLDS, headline());
        // The claim of this search is vacuous.
        assertEquals(Severity.CAUTION, banner.banner().get().severity());
    }

    @Test
    void verdictIsMarkedOutdatedAfterAnEdit() {
        run.startSearch(Relays.subject());
        executors.runBackgroundTasks();
        executors.runFxTasks();
        run.markOutdated();
        assertEquals("Before your last changes: " + HOLDS, headline());
        assertEquals(Severity.NEUTRAL, banner.banner().get().severity());
    }

    record PeerBounds(@Default("3") int hosts) {}

    record Peer(int count) {}

    static final class Peers implements Protocol<PeerBounds> {
        @Override
        public Setup setup(PeerBounds bounds) {
            return new Setup()
                    .hosts(Peer.class, bounds.hosts, _ -> Outcome.to(new Peer(0)))
                    .symmetric(Peer.class);
        }

        record Toggle() implements HostAction<Peer> {
            @Override
            public Outcome<Peer> step(Peer self, Local at) {
                return to(new Peer(1 - self.count));
            }
        }
    }

    @Test
    void bannerOfALongSearchSuggestsTheDeclaredSymmetry() {
        var detailTexts = new ArrayList<String>();
        var census = new Census(1000, 2000, 5, 500, 1, Duration.ofSeconds(6));
        var longRun =
                new RunViewModel(
                        (_, _, listener) -> {
                            listener.on(new Progress.Snapshot(Progress.Phase.SEARCH, census, 1));
                            executors.runFxTasks();
                            return Relays.withoutLiveness(Relays.report(new Verdict.Holds()));
                        },
                        executors.threads());
        var longBanner = new BannerViewModel(longRun, modelName, disabledReason, pageBanner);
        longBanner.banner().subscribe(it -> detailTexts.add(it.detailText()));

        longRun.startSearch(
                Relays.subject().atBoundsOf(Model.of(Peers.class).within(new PeerBounds(3))));
        executors.runBackgroundTasks();

        assertTrue(
                detailTexts.getLast().endsWith("would explore up to 6 times fewer states."),
                detailTexts::toString);
    }

    private String headline() {
        return banner.banner().get().headline();
    }
}
