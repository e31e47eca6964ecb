package dev.ironwright.invariants.options;

/// The command name to show in messages: `./ironwright` in a source checkout, or `ironwright`
/// in an installation.
public final class Program {

    private static final String CHECKOUT_COMMAND = "./ironwright";

    /// The command name that users type.
    public static final String COMMAND = System.getProperty("ironwright.command", CHECKOUT_COMMAND);

    private Program() {}

    /// Returns whether the program runs from a source checkout rather than an installation.
    public static boolean isCheckout() {
        return COMMAND.equals(CHECKOUT_COMMAND);
    }

    /// Replaces `./ironwright` in a text with the actual command name.
    public static String named(String text) {
        return isCheckout() ? text : text.replace(CHECKOUT_COMMAND, COMMAND);
    }
}
