package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.schema.IdentityKeys;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Journals a host's [StoredClock] and [Restoration], and agrees with its peers on the epoch of the
/// ticks and on the base of the terms.
///
/// A new server proposes the current year as the epoch. Until it may hold a tick, it yields to an
/// earlier proposal, or to a peer whose epoch is fixed. Only servers with the same epoch complete
/// a handshake, so no tick is ever read in another epoch than it was written in.
public final class ClusterTime {

    private static final String EPOCH_KEY = "clock epoch";
    private static final String FIXED_KEY = "clock epoch is fixed";
    private static final String TERM_BASE_KEY = "term base";
    private static final String AGREED_KEY = "term base is agreed";

    private final DurableHost host;
    private final boolean readsTicks;
    private final boolean choosesEpoch;
    private final Optional<Set<String>> clockActions;
    private final Set<Peer> metPeers = new HashSet<>();

    /// Empty for new data, and for that of releases before 0.5.0.
    private Optional<StoredClock> stored = Optional.empty();

    private long epochMillis = TickRange.DEFAULT.startMillis();
    private Restoration restoration = Restoration.NONE;
    private boolean wasReset;

    /// The epoch of a peer, which applies from the next turn on. The steps of this turn have been
    /// allowed for the current one.
    private Optional<StoredClock> adopted = Optional.empty();

    ClusterTime(DurableHost host) {
        this.host = host;
        var code = host.setup().code();
        readsTicks = code.clockEpoch().isPresent();
        choosesEpoch = readsTicks && code.choosesClockEpoch();
        clockActions = code.clockActions().map(Set::copyOf);
    }

    public StoredClock clock() {
        return stored.orElse(StoredClock.UNUSED);
    }

    public Restoration restoration() {
        return restoration;
    }

    /// Returns the time that a step in this turn reads.
    long stepMillis() {
        return host.timeMillis + clock().offsetMillis();
    }

    /// Prepares the host for a step, and returns the step's time.
    long beginStep() {
        if (choosesEpoch) {
            host.host.setClockEpoch(epochMillis);
        }
        return stepMillis();
    }

    /// Notes a step of the running server. A replay takes the readings from the journal.
    void onStep(String action) {
        if (readsTicks && clockActions.map(it -> it.contains(action)).orElse(true)) {
            update(clock().withLastRead(stepMillis()));
        }
    }

    void update(StoredClock next) {
        if (stored.filter(next::equals).isEmpty()) {
            boolean goesBack = next.offsetMillis() < clock().offsetMillis();
            next.writeTo(
                    host.journalBuffer().appendRecord(JournalRecordType.CLOCK, host.timeMillis));
            set(next);
            if (goesBack) {
                host.host.onClockSetBack(stepMillis());
            }
        }
    }

    public void update(Restoration next) {
        if (!next.equals(restoration)) {
            next.writeTo(
                    host.journalBuffer()
                            .appendRecord(JournalRecordType.RESTORATION, host.timeMillis));
            restoration = next;
        }
    }

    private void set(StoredClock next) {
        if (next.epoch() != clock().epoch() && next.epoch() != 0) {
            epochMillis = new TickRange(next.epoch()).startMillis();
        }
        stored = Optional.of(next);
    }

    void load(Optional<StoredClock> savedClock, Restoration savedRestoration) {
        savedClock.ifPresent(this::set);
        restoration = savedRestoration;
    }

    /// Completes a recovery. Earlier releases stored no clock, so any of their steps may have read it.
    ///
    /// @param isReset whether the operator has declared the last reading wrong
    void finishRecovery(UpgradeCheck upgrade, boolean isReset) throws IOException {
        if (readsTicks && stored.isEmpty() && host.timeMillis > 0) {
            var year = upgrade.storedProperties().getOrDefault(IdentityKeys.CLOCK_EPOCH, "");
            int epoch = year.matches("\\d{4}") ? Integer.parseInt(year) : TickRange.DEFAULT.year();
            set(new StoredClock(epoch, true, 0, host.timeMillis));
        }
        if (readsTicks && !choosesEpoch && clock().epoch() != 0) {
            int epoch = host.setup().code().clockEpoch().orElseThrow();
            if (epoch != clock().epoch() && mayHoldTicks()) {
                upgrade.requireNoStoredTicks(clock().epoch(), epoch);
            }
            set(clock().withEpoch(epoch, clock().isEpochFixed()));
        }
        if (isReset) {
            set(clock().withLastRead(0));
            wasReset = true;
        }
    }

