package dev.ironwright.runtime.internal.session;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The response to a request. Clients decode it with `thenApply`, so cancelling the result of that
/// method, or letting it time out, cancels the request too.
public final class ResponseFuture extends CompletableFuture<byte[]> {

    @Override
    public <T> CompletableFuture<T> thenApply(Function<? super byte[], ? extends T> decoder) {
        CompletableFuture<T> decoded = super.thenApply(decoder);
        var _ = decoded.whenComplete((_, _) -> cancel(false));
        return decoded;
    }
}
