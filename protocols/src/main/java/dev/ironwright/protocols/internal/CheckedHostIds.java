package dev.ironwright.protocols.internal;

import com.google.common.collect.MapMaker;

import java.util.Collections;
import java.util.Set;

/// Distinguishes ids from `HostId.of`, which must name a host, from ids created with the
/// constructor, which may be placeholders.
///
/// Both kinds are equal as values, so the distinction is the identity of the role's name.
public final class CheckedHostIds {

    /// Weak keys are compared by identity.
    private static final Set<String> ISSUED_ROLE_NAMES =
            Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

    private static final ClassValue<String> ROLE_NAMES =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> stateClass) {
                    var letters = stateClass.getSimpleName().toCharArray();
                    letters[0] = Character.toLowerCase(letters[0]);
                    var roleName = new String(letters);
                    ISSUED_ROLE_NAMES.add(roleName);
                    return roleName;
                }
            };

    private CheckedHostIds() {}

    /// Returns the name of the role with this state class, for use in a checked id.
    public static String roleName(Class<?> stateClass) {
        return ROLE_NAMES.get(stateClass);
    }

    /// Returns true if this very string was returned by [#roleName].
    public static boolean isChecked(String roleName) {
        return ISSUED_ROLE_NAMES.contains(roleName);
    }
}
