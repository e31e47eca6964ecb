package dev.ironwright.invariants.internal.advice;

import java.util.function.Function;

/// A front end's words for each [Advice].
public final class Wording {

    private static final Wording TERMINAL = new Wording(Advice::terminalTemplate);
    private static final ScopedValue<Wording> CURRENT = ScopedValue.newInstance();

    private final Function<Advice, String> templates;

    /// @param templates returns format strings with the same arguments as the terminal's
    public Wording(Function<Advice, String> templates) {
        this.templates = templates;
    }

    /// Returns the wording of this thread, which a task must pass on to the threads that it starts.
    public static Wording current() {
        return CURRENT.orElse(TERMINAL);
    }

    /// Returns bindings under which messages have this wording.
    public ScopedValue.Carrier bindings() {
        return ScopedValue.where(CURRENT, this);
    }

    String templateOf(Advice advice) {
        return templates.apply(advice);
    }
}
