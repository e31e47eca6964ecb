package dev.ironwright.prover.library;

import dev.ironwright.protocols.Link;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Value;

/// The links of a `Chain`. Their names are omitted, and an action's class is represented by its name.
public final class Links {
    private Links() {}

    static Value start(Value condition) {
        return Value.composite(Link.Start.class, Value.Marker.TEXT, condition);
    }

    static Value call(Value receiver, LibraryCall call) {
        var host = call.arguments().size() == 2 ? call.argument(1) : Value.Marker.UNDEFINED;
        var helper =
                switch (call.name()) {
                    case "by" -> action(call.argument(0).payloadAs(Class.class), host);
                    case "within" -> time(call.argument(0), host);
                    default -> delivery(call.argument(0));
                };
        return Value.composite(Link.class, Value.Marker.TEXT, receiver.field(1), helper);
    }

    /// Returns the helpful step of an action, whose host is undefined if it has none.
    public static Value action(Class<?> type, Value host) {
        return Value.composite(
                Link.Helper.Act.class,
                Value.constant(type.getName()),
                new Value.OptionalValue(Terms.truth(host != Value.Marker.UNDEFINED), host));
    }

    public static Value time(Value ticks, Value host) {
        return Value.composite(Link.Helper.Pass.class, ticks, host);
    }

    public static Value delivery(Value packet) {
        return Value.composite(Link.Helper.Deliver.class, packet);
    }
}
