package dev.ironwright.launcher;

import dev.ironwright.runtime.service.StateVersion;
import dev.ironwright.runtime.service.TypedMachine;

import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

import java.util.Comparator;
import java.util.concurrent.atomic.AtomicLong;

/// The machines of `ServiceUpgradeTest`. This class refers to no test code, because each start of a
/// server would analyze all of that.
final class PriceMachines {
    private PriceMachines() {}

    public record Dollars(long price) implements TypedMachine<Dollars, Long, Long> {
        @Override
        public Applied<Dollars, Long> apply(Long rise) {
            return new Applied<>(new Dollars(Math.addExact(price, rise)), price + rise);
        }
    }

    @StateVersion(2)
    public record Cents(long price) implements TypedMachine<Cents, Long, Long> {
        @Override
        public Applied<Cents, Long> apply(Long rise) {
            return new Applied<>(new Cents(price + rise), price + rise);
        }

        @Override
        public String migrate(String saved, int storedVersion) {
            return saved.replace("}", "00}");
        }
    }

    public record Tagged(long price, TreePSet<String> tags)
            implements TypedMachine<Tagged, Long, Long> {
        @Override
        public Applied<Tagged, Long> apply(Long rise) {
            return new Applied<>(new Tagged(price + rise, tags), price + rise);
        }
    }

    public record Dated(long price, long since) implements TypedMachine<Dated, Long, Long> {
        @Override
        public Applied<Dated, Long> apply(Long rise) {
            return new Applied<>(new Dated(price + rise, since), price + rise);
        }

        @Override
        public String migrate(String saved) {
            return saved.contains("since")
                    ? saved
                    : saved.replace("}", ",\"since\":" + System.nanoTime() + "}");
        }
    }

    /// A dependence on the process that the start of a server does not recognize.
    private static final class Tickets {
        static final AtomicLong LAST = new AtomicLong();
    }

    /// Stores a value of its own for the command 1, and cannot be saved after the command 2.
    public record Faulty(TreePMap<Long, Long> values) implements TypedMachine<Faulty, Long, Long> {
        @Override
        public Applied<Faulty, Long> apply(Long command) {
            var map = command == 2 ? TreePMap.<Long, Long>empty(Comparator.reverseOrder()) : values;
            return new Applied<>(
                    new Faulty(
                            map.plus(command, command == 1 ? Tickets.LAST.incrementAndGet() : 0)),
                    0L);
        }
    }
}
