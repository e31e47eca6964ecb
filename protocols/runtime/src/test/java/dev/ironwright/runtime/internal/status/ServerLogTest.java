package dev.ironwright.runtime.internal.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.runtime.HostName;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

class ServerLogTest {

    private Instant now = Instant.EPOCH;

    @Test
    void writesOneLinePerEventAndLimitsRepeatedWarnings() {
        var lines = new ArrayList<String>();
        var log = new ServerLog(new HostName("replica", 1), () -> now, lines::add);
        ServerLog.info(log, "started");
        log.accept("rejected");
        log.accept("rejected");
        now = now.plusSeconds(60);
        log.accept("rejected");
        log.error("two\r\nlines");
        assertEquals(
                List.of(
                        "1970-01-01T00:00:00.000Z INFO  replica1 started",
                        "1970-01-01T00:00:00.000Z WARN  replica1 rejected",
                        "1970-01-01T00:01:00.000Z WARN  replica1 rejected",
                        "1970-01-01T00:01:00.000Z ERROR replica1 two lines"),
                lines);
    }
}
