package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.DurableHost;

/// Gives simulations the parts of a loop that only its own package can reach.
public final class LoopAccess {
    private LoopAccess() {}

    public static DurableHost hostOf(HostLoop loop) {
        return loop.durableHost();
    }

    public static long incarnationOf(HostLoop loop) {
        return loop.incarnation();
    }

    public static void whenDurable(HostLoop loop, Runnable task) {
        loop.whenDurable(task);
    }
}
