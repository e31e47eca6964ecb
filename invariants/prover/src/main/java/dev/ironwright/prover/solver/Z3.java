package dev.ironwright.prover.solver;

import com.google.common.util.concurrent.Uninterruptibles;
import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.BoolSort;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.Global;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.Model;
import com.microsoft.z3.Native;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import com.sun.management.OperatingSystemMXBean;

import dev.ironwright.protocols.internal.OperatingSystem;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.SmtLib;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Runs Z3 on SMT-LIB text. The native library is loaded when this class is first used.
final class Z3 {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int STRUCTURAL_CASE_SPLIT = 3;

    /// The system property that limits the memory of all running queries together, in MiB.
    static final String MEMORY_PROPERTY = "ironwright.proof.megabytes";

    private static final long DEFAULT_MEMORY_MEGABYTES =
            (ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
                            / 2)
                    >> 20;

    /// The settings of one query.
    ///
    /// @param resourceLimit the limit on Z3's count of its own work
    /// @param buildsModels whether quantifiers are also instantiated from candidate models
    /// @param splitsInOrder whether case splits follow the structure of the formulas
    /// @param maxDepth the depth up to which triggers are matched, or 0 for Z3's default
    record Options(
            int resourceLimit,
            int seed,
            boolean buildsModels,
            boolean splitsInOrder,
            int maxDepth) {
        Options(int resourceLimit, int seed, boolean buildsModels) {
            this(resourceLimit, seed, buildsModels, false, 0);
        }

        Options(int resourceLimit) {
            this(resourceLimit, 0, true);
        }
    }

    /// Decides when to interrupt one query.
    private static final class Interruption {
        private final long maxMegabytes = Long.getLong(MEMORY_PROPERTY, DEFAULT_MEMORY_MEGABYTES);
        private final BooleanSupplier shouldStop;
        private volatile boolean hasOccurred;

        Interruption(BooleanSupplier shouldStop) {
            this.shouldStop = shouldStop;
        }

        boolean isDue() {
            // Z3's own limit makes allocations fail, from which it does not always recover.
            if (Native.getEstimatedAllocSize() >> 20 >= maxMegabytes || shouldStop.getAsBoolean()) {
                hasOccurred = true;
            }
            return hasOccurred;
        }
    }

    static {
        if (OperatingSystem.isWindows()) {
            StaleLibraries.delete();
        }
    }

    private Z3() {}

    /// Loads the native library.
    ///
    /// @throws LinkageError if there is none for this platform, or it cannot be loaded
    static void load() {
        Global.ToggleWarningMessages(false);
    }

    /// Checks whether the assertions of a script are satisfiable. Every answer other than
    /// [Answer#UNKNOWN] is reproducible.
    ///
    /// @param shouldStop is polled on another thread, to interrupt the call
    static Answer check(String script, Options options, BooleanSupplier shouldStop) {
        var interruption = new Interruption(shouldStop);
        BiFunction<Context, Solver, Optional<Answer>> task =
                (_, solver) ->
                        Optional.of(
                                switch (solver.check()) {
                                    case UNSATISFIABLE -> Answer.UNSAT;
                                    case SATISFIABLE -> Answer.SAT;
                                    // Z3 still counts work while it abandons an interrupted query.
                                    case UNKNOWN ->
                                            workOf(solver) >= options.resourceLimit
                                                            && !interruption.hasOccurred
                                                    ? Answer.RESOURCE_LIMIT
                                                    : Answer.UNKNOWN;
                                });
        return runUntil(interruption, script, options, task).orElse(Answer.UNKNOWN);
    }

    private static double workOf(Solver solver) {
        var entry = solver.getStatistics().get("rlimit count");
        return entry == null ? 0 : Double.parseDouble(entry.getValueString());
    }

