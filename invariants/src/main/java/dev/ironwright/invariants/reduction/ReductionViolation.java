package dev.ironwright.invariants.reduction;

import java.util.Locale;

/// Two events of an I/O log whose order prevents its steps from being treated as atomic.
///
/// @param firstEventIndex the zero-based index of the first event
/// @param secondEventIndex the index of the second event
public record ReductionViolation(
        Rule rule,
        IoEvent firstEvent,
        int firstEventIndex,
        IoEvent secondEvent,
        int secondEventIndex) {

    /// The rules that an I/O log must obey to be reducible to atomic steps.
    public enum Rule {
        RECEIVES_THEN_CLOCK_THEN_SENDS(
                "a step must receive first, then read the clock at most once, then send"),
        ONE_STEP_AFTER_THE_OTHER("a host must finish a step before it begins the next"),
        SENT_BEFORE_RECEIVED("a packet must be sent before it is received"),
        OWN_PACKETS(
                "a host must be the source of the packets it sends and the destination of"
                        + " those it receives");

        private final String description;

        Rule(String description) {
            this.description = description;
        }

        /// The rule's name in reports, such as `own-packets`.
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// The rule in words.
        public String description() {
            return description;
        }
    }
}
