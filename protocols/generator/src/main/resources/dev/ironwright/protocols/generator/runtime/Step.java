/// The result of calling a host's action method: taken or skipped.
public sealed interface Step {

    /// The action ran and consumed its packet, if any.
    record Taken() implements Step {}

    /// The action was disabled and changed nothing. Its packet may be delivered again later.
    record Skipped(String reason) implements Step {}

    static Step taken() {
        return new Taken();
    }

    static Step skipped(String reason) {
        return new Skipped(reason);
    }

    default boolean wasTaken() {
        return this instanceof Taken;
    }
}
