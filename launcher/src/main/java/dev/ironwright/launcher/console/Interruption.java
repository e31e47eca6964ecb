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

    /// The system property that marks a child process whose parent forwards interrupts.
    public static final String FROM_PARENT = "ironwright.interrupts.from.parent";

    private static final Interruption PROCESS =
            new Interruption(() -> Runtime.getRuntime().halt(INTERRUPTED));

    private final Runnable halt;
    private BooleanSupplier reportInterruption = () -> false;
    private @Nullable Runnable stop;
    private volatile @Nullable Runnable forwardToChild;
    private volatile int signals;

    /// @param halt ends the process at once
    Interruption(Runnable halt) {
        this.halt = halt;
    }

    /// Installs the signal handlers, if the JVM supports them.
    ///
    /// @param reportInterruption reports the interruption; returns false if the process must first finish
    ///   printing a result
    public static void listen(BooleanSupplier reportInterruption) {
        PROCESS.setReporter(reportInterruption);
        for (var name : List.of("INT", "TERM")) {
            try {
                boolean forwardedByParent = name.equals("INT") && Boolean.getBoolean(FROM_PARENT);
                handle(name, new Handler(forwardedByParent ? new Interruption(() -> {}) : PROCESS));
            } catch (ReflectiveOperationException | IllegalArgumentException _) {
                // This JVM does not support signal handlers.
            }
        }
    }

    /// Makes the first interrupt run `stop` instead of ending the process. Runs it immediately
    /// if an interrupt has already arrived.
    public static void onFirst(Runnable stop) {
        PROCESS.setStopAction(stop);
    }

    /// Forwards every later interrupt to a child process. The child must have [#FROM_PARENT]
    /// set, because a terminal interrupts both processes.
    public static void passOn(Runnable interrupt) {
        PROCESS.forwardTo(interrupt);
    }

    /// Marks the command as finished. Blocks if a signal is already terminating the process.
    public static void commandFinished() {
        PROCESS.end();
    }

    synchronized void setReporter(BooleanSupplier reporter) {
        reportInterruption = reporter;
    }

    synchronized void forwardTo(Runnable interrupt) {
        forwardToChild = interrupt;
        if (signals > 0) {
            interrupt.run();
        }
    }

    synchronized void setStopAction(Runnable action) {
        stop = action;
        if (signals > 0) {
            action.run();
        }
    }

    synchronized void end() {
        reportInterruption = () -> false;
    }

    /// A third signal halts the process without waiting for any output.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void interrupt() {
        int count = ++signals;
        var forward = forwardToChild;
        if (forward != null) {
            forward.run();
            return;
        }
        if (count > 2) {
            halt.run();
        }
        synchronized (this) {
            if (count == 1 && stop != null) {
                stop.run();
            } else if (reportInterruption.getAsBoolean()) {
                halt.run();
            }
        }
    }

    /// Registers a signal handler. Uses reflection, because the compiler warns about every
    /// reference to `sun.misc.Signal`.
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
