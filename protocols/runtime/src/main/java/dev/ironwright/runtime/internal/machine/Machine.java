package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/// A state machine: an object whose interface declares `String save()` and a static
/// `restored(String)`, which generated codecs call. The generator never sees its class.
public record Machine(Object value, Method saveMethod, Method restoreMethod) {

    /// The system property that accepts a machine whose restored copy differs, but is equivalent.
    private static final String TRUST_PROPERTY = "ironwright.trustRestore";

    /// Returns whether a restored machine may differ from the saved one.
    public static boolean isRestoreTrusted() {
        return Boolean.getBoolean(TRUST_PROPERTY);
    }

    public String name() {
        return unwrapped().getClass().getName();
    }

    /// Returns the object of the application's class.
    public Object unwrapped() {
        return value instanceof MachineAdapter adapter
                ? MachineVersions.machineIn(adapter.state())
                : value;
    }

    /// Returns the text that the machine saves now.
    ///
    /// @throws IOException if `save()` throws or returns null
    public String save() throws IOException {
        return (String) invoke("save", saveMethod, value);
    }

    /// Returns true if no later request can change this object. False means unknown.
    public boolean isProvablyImmutable() {
        return Immutability.isProvable(unwrapped());
    }

    /// Saves and restores this machine, and compares the result with it.
    ///
    /// @throws IOException if the result differs, or one of the methods fails
    public void verifyRoundTrip() throws IOException {
        var text = save();
        var restoredValue = invoke("restore", restoreMethod, null, text);
        var copy = new Machine(restoredValue, saveMethod, restoreMethod);
        if (isRestoreTrusted()) {
            return;
        }
        var copyText = copy.save();
        boolean savesSameText = text.equals(copyText);
        var difference = findDifference(copy, savesSameText);
        if (difference.isPresent()) {
            throw defect(
                    difference.get()
                            + " differs after save() and restore(). Save all of the state, and"
                            + " declare caches transient");
        }
        if (!savesSameText && !Arrays.equals(sortedChars(text), sortedChars(copyText))) {
            throw defect("the result of restore() saves another text");
        }
    }

    /// A copy of a hash table may list its entries in another order.
    private static char[] sortedChars(String text) {
        var chars = text.toCharArray();
        Arrays.sort(chars);
        return chars;
    }

    /// Names a field in which a restored copy differs from this machine.
    ///
    /// @param savesSameText whether both are known to save exactly the same text
    public Optional<String> findDifference(Machine copy, boolean savesSameText) {
        return new FieldComparison(savesSameText).findDifference(value, copy.value);
    }

    private Object invoke(String label, Method method, @Nullable Object target, Object... arguments)
            throws IOException {
        try {
            var result = method.invoke(target, arguments);
            if (result == null) {
                throw defect(label + "() returned null");
            }
            return result;
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof VirtualMachineError error) {
                throw error; // The caller may retry on a larger stack.
            }
            throw defect(label + "() threw " + Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private IOException defect(String detail) {
        return new IOException(
                "the state machine %s cannot be restored: %s. See \"Correcting a state machine\" in the manual."
                        .formatted(name(), detail));
    }
}
