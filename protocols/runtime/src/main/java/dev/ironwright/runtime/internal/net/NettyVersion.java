package dev.ironwright.runtime.internal.net;

/// Detects that an application's dependency management has selected an earlier Netty.
final class NettyVersion {

    private NettyVersion() {}

    /// Throws `IllegalStateException` unless the class loader has Netty 4.2 or later.
    static void requireSupported(ClassLoader loader) {
        try {
            var _ = Class.forName("io.netty.channel.MultiThreadIoEventLoopGroup", false, loader);
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "servers and clients need Netty 4.2, but the class path has an earlier version."
                            + " Import io.netty:netty-bom 4.2 in your build; with Spring Boot, set"
                            + " netty.version",
                    e);
        }
    }
}
