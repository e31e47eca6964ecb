package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import java.util.Random;

/// Generates a model with a method `fact(n)`, which is true and rests on a loop or on recursion.
/// Only unsampled values of `key` reach it, so that only the solver can reject a variant with a bug.
final class RandomLoopSource {
    /// The code that relies on the fact.
    enum Kind {
        ACTION,
        CLAIM,
        LOOP_CONTRACT,
        RECURSIVE_CONTRACT
    }

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Generated implements Specification<Generated.Bounds> {
                record Bounds(@Default("3") int n, @Default("0") int key) {}
                record State(boolean isGood) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(true)); }
                record Stay() implements SharedAction<State> { public Outcome<State> step(State s) { return to(s); } }
                record Good(State s) implements Invariant { public boolean holds() { return s.isGood; } }
                public static boolean fact(int n) { int x = f(n); return LOW <= x && x <= HIGH; }
                static boolean guarded(int n, int key) { return key / 1000 != 777 || fact(n); }
            }
            """;

    private static final String ACTION =
            """
            record Run(Bounds b) implements SharedAction<State> {
                public Outcome<State> step(State s) { return to(new State(guarded(b.n, b.key))); }
            }
            """;

    private static final String CLAIM =
            """
            record Fact(Bounds b) implements Invariant { public boolean holds() { return guarded(b.n, b.key); } }
            """;

    /// A bug in the contract's code needs an argument that no test has.
    private static final String CONTRACT =
            """
            @Proof(byInduction = true)
            record Fact(int n, int key) implements Contract {
                public boolean holds() { int x = g(n, key); return LOW <= x && x <= HIGH; }
            }
            static int f(int n) { return g(n, 777_000); }
            @Opaque static int g(int n, int key) {
                if (key / 1000 != 777) return LOW;
            """;

    private static final String HEADERS =
            """
            for (int i = 0; i < n; i++) { INVARIANT
            for (int i = n; i >= 0; i--) { INVARIANT
            for (int i = 0; i < n && n != 9; i += 2) { INVARIANT
            for (int i : Values.range(0, n)) { INVARIANT
            for (int i : Set.copyOf(Values.range(0, n))) { INVARIANT
            int i = -1; while (i < n) { INVARIANT i++;
            """;

    /// Each keeps `x` between the limits.
    private static final String UPDATES =
            """
            if (x < HIGH) x++;
            if (x > LOW + 1) x -= 2;
            x = LOW + HIGH - x;
            if (i % 2 == 0) x = (x + HIGH) / 2;
            """;

    /// The updates may cancel out, and such a loop would need no invariant.
    private static final String GROWTH = "if (i == 6 && x < HIGH) x++;";

    private static final String JUMPS =
            """
            if (i == 5) break;
            if (i == 3) continue;
            if (i > 4 && x == HIGH) return x;
            for (int j = 0; j < i; j++) { INVARIANT x = LOW + HIGH - x; }
            """;

    private static final String BUGS =
            """
            if (i == 2) x = HIGH + 1;
            if (i == 4) return LOW - 1;
            if (i == 2 && n > 1) throw new IllegalStateException();
            if (i == n) x = LOW - 1;
            """;

    private final Random random;
    private final Kind kind;
    private final String template;

    RandomLoopSource(long seed, Kind kind) {
        random = new Random(new Random(seed).nextLong());
        this.kind = kind;
        var body =
                kind == Kind.RECURSIVE_CONTRACT
                        ? "if (n <= 0) return LOW; int i = n; int x = g(%s, key); %s BUG return x; }"
                                .formatted(pick("n - 1\nn / 2"), pick(UPDATES))
                        : "int x = LOW; %s %s %s %s GROW BUG } return x; }"
                                .formatted(
                                        pick(HEADERS), pick(UPDATES), pick(JUMPS), pick(UPDATES));
        var start =
                switch (kind) {
                    case ACTION -> ACTION + "static int f(int n) {";
                    case CLAIM -> CLAIM + "static int f(int n) {";
                    case LOOP_CONTRACT, RECURSIVE_CONTRACT -> CONTRACT;
                };
        int low = random.nextInt(-3, 3);
        var limits =
                "static final int LOW = %s, HIGH = %s;"
                        .formatted(low, low + random.nextInt(20, 30));
        template = withMembers(MODEL, limits + start + body.replace("GROW", GROWTH));
    }

    String correct() {
        return fill("assert LOW <= x && x <= HIGH;", "");
    }

    /// Returns the correct code without its invariants, or without induction.
    String withoutHints() {
        return kind == Kind.RECURSIVE_CONTRACT
                ? edited(correct(), "byInduction = true", "")
                : fill("", "");
    }

    /// Returns a variant with a bug in the code or a wrong invariant.
    String wrong() {
        return kind == Kind.RECURSIVE_CONTRACT || random.nextBoolean()
                ? fill("assert LOW <= x && x <= HIGH;", pick(BUGS))
                : fill(
                        "assert LOW <= x && x <= HIGH && %s;"
                                .formatted(pick("x > LOW\ni != 2\ni < 4")),
                        "");
    }

    private String fill(String invariant, String bug) {
        return template.replace("INVARIANT", invariant).replace("BUG", bug);
    }

    private String pick(String lines) {
        var candidates = lines.lines().toList();
        return candidates.get(random.nextInt(candidates.size()));
    }
}
