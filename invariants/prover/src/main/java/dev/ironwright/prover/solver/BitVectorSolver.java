package dev.ironwright.prover.solver;

import com.microsoft.z3.BitVecNum;
import com.microsoft.z3.Model;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Solves scripts whose constants are vectors of 64 bits, for the proof of edited exports.
public final class BitVectorSolver {

    /// A limit on work instead of time makes the answers reproducible.
    private static final int RESOURCE_LIMIT = 20_000_000;

    /// The solver's verdict.
    ///
    /// @param values the values of the constants in a solution; empty if none was found
    public record Result(boolean isUnsatisfiable, Map<String, Long> values) {}

    private BitVectorSolver() {}

    /// Returns nothing if the solver gives up.
    public static Optional<Result> solve(String script, BooleanSupplier shouldStop) {
        Z3.load();
        return Z3.run(
                script,
                new Z3.Options(RESOURCE_LIMIT, 0, true),
                shouldStop,
                (_, solver) ->
                        switch (solver.check()) {
                            case UNSATISFIABLE -> Optional.of(new Result(true, Map.of()));
                            case SATISFIABLE ->
                                    Optional.of(new Result(false, valuesOf(solver.getModel())));
                            case UNKNOWN -> Optional.empty();
                        });
    }

    private static Map<String, Long> valuesOf(Model model) {
        var values = new HashMap<String, Long>();
        for (var constant : model.getConstDecls()) {
            if (model.getConstInterp(constant) instanceof BitVecNum value) {
                values.put(constant.getName().toString(), value.getBigInteger().longValue());
            }
        }
        return values;
    }
}
