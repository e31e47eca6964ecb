package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.UncheckedClaims;
import dev.ironwright.invariants.UncheckedClaims.Cause;

import java.util.List;
import java.util.Optional;

/// The reason why a claim is not checked on the whole of an execution.
///
/// A reason with a remedy puts the verdict in doubt. The others mean that the claim does not apply
/// to logs, because no log of the running system could decide it.
public enum SkipReason {
    LIVENESS("liveness or reachability"),
    EXTERNAL_CLIENTS("external clients are not logged"),
    CLOCKS("simultaneous clock readings are not logged"),
    PACKET_ORDER("the contents of channels are not logged", "Verify the model with check"),
    UNBOUNDED_DOMAIN("unbounded domain"),
    CONNECTIONS("the packets that a reset loses are not logged", "Verify the model with check"),
    CLIENT_REQUESTS("the specification covers only the model's own clients"),

    UNLOGGED_HOST("a host has no log", "Add the missing logs"),
    FAULTS("faults and shared variables are not logged", "Verify the model with check"),
    FALSE_WITHOUT_CLIENTS(
            "false without the steps of external clients", "Add the logs of the clients"),
    BEYOND_BOUNDS("false after the log exceeded the bounds", "Raise the bounds with --set"),
    RESTART(
            "a restart undid steps that the ghost variables had recorded",
            "Check a run without that restart"),
    DISCARDED_PACKETS("old packets were discarded", "Check the logs with conform"),
    TOO_SLOW("too slow in the last states", "Check a shorter run, or raise conform --claim-limit");

    private final String text;
    private final Optional<String> remedy;

    SkipReason(String text) {
        this.text = text;
        remedy = Optional.empty();
    }

    SkipReason(String text, String remedy) {
        this.text = text;
        this.remedy = Optional.of(remedy);
    }

    /// Returns the reason as a phrase.
    public String text() {
        return text;
    }

    /// Returns no doubt if such claims do not apply to logs.
    List<Doubt> doubtsAbout(List<String> claims) {
        return remedy.map(it -> UncheckedClaims.doubts(claims, List.of(), _ -> new Cause(text, it)))
                .orElse(List.of());
    }
}
