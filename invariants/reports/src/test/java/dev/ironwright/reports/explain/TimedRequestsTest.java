package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Iterables;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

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
}
