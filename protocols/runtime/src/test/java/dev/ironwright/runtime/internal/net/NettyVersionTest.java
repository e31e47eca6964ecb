package dev.ironwright.runtime.internal.net;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class NettyVersionTest {
    @Test
    void classPathWithoutTheEventLoopOfNetty42IsRejectedWithTheRemedy() {
        NettyVersion.requireSupported(getClass().getClassLoader());
        var error =
                assertThrows(
                        IllegalStateException.class,
                        () -> NettyVersion.requireSupported(ClassLoader.getPlatformClassLoader()));
        assertTrue(error.getMessage().contains("netty-bom 4.2"), error.getMessage());
    }
}
