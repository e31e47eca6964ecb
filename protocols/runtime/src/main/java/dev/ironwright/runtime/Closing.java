package dev.ironwright.runtime;

import java.util.Locale;

/// Why a connection was closed. The status page counts each.
enum Closing {
    /// The other side closed it, or its process ended.
    BY_PEER,
    /// This side is closing down, or has a newer connection.
    HERE,
    /// It could not be made, or it broke.
    BROKEN,
    /// Nothing was heard for too long.
    SILENT,
    /// The other side did not read what it was sent.
    TOO_SLOW,
    /// A frame was too long, or what came was no frame.
    BAD_FRAME,
    /// It did not begin with a hello of this version, in time.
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

    /// For programs: `badFrame`.
    String key() {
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
