package dev.ironwright.prover.solver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Tests how the native solver behaves inside the JVM's process.
@Tag("integration")
class Z3Test {
    private static final int SIGINT = 2;
    private static final int SIGACTION_BUFFER_BYTES = 512;

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void runningQueryLeavesTheHandlerOfCtrlCInPlace() {
        Z3.load();
        long jvmHandler = interruptHandlerAddress();
        var observedHandlers = new CopyOnWriteArrayList<Long>();

        var answer =
                Z3.check(
                        pigeonholeScript(30),
                        new Z3.Options(Integer.MAX_VALUE),
                        () -> {
                            observedHandlers.add(interruptHandlerAddress());
                            return observedHandlers.size() >= 3;
                        });

        assertEquals(Answer.UNKNOWN, answer);
        assertEquals(Set.of(jvmHandler), Set.copyOf(observedHandlers));
    }

    /// Returns a query that the solver cannot finish: one pigeon more than there are holes.
    static String pigeonholeScript(int holeCount) {
        var pigeons = IntStream.rangeClosed(0, holeCount).mapToObj(i -> "p" + i).toList();
        return pigeons.stream()
                        .map(pigeon ->
                                "(declare-const %1$s Int)(assert (<= 1 %1$s %2$s))"
                                        .formatted(pigeon, holeCount))
                        .collect(Collectors.joining())
                + "(assert (distinct "
                + String.join(" ", pigeons)
                + "))";
    }

    /// Reads the first member of `struct sigaction`, without changing the handler.
    @SuppressWarnings("restricted")
    private static long interruptHandlerAddress() {
        var linker = Linker.nativeLinker();
        var sigaction =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("sigaction"),
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.ADDRESS,
                                ValueLayout.ADDRESS));
        try (var arena = Arena.ofConfined()) {
            var currentAction = arena.allocate(SIGACTION_BUFFER_BYTES, Long.BYTES);
            int status = (int) sigaction.invokeExact(SIGINT, MemorySegment.NULL, currentAction);
            return status == 0 ? currentAction.get(ValueLayout.JAVA_LONG, 0) : -1;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void resourceLimitIsDistinguishedFromOtherAnswers() {
        Z3.load();
        assertEquals(
                Answer.RESOURCE_LIMIT,
                Z3.check(pigeonholeScript(30), new Z3.Options(50_000), () -> false));
        assertEquals(
                Answer.SAT,
                Z3.check("(declare-const p Bool)(assert p)", new Z3.Options(50_000), () -> false));
    }

    /// Without the limit, the first query would run until it reaches the limit on work.
    @Test
    void queryThatExhaustsTheMemoryIsUndecided() {
        Z3.load();
        var options = new Z3.Options(200_000_000);
        System.setProperty(Z3.MEMORY_PROPERTY, "1");
        try {
            assertEquals(Answer.UNKNOWN, Z3.check(pigeonholeScript(30), options, () -> false));
        } finally {
            System.clearProperty(Z3.MEMORY_PROPERTY);
        }
        assertEquals(Answer.UNSAT, Z3.check(pigeonholeScript(4), options, () -> false));
    }
}
