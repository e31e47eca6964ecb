package dev.ironwright.prover.liveness;

/// A limit on what the proof of a liveness claim shows.
///
/// @param explanation sentences that continue the label, and so start in lower case
public record Remark(Kind kind, String explanation) {

    /// The cause of a remark.
    public enum Kind {
        BOUND_AS_RANK("Bound as rank"),
        CONDITIONAL("Conditional"),
        FOR_SOME_VALUE("For some value"),
        VACUOUS("Vacuous"),
        NO_WITNESS("No witness");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    public static Remark vacuous(String reason) {
        return new Remark(Kind.VACUOUS, reason + ".");
    }

    public static Remark noWitness(String reason) {
        return new Remark(Kind.NO_WITNESS, "it may be vacuous, because " + reason + ".");
    }

    static Remark boundAsRank(String bound) {
        return new Remark(
                Kind.BOUND_AS_RANK,
                "progress relies on the bound `%s`, and is not proved without it."
                        .formatted(bound));
    }

    public String text() {
        return kind.label + ": " + explanation;
    }
}
