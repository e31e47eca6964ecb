package dev.ironwright.samples.openaddressing;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// A concurrent, resizable open-addressing hash set with lock-free lookups.
///
/// This models one segment of Ironwright's own fingerprint set. Keys are kept sorted, each at
/// or after its home slot. A thread that misses a key repeats the lookup under the lock, shifts
/// the later keys up, last first, and inserts it. If there is no room, the table grows in
/// place: all keys move to the end of the larger table, and then to their new slots. Each
/// action is one access to shared memory.
public final class OpenAddressing implements Protocol<OpenAddressing.Bounds> {

    /// The bounds of the search.
    ///
    /// @param keys each thread inserts the keys from `keys - 1` down to 1, and then `keys`
    /// @param slots the table size before it doubles
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int threads,
            @Default("3") @Range(min = 1, max = 7) int keys,
            @Default("2") @Range(min = 2, max = 4) int slots) {}

    /// A thread's program counter.
    public enum Place {
        READING_COUNT,
        LOOKING,
        LOCKING,
        READING_COUNT_AGAIN,
        LOOKING_AGAIN,
        MAKING_WAY,
        GATHERING,
        SPREADING,
        PUTTING,
        UNLOCKING,
        DONE;

        boolean holdsLock() {
            return compareTo(LOCKING) > 0 && this != DONE;
        }

        boolean isResizing() {
            return this == GATHERING || this == SPREADING;
        }
    }

    /// The local state of an inserting thread.
    ///
    /// @param key the key being inserted
    /// @param count the table size that it last read
    /// @param slot the slot being probed or written
    /// @param free the destination of the next key that it moves
    /// @param carried the key that it has removed during a resize, or 0
    /// @param fresh the keys that it inserted first
    public record Adder(
            Place place, int key, int count, int slot, int free, int carried, List<Integer> fresh)
            implements Copyable<Adder> {

        Adder goTo(Place next) {
            return with(Adder::place, next);
        }

        Adder goTo(Place next, int tableSize, int newSlot) {
            return new Adder(next, key, tableSize, newSlot, 0, 0, fresh);
        }

        Adder withRehashState(Place next, int newSlot, int newFreeSlot, int keyBeingMoved) {
            return new Adder(next, key, count, newSlot, newFreeSlot, keyBeingMoved, fresh);
        }

        Adder added() {
            return new Adder(Place.UNLOCKING, key, count, slot, 0, 0, append(fresh, key));
        }

        Adder advanceToNextKey(int keys) {
            return key == keys
                    ? new Adder(Place.DONE, key, 0, 0, 0, 0, fresh)
                    : new Adder(Place.READING_COUNT, key == 1 ? keys : key - 1, 0, 0, 0, 0, fresh);
        }
    }

    /// The shared hash table and its lock.
    ///
    /// @param slots the keys, or 0 for an empty slot, with room for the larger table
    /// @param count the current table size; the following slot is always empty
    public record Memory(List<Integer> slots, int count, boolean locked)
            implements Copyable<Memory> {

        Memory withKeyAt(int slot, int key) {
            return with(Memory::slots, replace(slots, slot, key));
        }

        int keyAt(int slot) {
            return slots.get(slot);
        }

        /// Probes from a slot, and returns the key's slot or its insertion point.
        int findSlot(int key, int from) {
            int slot = from;
            while (keyAt(slot) != 0 && keyAt(slot) < key) {
                slot++;
            }
            return slot;
        }

        int nextEmptySlot(int from) {
            int slot = from;
            while (keyAt(slot) != 0) {
                slot++;
            }
            return slot;
        }
    }

    /// Returns a key's home slot. The mapping preserves key order.
    static int homeSlot(int key, int keys, int count) {
        return (key - 1) * count / keys;
    }

    @Override
    public Setup setup(Bounds bounds) {
        var start =
                new Adder(
                        Place.READING_COUNT, Math.max(1, bounds.keys() - 1), 0, 0, 0, 0, List.of());
        int capacity = bounds.slots() * (bounds.keys() < bounds.slots() ? 1 : 8) + 1;
        return new Setup()
                .hosts(Adder.class, bounds.threads(), _ -> Outcome.to(start))
                .shared(new Memory(Collections.nCopies(capacity, 0), bounds.slots(), false))
                .symmetric(Adder.class);
    }

    /// A thread reads the table size, before probing and again under the lock.
    public record ReadCount(Bounds bounds) implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            int home = homeSlot(self.key, bounds.keys(), memory.count);
            return switch (self.place) {
                case READING_COUNT -> to(self.goTo(Place.LOOKING, memory.count, home));
                case READING_COUNT_AGAIN -> to(self.goTo(Place.LOOKING_AGAIN, memory.count, home));
                default -> skip("is not at the step that reads the table size");
            };
        }
    }

    /// A thread probes a slot without the lock.
    public record Look(Bounds bounds) implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.LOOKING) {
                return skip("is not at the lock-free probing step");
            }
            int probedKey = memory.keyAt(self.slot);
            if (probedKey == self.key) return to(self.advanceToNextKey(bounds.keys()));
            if (probedKey == 0 || probedKey > self.key) return to(self.goTo(Place.LOCKING));
            return to(self.goTo(Place.LOOKING, self.count, self.slot + 1));
        }
    }

    /// A thread acquires the lock after a failed lookup.
    public record Lock() implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.LOCKING) {
                return skip("is not at the step that acquires the lock");
            }
            if (memory.locked) return skip("another thread holds the lock");
            return to(self.goTo(Place.READING_COUNT_AGAIN))
                    .write(memory.with(Memory::locked, true));
        }
    }

    /// A thread probes a slot under the lock.
    public record LookAgain() implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.LOOKING_AGAIN) {
                return skip("is not at the step that probes under the lock");
            }
            int probedKey = memory.keyAt(self.slot);
            if (probedKey == self.key) return to(self.goTo(Place.UNLOCKING));
            if (probedKey != 0 && probedKey < self.key) {
                return to(self.goTo(Place.LOOKING_AGAIN, self.count, self.slot + 1));
            }
            int emptySlot = memory.nextEmptySlot(self.slot);
            if (emptySlot >= self.count) {
                return to(self.withRehashState(Place.GATHERING, self.count - 1, 2 * self.count, 0));
            }
            if (probedKey == 0) return to(self.goTo(Place.PUTTING));
            return to(self.withRehashState(Place.MAKING_WAY, self.slot, emptySlot, 0));
        }
    }

    /// A thread shifts one key up. It starts with the last, so that no key is ever absent.
    public record MoveUp() implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.MAKING_WAY) {
                return skip("is not at the step that shifts a key");
            }
            int free = self.free - 1;
            var next = free == self.slot ? Place.PUTTING : Place.MAKING_WAY;
            return to(self.withRehashState(next, self.slot, free, 0))
                    .write(memory.withKeyAt(self.free, memory.keyAt(free)));
        }
    }

    /// A resizing thread removes the next key: in descending order while it gathers keys at the
    /// end of the table, and in ascending order while it redistributes them.
    public record TakeOut() implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (!self.place.isResizing() || self.carried != 0) {
                return skip("is not at the step that removes a key for rehashing");
            }
            if (self.place == Place.GATHERING && self.slot < 0) {
                return to(self.withRehashState(Place.SPREADING, self.free, 0, 0));
            }
            int count = 2 * self.count;
            if (self.slot == count) {
                return to(self.goTo(Place.READING_COUNT_AGAIN))
                        .write(memory.with(Memory::count, count));
            }
            int key = memory.keyAt(self.slot);
            int next = self.place == Place.GATHERING ? self.slot - 1 : self.slot + 1;
            return to(self.withRehashState(self.place, next, self.free, key))
                    .write(memory.withKeyAt(self.slot, 0));
        }
    }

    /// A resizing thread reinserts the key that it removed.
    public record PutBack(Bounds bounds) implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.carried == 0) return skip("holds no key to reinsert for a table resize");
            int home = homeSlot(self.carried, bounds.keys(), 2 * self.count);
            boolean isCompactingKeys = self.place == Place.GATHERING;
            int slot = isCompactingKeys ? self.free - 1 : Math.max(self.free, home);
            return to(self.withRehashState(
                            self.place, self.slot, isCompactingKeys ? slot : slot + 1, 0))
                    .write(memory.withKeyAt(slot, self.carried));
        }
    }

    /// A thread inserts its key and records it as new.
    public record Put() implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.PUTTING) {
                return skip("is not at the insert step");
            }
            return to(self.added()).write(memory.withKeyAt(self.slot, self.key));
        }
    }

    /// A thread releases the lock.
    public record Unlock(Bounds bounds) implements HostSharedAction<Adder, Memory> {
        @Override
        public Outcome<Adder> step(Adder self, Memory memory, Local at) {
            if (self.place != Place.UNLOCKING) {
                return skip("is not at the unlock step");
            }
            return to(self.advanceToNextKey(bounds.keys()))
                    .write(memory.with(Memory::locked, false));
        }
    }

    /// At most one thread reports a key as new.
    public record NewToOne(At<Adder> one, At<Adder> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.state().fresh().stream().noneMatch(other.state().fresh()::contains);
        }
    }

    /// One thread at a time writes.
    public record OneWrites(At<Adder> one, At<Adder> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !(one.state().place().holdsLock() && other.state().place().holdsLock());
        }
    }

    /// A lookup finds every inserted key, even during a shift, unless the table is being
    /// resized.
    public record NothingIsLost(
            At<Adder> thread, Hosts<Adder> threads, Memory memory, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return threads.states().anyMatch(it -> it.place().isResizing())
                    || thread.state().fresh().stream()
                            .allMatch(key -> memory.keyAt(lookUpSlot(key)) == key);
        }

        private int lookUpSlot(int key) {
            return memory.findSlot(key, homeSlot(key, bounds.keys(), memory.count));
        }
    }

    /// While the lock is free, the keys are sorted and distinct.
    public record InOrder(Memory memory) implements Invariant {
        @Override
        public boolean holds() {
            var keys = filter(memory.slots, key -> key != 0);
            return memory.locked || keys.equals(keys.stream().distinct().sorted().toList());
        }
    }

    /// At termination, every key has been reported as new by some thread.
    public record Finished(Hosts<Adder> threads, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return threads.states().allMatch(thread -> thread.place() == Place.DONE)
                    && IntStream.rangeClosed(1, bounds.keys())
                            .allMatch(key ->
                                    threads.states().anyMatch(it -> it.fresh().contains(key)));
        }
    }

    /// A thread that found nothing without the lock finds the key with it.
    public record FindsUnderLock(At<Adder> thread, Memory memory) implements Reachable {
        @Override
        public boolean holds() {
            var state = thread.state();
            return state.place() == Place.LOOKING_AGAIN
                    && memory.keyAt(state.slot()) == state.key();
        }
    }

    /// A thread probes while another shifts keys.
    public record LooksWhileMakingWay(At<Adder> one, At<Adder> other) implements Reachable {
        @Override
        public boolean holds() {
            return one.state().place() == Place.LOOKING
                    && other.state().place() == Place.MAKING_WAY;
        }
    }

    /// A thread looks up a key that a resize has temporarily removed.
    public record LooksWhileGrowing(At<Adder> one, At<Adder> other) implements Reachable {
        @Override
        public boolean holds() {
            return one.state().place() == Place.LOOKING
                    && other.state().carried() == one.state().key();
        }
    }
}
