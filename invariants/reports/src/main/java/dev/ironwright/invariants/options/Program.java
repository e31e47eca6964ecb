package dev.ironwright.invariants.options;

/// The command name to show in messages: `./ironwright` in a source checkout, or `ironwright`
/// in an installation.
public final class Program {

    private static final String CHECKOUT = "./ironwright";

    /// What users type.
    public static final String COMMAND = System.getProperty("ironwright.command", CHECKOUT);

    private Program() {}

    /// False where it is installed, without its sources.
    public static boolean isCheckout() {
        return COMMAND.equals(CHECKOUT);
    }

    /// A text that speaks of the command as in a checkout, as it is here.
    public static String named(String text) {
        return isCheckout() ? text : text.replace(CHECKOUT, COMMAND);
    }
}
