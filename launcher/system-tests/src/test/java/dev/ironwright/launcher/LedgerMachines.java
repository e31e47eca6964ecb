package dev.ironwright.launcher;

import dev.ironwright.runtime.service.StateVersion;
import dev.ironwright.runtime.service.TypedMachine;

import org.pcollections.PVector;

/// Versions of a service that appends each command to a list, and returns its position. The second
/// stores ten times the command, so an entry that the wrong version has executed shows in the state.
///
/// This class refers to no test code, because each start of a server would analyze all of that.
final class LedgerMachines {
    private LedgerMachines() {}

    public record First(PVector<Long> units) implements TypedMachine<First, Long, Long> {
        @Override
        public Applied<First, Long> apply(Long command) {
            return new Applied<>(new First(units.plus(command)), (long) units.size());
        }
    }

    @StateVersion(value = 2, commands = 1)
    public record Second(PVector<Long> tenths) implements TypedMachine<Second, Long, Long> {
        @Override
        public Applied<Second, Long> apply(Long command) {
            return new Applied<>(new Second(tenths.plus(10 * command)), (long) tenths.size());
        }

        @Override
        public String migrate(String saved, int storedVersion) {
            return saved.replace("units", "tenths").replaceAll("([0-9]+)", "$10");
        }
    }

    /// Its commands are in tenths too.
    @StateVersion(3)
    public record Third(PVector<Long> tenths) implements TypedMachine<Third, Long, Long> {
        @Override
        public Applied<Third, Long> apply(Long command) {
            return new Applied<>(new Third(tenths.plus(command)), (long) tenths.size());
        }
    }

    /// Renames the component without a migration.
    public record Unmigrated(PVector<Long> entries)
            implements TypedMachine<Unmigrated, Long, Long> {
        @Override
        public Applied<Unmigrated, Long> apply(Long command) {
            return new Applied<>(new Unmigrated(entries.plus(command)), (long) entries.size());
        }
    }
}
