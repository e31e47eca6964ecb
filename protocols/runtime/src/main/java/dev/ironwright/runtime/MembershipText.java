package dev.ironwright.runtime;

import java.util.regex.Pattern;

/// Recognizes the text requests that change a cluster's members.
final class MembershipText {

    /// Covers what `trim`, `strip`, `split` and `parseInt` accept, and ignores any further text.
    private static final Pattern REQUEST =
            Pattern.compile("(?iU)[\\s\\p{Cc}]*+(add|remove)[\\s\\p{Cc}]*+[+-]?\\d");

    private MembershipText() {}

    static boolean matches(String request) {
        return REQUEST.matcher(request).lookingAt();
    }
}
