package dev.ironwright.invariants.induction.symbolic;

import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Values;

import java.util.HashSet;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Pseudorandom model code that reads collections. A seed determines the program.
///
/// @param onlySearches whether to omit iteration, exceptions and side effects
record RandomSearch(Hosts<?> hosts, Packets<?> packets, Inbox<?> inbox, boolean onlySearches) {

    /// Returns the program's result, or the name of its exception.
    Object run(long seed) {
        try {
            long first = query(seed, 1);
            return first % 2 == 0 ? first : query(seed + 1, 0) > 1;
        } catch (IllegalStateException e) {
            return e.getClass().getName();
        }
    }

    private long query(long seed, int depth) {
        var random = new SplittableRandom(seed);
        long key = random.nextLong();
        return switch (random.nextInt(12)) {
            case 0 -> packets.sources(it -> test(key, it, depth)).size();
            case 1 -> bit(inbox.sources(it -> test(key, it, depth)).contains(inbox.host()));
            case 2 -> inbox.size() + hosts.size() + bit(packets.isEmpty());
            case 3 -> Values.filter(packets.all(), it -> test(key, it, depth)).size();
            case 4 ->
                    onlySearches
                            ? packets.stream().filter(inbox.packets()::contains).count()
                            : hash(key, hosts.state(inbox.host()));
            case 5, 6 -> pipeline(hosts.stream(), random, depth);
            case 7 -> pipeline(hosts.states(), random, depth);
            case 8 -> pipeline(inbox.messages(), random, depth);
            default -> pipeline(packets.stream(), random, depth);
        };
    }

    private long pipeline(Stream<?> source, SplittableRandom random, int depth) {
        Stream<?> stream = source;
        boolean mayMap = true;
        for (int stage = random.nextInt(4); stage > 0; stage--) {
            long key = random.nextLong();
            int kind = random.nextInt(3);
            if (kind == 0) {
                stream = stream.distinct();
                mayMap = !onlySearches;
            } else if (kind == 1 && mayMap) {
                stream = stream.map(it -> hash(key, it) % 3 + bit(test(key, it, depth)));
            } else {
                stream = stream.filter(it -> test(key, it, depth));
            }
        }
        long key = random.nextLong();
        var seen = new HashSet<Integer>();
        return switch (random.nextInt(onlySearches ? 5 : 9)) {
            case 0 -> bit(stream.anyMatch(it -> test(key, it, depth)));
            case 1 -> bit(stream.allMatch(it -> test(key, it, depth)));
            case 2 -> bit(stream.noneMatch(it -> test(key, it, depth)));
            case 3 -> stream.count();
            case 4 -> stream.toList().size();
            case 5 -> hash(key, stream.findFirst());
            case 6 -> hash(key, stream.toList());
            case 7 -> stream.filter(it -> seen.add(hash(key, it) % 3)).count();
            default -> stream.count() + source.count();
        };
    }

    private boolean test(long key, Object element, int depth) {
        int hash = hash(key, element);
        if (hash == 0 && !onlySearches) {
            throw new IllegalStateException();
        }
        return depth > 0 && hash < 6 ? query(key + hash, depth - 1) % 2 == 0 : hash % 2 == 0;
    }

    private static int hash(long key, Object value) {
        return new SplittableRandom(key + value.toString().hashCode()).nextInt(24);
    }

    private static int bit(boolean value) {
        return value ? 1 : 0;
    }
}