    /// Chooses or revises the epoch at the start of a turn, and returns the range of the ticks.
    TickRange rangeAt(long systemMillis) {
        var clock = clock();
        if (!choosesEpoch) {
            clock =
                    clock.withEpoch(
                            host.setup().code().clockEpoch().orElse(clock.epoch()),
                            clock.isEpochFixed());
        } else if (adopted.isPresent() && !mayHoldTicks()) {
            clock = clock.withEpoch(adopted.get().epoch(), adopted.get().isEpochFixed());
        } else if (needsEpoch(systemMillis)) {
            clock =
                    clock.withEpoch(
                            TickRange.startingIn(systemMillis).year(), clock.isEpochFixed());
        }
        adopted = Optional.empty();
        wasReset = false;
        update(clock);
        return clock.epoch() == 0 ? TickRange.DEFAULT : new TickRange(clock.epoch());
    }

    /// Returns whether to propose the current year. A wrong clock may have chosen the last one.
    private boolean needsEpoch(long systemMillis) {
        if (systemMillis < TickRange.DEFAULT.startMillis()) {
            return false; // The clock has not been set.
        }
        if (clock().epoch() == 0) {
            return true;
        }
        var range = new TickRange(clock().epoch());
        return !range.contains(systemMillis)
                && (!mayHoldTicks() || (wasReset && systemMillis < range.startMillis()));
    }

    private boolean mayHoldTicks() {
        return clock().isEpochFixed()
                || host.peers().stream()
                        .anyMatch(it -> it != host.selfPeer() && it.lastReceivedSequence > 0);
    }

    /// Adds the settings that peers read with [#hasSameEpoch] and [#onPeerAccepted].
    void addToSettings(Map<String, String> settings) {
        if (choosesEpoch) {
            settings.put(EPOCH_KEY, Integer.toString(clock().epoch()));
            settings.put(FIXED_KEY, Boolean.toString(mayHoldTicks()));
        }
        if (restoration.termBase() != 0) {
            settings.put(TERM_BASE_KEY, Long.toString(restoration.termBase()));
            settings.put(AGREED_KEY, Boolean.toString(restoration.isAgreed()));
        }
    }

    static boolean isKey(String key) {
        return Set.of(EPOCH_KEY, FIXED_KEY, TERM_BASE_KEY, AGREED_KEY).contains(key);
    }

    /// Returns whether a peer has this server's epoch. If not, one of them yields if it can.
    boolean hasSameEpoch(Map<String, String> peerSettings) {
        long epoch = numberIn(peerSettings, EPOCH_KEY);
        if (!choosesEpoch || epoch == clock().epoch()) {
            return true;
        }
        boolean isFixed = Boolean.parseBoolean(peerSettings.get(FIXED_KEY));
        boolean isValid = epoch >= TickRange.DEFAULT.year() && epoch <= TickRange.MAX_YEAR;
        if (isValid && !mayHoldTicks() && (isFixed || epoch < clock().epoch())) {
            adopted = Optional.of(clock().withEpoch((int) epoch, isFixed));
        }
        return false;
    }

    /// Returns why a peer must be rejected, if neither server can give up its epoch.
    Optional<String> findEpochConflict(Map<String, String> peerSettings) {
        long epoch = numberIn(peerSettings, EPOCH_KEY);
        boolean areFixed = mayHoldTicks() && Boolean.parseBoolean(peerSettings.get(FIXED_KEY));
        return choosesEpoch && areFixed && epoch != clock().epoch()
                ? Optional.of(
                        "its ticks start in %s, but this server's in %s. Upgrade all servers to a model with @ClockEpoch, as the export's README describes."
                                .formatted(epoch, clock().epoch()))
                : Optional.empty();
    }

    /// Returns whether this server and a peer have agreed on different bases.
    boolean hasOtherTermBase(Map<String, String> peerSettings) {
        return restoration.isAgreed()
                && Boolean.parseBoolean(peerSettings.getOrDefault(AGREED_KEY, "true"))
                && numberIn(peerSettings, TERM_BASE_KEY) != restoration.termBase();
    }

    /// Whoever has met all servers knows the highest base, so all agree on the same one.
    void onPeerAccepted(Peer peer, Map<String, String> peerSettings) {
        if (restoration.isAgreed()) {
            return;
        }
        metPeers.add(peer);
        boolean isAgreed = Boolean.parseBoolean(peerSettings.get(AGREED_KEY));
        var merged =
                restoration.mergedWith(
                        new Restoration(numberIn(peerSettings, TERM_BASE_KEY), isAgreed, 0));
        update(metPeers.size() == host.peers().size() - 1 ? merged.agreed() : merged);
    }

    private static long numberIn(Map<String, String> settings, String key) {
        var text = settings.getOrDefault(key, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
