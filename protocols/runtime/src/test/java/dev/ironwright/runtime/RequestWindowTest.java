package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RequestWindowTest {

    @Test
    void largeReplyNarrowsTheWindowTemporarily() {
        var window = new RequestWindow();
        window.onMessage(8 << 20);
        assertTrue(window.hasRoom(3));
        assertFalse(window.hasRoom(4));
        window.onMessage(200 << 20);
        assertTrue(window.hasRoom(0));
        for (int i = 0; i < 400; i++) {
            window.tick();
        }
        assertTrue(window.hasRoom(10_000));
    }
}
