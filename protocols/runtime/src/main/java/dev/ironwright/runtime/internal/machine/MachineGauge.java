package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;

/// Measures one state of an IronRSL state machine, and predicts how a request would change its size.
///
/// A typed machine has its [StateSize]. Any other has the length of its saved text in UTF-8.
public final class MachineGauge {

    private final Machine machine;
    private final boolean isIncremental;
    private final long bytes;

    /// Unknown until it is needed, because the proof visits the whole state.
    private @Nullable Boolean isImmutable;

    private MachineGauge(Machine machine, boolean isIncremental, long bytes) {
        this.machine = machine;
        this.isIncremental = isIncremental;
        this.bytes = bytes;
    }

    /// Measures the whole state.
    ///
    /// @throws IOException if the machine cannot be saved
    public static MachineGauge of(Machine machine) throws IOException {
        return machine.value() instanceof MachineAdapter it && it.isTyped()
                ? new MachineGauge(machine, true, StateSize.of(machine.unwrapped()))
                : new MachineGauge(machine, false, savedBytes(machine));
    }

    /// Returns whether [#next] takes time in proportion to the change, and not to the state.
    public boolean isIncremental() {
        return isIncremental;
    }

    private static long savedBytes(Machine machine) throws IOException {
        return machine.save().chars().mapToLong(it -> it < 0x80 ? 1 : it < 0x800 ? 2 : 3).sum();
    }

    public long bytes() {
        return bytes;
    }

    /// Returns whether a machine is the measured object.
    @SuppressWarnings("ReferenceEquality") // Comparing the values would visit the whole state.
    public boolean measures(Machine other) {
        return machine.unwrapped() == other.unwrapped();
    }

    /// Measures a later state of the same machine.
    public MachineGauge next(Machine later) throws IOException {
        if (later.unwrapped().getClass() != machine.unwrapped().getClass()) {
            return of(later); // An upgrade entry has replaced the machine.
        }
        if (isIncremental) {
            return new MachineGauge(
                    later, true, StateSize.after(machine.unwrapped(), bytes, later.unwrapped()));
        }
        return measures(later) && Boolean.TRUE.equals(isImmutable) ? this : of(later);
    }

    /// Executes a request without keeping the result, and returns by how much the state would grow.
    ///
    /// @throws IOException if the machine cannot be saved
    /// @throws OutOfMemoryError if the request exhausts the heap
    public long growthBy(String request) throws IOException {
        if (isImmutable == null) {
            isImmutable = isIncremental || machine.isProvablyImmutable();
        }
        try {
            var subject =
                    isImmutable
                            ? machine.value()
                            : machine.restoreMethod().invoke(null, machine.save());
            var apply = machine.saveMethod().getDeclaringClass().getMethod("apply", String.class);
            var applied = apply.invoke(subject, request);
            var result =
                    applied == null ? null : applied.getClass().getMethod("next").invoke(applied);
            if (result == null) {
                return 0;
            }
            var later = new Machine(result, machine.saveMethod(), machine.restoreMethod());
            return next(later).bytes - bytes;
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof OutOfMemoryError error) {
                throw error;
            }
            return 0; // The replicas report the exception when they execute the request.
        } catch (ReflectiveOperationException e) {
            throw new IOException(machine.name() + " is not a state machine of IronRSL", e);
        }
    }
}
