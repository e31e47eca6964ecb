package dev.ironwright.invariants.induction;

/// Where delivery consumes: how often one and the same packet can be in the network at a time.
///
/// @param message the kind of its message
public record Copies(String message, Most most) {

    /// How many copies, and how that is known.
    public sealed interface Most {

        /// At most one: no step sends it while it is there, from any state that satisfies the
        /// invariants. Together with them this is inductive.
        record One() implements Most {}

        /// At most one in every reachable state. This is assumed: the invariants do not say it.
        ///
        /// @param states how many were explored, which are all within the bounds
        record OneWhereExplored(long states) implements Most {}

        /// Any number of them.
        ///
        /// @param why what sends it again, or why it is not known
        record Any(String why) implements Most {}
    }

    /// What that means, in words.
    public String words() {
        return switch (most) {
            case Most.One _ ->
                    "at most one copy of a %s packet is in the network: every step keeps that"
                            .formatted(message);
            case Most.OneWhereExplored(long states) ->
                    ("at most one copy of a %s packet is in the network: assumed, since it is so in"
                                    + " all %,d reachable states")
                            .formatted(message, states);
            case Most.Any(var why) ->
                    "several copies of a %s packet may be in the network: %s"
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
