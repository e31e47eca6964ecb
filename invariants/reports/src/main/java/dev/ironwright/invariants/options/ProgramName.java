package dev.ironwright.invariants.options;

/// The command name to show in messages: `./ironwright` in a source checkout, or `ironwright`
/// in an installation.
public final class ProgramName {

    private static final String CHECKOUT_COMMAND = "./ironwright";

    /// The command name that users type.
    public static final String COMMAND = System.getProperty("ironwright.command", CHECKOUT_COMMAND);

    private ProgramName() {}

    /// Returns whether the program runs from a source checkout rather than an installation.
    public static boolean runsFromCheckout() {
        return COMMAND.equals(CHECKOUT_COMMAND);
    }

    /// Replaces `./ironwright` in a text with the actual command name.
    public static String substituteCommandName(String text) {
        return runsFromCheckout() ? text : text.replace(CHECKOUT_COMMAND, COMMAND);
    }
}
