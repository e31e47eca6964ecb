package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;

import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

class TimedRequestsTest {
    private static final Duration LIMIT = Duration.ofMillis(400);

    @Test
    void onlyTheRequestItselfIsLimited() {
        var failures = new ArrayList<Throwable>();
        var requests =
                new TimedRequests<>(
                        () -> {
                            Thread.sleep(LIMIT.multipliedBy(3));
                            return "compiled";
                        },
                        failures::add,
                        LIMIT);
        assertEquals(
                Optional.of("compiled"), requests.attempt(() -> Optional.of(requests.compiled())));

        var hanging = new CompletableFuture<Optional<String>>();
        assertEquals(Optional.empty(), requests.attempt(hanging::get));
        hanging.complete(Optional.empty());
        assertEquals(TimeoutException.class, Iterables.getOnlyElement(failures).getClass());
    }

    @Test
    void interruptCancelsTheCompilationAndTheNextRequestRepeatsIt() {
        var caller = Thread.currentThread();
        var compiler =
                new MemoryCompiler(List.of("-proc:none"), List.of(), MemoryCompiler.Names.ANY);
        var files = List.of(new SourceFile("A.java", "class A {}"));
        var cancellation = new CompletableFuture<Throwable>();
        var requests =
                new TimedRequests<>(
                        () -> {
                            if (!cancellation.isDone()) {
                                caller.interrupt();
                                while (!Thread.currentThread().isInterrupted()) {
                                    LockSupport.park();
                                }
                            }
                            try {
                                return compiler.compile(files).succeeded();
                            } catch (RuntimeException e) {
                                cancellation.complete(Throwables.getRootCause(e));
                                throw e;
                            } finally {
                                cancellation.complete(new AssertionError("not cancelled"));
                            }
                        },
                        Assertions::fail);
        Callable<Optional<Boolean>> request = () -> Optional.of(requests.compiled());

        assertEquals(Optional.empty(), requests.attempt(request));
        assertTrue(Thread.interrupted());
        assertInstanceOf(CancellationException.class, cancellation.join());
        assertEquals(Optional.of(true), requests.attempt(request));
    }
}
