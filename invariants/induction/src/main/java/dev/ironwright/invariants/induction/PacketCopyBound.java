package dev.ironwright.invariants.induction;

/// A bound on the number of identical packets in flight on a non-duplicating network, as used
/// by an induction check.
///
/// @param message the name of the message type
public record PacketCopyBound(String message, Most most) {

    /// The maximum number of identical packets in flight, and the evidence for it.
    public sealed interface Most {

        /// At most one copy of each packet is in flight, and this is inductive relative to the
        /// invariants.
        record One() implements Most {}

        /// At most one copy of each packet is in flight in every reachable state. The induction
        /// check assumes this, although the invariants do not imply it.
        ///
        /// @param states the number of reachable states
        record OneWhereExplored(long states) implements Most {}

        /// Any number of copies of a packet may be in flight.
        ///
        /// @param why the source of a second copy, or the reason why no bound was established
        record Any(String why) implements Most {}
    }

    /// Describes the bound in a sentence.
    public String words() {
        return switch (most) {
            case Most.One _ ->
                    ("at most one copy of each %s packet is in the network: every step"
                                    + " preserves this")
                            .formatted(message);
            case Most.OneWhereExplored(long states) ->
                    ("at most one copy of each %s packet is in the network: assumed,"
                                    + " because it holds in all %,d reachable states")
                            .formatted(message, states);
            case Most.Any(var why) ->
                    "several copies of one %s packet may be in the network: %s"
                            .formatted(message, why);
        };
    }

    /// The name in reports: `one`, `one-explored` or `any`.
    public String label() {
        return switch (most) {
            case Most.One _ -> "one";
            case Most.OneWhereExplored _ -> "one-explored";
            case Most.Any _ -> "any";
        };
    }
}
