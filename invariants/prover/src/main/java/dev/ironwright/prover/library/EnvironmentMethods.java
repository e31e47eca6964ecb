package dev.ironwright.prover.library;

import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

/// The methods of `Environment`.
final class EnvironmentMethods {
    private EnvironmentMethods() {}

    static Value call(SymbolicClocks.View environment, LibraryCall call) {
        return switch (call.signature()) {
            case "clock/1" -> environment.clockOf(call.argument(0));
            case "clocks/0" -> environment.clocksByHost();
            case "isTimely/1" -> Value.of(environment.isTimely(call.argument(0)));
            default ->
                    throw new UnsupportedConstructException(
                            "the method Environment." + call.name(), SymbolicClocks.View.REMEDY);
        };
    }
}
