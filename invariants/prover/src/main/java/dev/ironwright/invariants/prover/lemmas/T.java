package dev.ironwright.invariants.prover.lemmas;

import com.google.common.collect.Maps;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

public final class T {
    public static Runnable stop;
    static final int LOG = Integer.getInteger("log", 0);
    static final Map<String, Long> NANOS = new TreeMap<>();

    public static long now() {
        return java.lang.management.ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    public static <X> X t(String p, Supplier<X> s) {
        if (LOG == 0) return s.get();
        long a = now();
        try {
            return s.get();
        } finally {
            NANOS.merge(p, now() - a, Long::sum);
        }
    }

    public static void r(String p, Runnable s) {
        t(
                p,
                () -> {
                    s.run();
                    return 0;
                });
    }

    public static void log(Supplier<String> s) {
        if (LOG > 0) System.err.println("%.1f".formatted(now() / 1e9) + s.get());
    }

    public static void mark(String s) {
        log(() ->
                " ## "
                        + s
                        + " "
                        + Maps.filterValues(
                                Maps.transformValues(NANOS, it -> it / 100_000_000), it -> it > 1));
        NANOS.clear();
    }
}
