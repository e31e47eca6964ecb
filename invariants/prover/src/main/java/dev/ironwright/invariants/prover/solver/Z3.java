package dev.ironwright.invariants.prover.solver;

import com.google.common.util.concurrent.Uninterruptibles;
import com.microsoft.z3.Context;
import com.microsoft.z3.Global;
import com.microsoft.z3.Z3Exception;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Runs Z3 on SMT-LIB text. The native library is loaded when this class is first used.
final class Z3 {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private Z3() {}

    /// Loads the native library.
    ///
    /// @throws LinkageError if there is none for this platform, or it cannot be loaded
    static void load() {
        Global.ToggleWarningMessages(false);
    }

    /// Checks whether the assertions of a script are satisfiable. The answer is reproducible,
    /// unless the call is interrupted.
    ///
    /// @param resourceLimit the limit on Z3's count of its own work
    /// @param shouldStop is polled on another thread, to interrupt the call
    static Answer check(String script, int resourceLimit, int seed, BooleanSupplier shouldStop) {
        try (var context = new Context()) {
            var solver = context.mkSimpleSolver();
            var parameters = context.mkParams();
            parameters.add("rlimit", resourceLimit);
            parameters.add("random_seed", seed);
            // By default, Z3 replaces the JVM's SIGINT handler during a check.
            parameters.add("ctrl_c", false);
            solver.setParameters(parameters);
            solver.fromString(script);
            var interrupter = Thread.ofVirtual().start(() -> interruptWhen(shouldStop, context));
            try {
                return switch (solver.check()) {
                    case UNSATISFIABLE -> Answer.UNSAT;
                    case SATISFIABLE -> Answer.SAT;
                    case UNKNOWN -> Answer.UNKNOWN;
                };
            } finally {
                // The context must stay open for as long as the other thread may use it.
                interrupter.interrupt();
                Uninterruptibles.joinUninterruptibly(interrupter);
            }
        } catch (Z3Exception e) {
            if (shouldStop.getAsBoolean()) {
                return Answer.UNKNOWN;
            }
            throw new IllegalStateException("Z3 rejected a query: " + e.getMessage(), e);
        }
    }

    private static void interruptWhen(BooleanSupplier shouldStop, Context context) {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL);
                if (shouldStop.getAsBoolean()) {
                    context.interrupt();
                }
            }
        } catch (InterruptedException _) {
            // The solver has returned.
        }
    }
}
