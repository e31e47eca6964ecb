package dev.ironwright.prover.value;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The calls that build a `Setup`. A liveness proof evaluates the setup a second time to this value
/// instead of a [Layout], so that fairness cannot keep a model from having a safety proof.
public final class Settings {
    private static final ScopedValue<Boolean> IS_RECORDING = ScopedValue.newInstance();

    /// One call.
    ///
    /// @param keys the elements of the loops of unknown length around it
    public record Call(String name, List<Value> arguments, List<Value> keys) {}

    private Settings() {}

    /// Evaluates a setup, and returns its calls.
    public static SymbolicCollection recordedIn(Supplier<Value> setup) {
        return ScopedValue.where(IS_RECORDING, true).call(() -> callsOf(setup.get()));
    }

    /// Evaluates `new Setup()`.
    public static Value newSetup() {
        return IS_RECORDING.isBound() ? none() : new Value.Internal(Layout.EMPTY);
    }

    public static Value none() {
        return Value.composite(Setup.class, SymbolicCollection.EMPTY);
    }

    public static boolean isRecorded(Value setup) {
        return setup instanceof Value.Composite it && it.type() == Setup.class;
    }

    public static Value withCall(Value setup, String name, List<Value> arguments) {
        return Value.composite(
                Setup.class,
                callsOf(setup).plus(new Value.Internal(new Call(name, arguments, List.of()))));
    }

    /// Adds the calls that each iteration of a loop makes.
    public static Value withLoop(
            Value setup, SymbolicCollection elements, UnaryOperator<Value> iteration) {
        var calls =
                elements.flatMap(element ->
                        callsOf(iteration.apply(element))
                                .map(value -> {
                                    var call = value.payloadAs(Call.class);
                                    return new Value.Internal(
                                            new Call(
                                                    call.name,
                                                    call.arguments,
                                                    Values.prepend(element, call.keys)));
                                }));
        return Value.composite(Setup.class, callsOf(setup).concat(calls));
    }

    private static SymbolicCollection callsOf(Value setup) {
        return setup.field(0).elements();
    }
}
