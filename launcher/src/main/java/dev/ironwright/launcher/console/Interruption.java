package dev.ironwright.launcher.console;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Handles Ctrl-C and SIGTERM. The first signal cancels the running operation, which reports
/// its partial result. A second signal, or one that precedes the operation, terminates the
/// process.
public final class Interruption {

    /// The conventional exit code after SIGINT.
    private static final int INTERRUPTED = 130;

    /// The property of a process whose parent passes interrupts on.
    public static final String FROM_PARENT = "ironwright.interrupts.from.parent";

    private static final Interruption PROCESS =
            new Interruption(() -> Runtime.getRuntime().halt(INTERRUPTED));

    private final Runnable halt;
    private BooleanSupplier farewell = () -> false;
    private @Nullable Runnable stop;
    private volatile @Nullable Runnable other;
    private volatile int signals;

    /// @param halt ends the process at once
    Interruption(Runnable halt) {
        this.halt = halt;
    }

    /// Installs the signal handlers, if the JVM supports them.
    ///
    /// @param farewell reports the interruption; returns false if the process must first finish
    ///   printing a result
    public static void listen(BooleanSupplier farewell) {
        PROCESS.say(farewell);
        for (var name : List.of("INT", "TERM")) {
            try {
                boolean told = name.equals("INT") && Boolean.getBoolean(FROM_PARENT);
                handle(name, new Handler(told ? new Interruption(() -> {}) : PROCESS));
            } catch (ReflectiveOperationException | IllegalArgumentException _) {
                // This JVM does not support signal handlers.
            }
        }
    }

    /// From now on, an interrupt runs this instead of ending the process; at once if one has come.
    public static void onFirst(Runnable stop) {
        PROCESS.work(stop);
    }

    /// From now on, every interrupt is passed on to another process, which does the work and ends as it is
    /// told. That process has [#FROM_PARENT] set, since a terminal interrupts both.
    public static void passOn(Runnable interrupt) {
        PROCESS.pass(interrupt);
    }

    /// Marks the command as finished. Blocks if a signal is already terminating the process.
    public static void over() {
        PROCESS.end();
    }

    synchronized void say(BooleanSupplier words) {
        farewell = words;
    }

    synchronized void pass(Runnable interrupt) {
        other = interrupt;
        if (signals > 0) {
            interrupt.run();
        }
    }

    synchronized void work(Runnable stopping) {
        stop = stopping;
        if (signals > 0) {
            stopping.run();
        }
    }

    synchronized void end() {
        farewell = () -> false;
    }

    /// A third signal halts the process without waiting for any output.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void interrupt() {
        int count = ++signals;
        var passing = other;
        if (passing != null) {
            passing.run();
            return;
        }
        if (count > 2) {
            halt.run();
        }
        synchronized (this) {
            if (count == 1 && stop != null) {
                stop.run();
            } else if (farewell.getAsBoolean()) {
                halt.run();
            }
        }
    }

    /// By reflection, because the compiler warns of each mention of the class.
    private static void handle(String name, InvocationHandler handler)
            throws ReflectiveOperationException {
        var signal = Class.forName("sun.misc.Signal");
        var listener = Class.forName("sun.misc.SignalHandler");
        var proxy =
                Proxy.newProxyInstance(
                        Interruption.class.getClassLoader(), new Class<?>[] {listener}, handler);
        signal.getMethod("handle", signal, listener)
                .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
    }

    private record Handler(Interruption interruption) implements InvocationHandler {

        @Override
        @SuppressWarnings("ReferenceEquality") // a proxy is only itself
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] args) {
            return switch (method.getName()) {
                case "equals" ->
                        args != null
                                && args[0] != null
                                && System.identityHashCode(proxy) == args[0].hashCode();
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> "Interruption";
                default -> {
                    interruption.interrupt();
                    yield null;
                }
            };
        }
    }
}
