package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicFaults;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

/// The builder methods of `Faults`.
final class FaultsMethods {

    private FaultsMethods() {}

    static SymbolicFaults call(SymbolicFaults faults, LibraryCall call) {
        if (call.name().equals("partitions") && !call.arguments().isEmpty()) {
            if (!faults.allowsPartitions().isFalse()) {
                throw new UnsupportedConstructException(
                        "a second call of partitions", "List all kinds in one call.");
            }
            return faults.withPartitions(isPositive(call.integer(0)));
        }
        return switch (call.signature()) {
            case "crashes/3" ->
                    withCrashes(
                            faults,
                            call,
                            new Value.Lambda(arguments ->
                                    SymbolicCollection.of(
                                            call.argument(2).call(arguments.getFirst()))));
            case "crashesOneOf/3" -> withCrashes(faults, call, call.argument(2));
            case "drops/1" -> faults.withDrops(isPositive(call.integer(0)));
            case "duplicates/1" -> faults.withDuplicates(isPositive(call.integer(0)));
            case "resets/1" -> faults.withResets(isPositive(call.integer(0)));
            default -> throw call.unsupported();
        };
    }

    private static SymbolicFaults withCrashes(
            SymbolicFaults faults, LibraryCall call, Value statesAfterCrash) {
        return faults.withCrashes(
                new SymbolicFaults.RoleCrashes(
                        call.argument(0).payloadAs(Class.class),
                        isPositive(call.integer(1)),
                        call.integer(1),
                        statesAfterCrash));
    }

    private static Term isPositive(Term budget) {
        return Terms.less(Terms.ZERO, budget);
    }
}
