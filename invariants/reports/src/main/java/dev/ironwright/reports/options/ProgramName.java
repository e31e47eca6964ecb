package dev.ironwright.reports.options;

import dev.ironwright.protocols.internal.Shell;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The command name to show in messages: `./ironwright` in a source checkout (`.\ironwright` on
/// Windows), or `ironwright` in an installation.
public final class ProgramName {

    private static final String POSIX_CHECKOUT_COMMAND = "./ironwright";
    private static final String CHECKOUT_COMMAND = Shell.current().localScript("ironwright");

    /// Excludes paths such as `../ironwright` and `./ironwright-models`.
    private static final Pattern COMMAND_IN_TEXT =
            Pattern.compile("(?<![./])\\./ironwright(?![\\w/-])");

    /// The command name that users type.
    public static final String COMMAND = configuredCommand();

    private ProgramName() {}

    private static String configuredCommand() {
        var command = System.getProperty("ironwright.command", POSIX_CHECKOUT_COMMAND);
        return command.equals(POSIX_CHECKOUT_COMMAND) ? CHECKOUT_COMMAND : command;
    }

    /// Returns whether the program runs from a source checkout rather than an installation.
    public static boolean runsFromCheckout() {
        return COMMAND.equals(CHECKOUT_COMMAND);
    }

    /// Replaces `./ironwright` in a text with the actual command name. A JSON object stays valid.
    public static String substituteCommandName(String text) {
        return substitute(text, COMMAND);
    }

    static String substitute(String text, String command) {
        if (command.equals(POSIX_CHECKOUT_COMMAND)) {
            return text;
        }
        boolean isJson = text.startsWith("{");
        var replacement = isJson ? command.replace("\\", "\\\\") : command;
        return COMMAND_IN_TEXT.matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
    }
}
