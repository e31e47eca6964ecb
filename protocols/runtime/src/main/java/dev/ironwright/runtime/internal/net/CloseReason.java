package dev.ironwright.runtime.internal.net;

import java.util.Locale;

/// The reason a connection was closed. The status page has a counter for each reason.
public enum CloseReason {
    /// The peer closed it or exited.
    BY_PEER,
    /// This process is shutting down or has a newer connection.
    HERE,
    /// It failed with an I/O error or could not be established.
    BROKEN,
    /// The peer's heartbeat timed out.
    SILENT,
    /// The peer did not read fast enough.
    TOO_SLOW,
    /// A frame was oversized or malformed.
    BAD_FRAME,
    /// No valid greeting arrived in time.
    NO_HELLO,
    /// The other side belongs to another protocol or cluster.
    OTHER_CLUSTER,
    /// The other side has a name that is not its own.
    WRONG_NAME,
    /// A certificate is missing, or was not accepted.
    CERTIFICATE,
    /// The other side refused this one.
    REFUSED_BY_PEER,
    /// There are too many connections.
    TOO_MANY;

    /// Returns the JSON key, such as `badFrame`.
    String jsonKey() {
        var text = new StringBuilder();
        for (var word : name().toLowerCase(Locale.ROOT).split("_", -1)) {
            text.append(
                    text.isEmpty()
                            ? word
                            : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return text.toString();
    }
}