    /// Finds a model of a script without quantifiers.
    ///
    /// @param preferences boolean constants, each of which is made true if the earlier ones and the
    ///     remaining work allow it
    /// @param reader reads the model, which is valid only during that call
    static <T> Optional<T> solve(
            String script,
            List<String> preferences,
            int resourceLimit,
            BooleanSupplier shouldStop,
            Function<Interpretation.Functions, Optional<T>> reader) {
        return run(
                script,
                new Options(resourceLimit),
                shouldStop,
                (context, solver) -> {
                    if (solver.check() != Status.SATISFIABLE) {
                        return Optional.empty();
                    }
                    var model = solver.getModel();
                    for (var name : preferences) {
                        BoolExpr[] preference = {context.mkBoolConst(SmtLib.functionSymbol(name))};
                        if (model.eval(preference[0], true).isTrue()) {
                            solver.add(preference);
                        } else if (workOf(solver) < 2.0 * resourceLimit
                                && solver.check(preference) == Status.SATISFIABLE) {
                            model = solver.getModel();
                            solver.add(preference);
                        }
                    }
                    return reader.apply(functionsOf(model, context));
                });
    }

    private static Interpretation.Functions functionsOf(Model model, Context context) {
        var declarations = new HashMap<String, FuncDecl<?>>();
        for (var declaration : model.getConstDecls()) {
            declarations.put(declaration.getName().toString(), declaration);
        }
        for (var declaration : model.getFuncDecls()) {
            declarations.put(declaration.getName().toString(), declaration);
        }
        return (name, arguments) -> {
            var declaration = declarations.get(SmtLib.functionSymbol(name));
            if (declaration == null) {
                return 0;
            }
            var operands = new Expr<?>[arguments.size()];
            Arrays.setAll(
                    operands,
                    i ->
                            declaration.getDomain()[i] instanceof BoolSort
                                    ? context.mkBool(arguments.get(i) != 0)
                                    : context.mkInt(arguments.get(i)));
            var value = model.eval(declaration.apply(operands), true);
            if (value instanceof IntNum number) {
                return number.getBigInteger().longValueExact();
            }
            return value.isTrue() ? 1 : 0;
        };
    }

    static <T> Optional<T> run(
            String script,
            Options options,
            BooleanSupplier shouldStop,
            BiFunction<Context, Solver, Optional<T>> task) {
        return runUntil(new Interruption(shouldStop), script, options, task);
    }

    private static <T> Optional<T> runUntil(
            Interruption interruption,
            String script,
            Options options,
            BiFunction<Context, Solver, Optional<T>> task) {
        try (var context = new Context()) {
            var solver = context.mkSimpleSolver();
            var parameters = context.mkParams();
            parameters.add("rlimit", options.resourceLimit);
            parameters.add("random_seed", options.seed);
            parameters.add("mbqi", options.buildsModels);
            if (options.splitsInOrder) {
                parameters.add("auto_config", false);
                parameters.add("case_split", STRUCTURAL_CASE_SPLIT);
            }
            if (options.maxDepth > 0) {
                parameters.add("qi.eager_threshold", (double) options.maxDepth);
                parameters.add("qi.lazy_threshold", (double) options.maxDepth);
            }
            // By default, Z3 replaces the JVM's SIGINT handler during a check.
            parameters.add("ctrl_c", false);
            solver.setParameters(parameters);
            solver.fromString(script);
            var interrupter = Thread.ofVirtual().start(() -> interruptWhen(interruption, context));
            try {
                return task.apply(context, solver);
            } finally {
                // The context must stay open for as long as the other thread may use it.
                interrupter.interrupt();
                Uninterruptibles.joinUninterruptibly(interrupter);
            }
        } catch (Z3Exception e) {
            if (interruption.hasOccurred || interruption.shouldStop.getAsBoolean()) {
                return Optional.empty();
            }
            throw new IllegalStateException("Z3 rejected a query: " + e.getMessage(), e);
        }
    }

    private static void interruptWhen(Interruption interruption, Context context) {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL);
                if (interruption.isDue()) {
                    context.interrupt();
                }
            }
        } catch (InterruptedException _) {
            // The solver has returned.
        }
    }
}
