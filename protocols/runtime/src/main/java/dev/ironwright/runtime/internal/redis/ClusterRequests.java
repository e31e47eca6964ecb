package dev.ironwright.runtime.internal.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.KeyValueClient;
import dev.ironwright.runtime.SessionExpiredException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/// Sends a connection's commands to the cluster, one request at a time, and writes the replies.
final class ClusterRequests {

    static final int TIMEOUT_SECONDS = 15;

    private static final byte[] TRANSACTION_PREFIX = {(byte) 0xFF, 'T'};

    private static final String UNKNOWN_OUTCOME =
            "ERR the cluster did not respond, and the command may still take effect; ";

    private final Client client;
    private final KeyValueClient store;
    private final boolean supportsTransactions;
    private final ReplyWriter replies;
    private final Runnable onReply;
    private @Nullable CompletableFuture<?> pendingResponse;
    private long requestBytes;
    private int secondsWaited;

    /// Whether an earlier request has executed a part of the current command.
    private boolean isPartlyExecuted;

    ClusterRequests(
            Client client, boolean supportsTransactions, ReplyWriter replies, Runnable onReply) {
        this.client = client;
        this.store = new KeyValueClient(client);
        this.supportsTransactions = supportsTransactions;
        this.replies = replies;
        this.onReply = onReply;
    }

    boolean supportsTransactions() {
        return supportsTransactions;
    }

    boolean isPending() {
        return pendingResponse != null;
    }

    long pendingBytes() {
        return isPending() ? requestBytes : 0;
    }

    void execute(RedisCommand command) {
        requestBytes = command.sizeInBytes();
        isPartlyExecuted = false;
        var words = command.words();
        if (!command.isBasic()) {
            executeAtomically(List.of(command), requestBytes, replies::forward);
        } else if (command.isDelete()) {
            delete(command);
        } else if (command.name().equals("set")) {
            await(store.set(words.get(1), words.get(2)), _ -> replies.ok());
        } else {
            await(
                    store.get(words.get(1)),
                    value -> value.ifPresentOrElse(replies::bulkString, replies::nil));
        }
    }

    /// Executes the commands as one request. If it fails, writes a single error.
    ///
    /// @param retainedBytes the memory that is in use until the request completes
    /// @param onSuccess receives one RESP2 value per command
    void executeAtomically(
            List<RedisCommand> commands, long retainedBytes, Consumer<ByteBuf> onSuccess) {
        assert supportsTransactions;
        isPartlyExecuted = false;
        requestBytes = retainedBytes;
        await(client.ask(encode(commands)), response -> decode(response, onSuccess));
    }

    /// Deletes the keys atomically if one request can, and otherwise one at a time.
    private void delete(RedisCommand command) {
        var response =
                supportsTransactions && command.argumentCount() > 1
                        ? client.ask(encode(List.of(command)))
                        : null;
        // The client rejects an oversized request at once, without sending it.
        if (response == null || response.isCompletedExceptionally()) {
            deleteEach(command.words(), 1, 0);
            return;
        }
        await(
                response,
                bytes -> {
                    if (new String(bytes, UTF_8).startsWith("!CROSSSLOT")) {
                        deleteEach(command.words(), 1, 0);
                    } else {
                        decode(bytes, replies::forward);
                    }
                });
    }

    private void deleteEach(List<byte[]> words, int keyIndex, int deletedCount) {
        isPartlyExecuted = keyIndex > 1;
        if (keyIndex == words.size()) {
            replies.line(":" + deletedCount);
        } else {
            await(
                    store.delete(words.get(keyIndex)),
                    existed -> deleteEach(words, keyIndex + 1, deletedCount + (existed ? 1 : 0)));
        }
    }

    /// Returns a request in the format that the language's `KeyValueTransaction` defines.
    private static byte[] encode(List<RedisCommand> commands) {
        var request = new ByteArrayOutputStream();
        request.writeBytes(TRANSACTION_PREFIX);
        for (var command : commands) {
            for (var words = command.words().iterator(); words.hasNext(); ) {
                var word = words.next();
                request.writeBytes((word.length + ":").getBytes(UTF_8));
                request.writeBytes(word);
                request.write(words.hasNext() ? ',' : ';');
            }
        }
        return request.toByteArray();
    }

    private void decode(byte[] response, Consumer<ByteBuf> onSuccess) {
        if (response.length > 0 && response[0] == '*') {
            var values = Unpooled.wrappedBuffer(response);
            var _ = ReplyWriter.readLine(values);
            onSuccess.accept(values);
        } else {
            var text = new String(response, UTF_8);
            replies.error(
                    text.startsWith("!")
                            ? text.substring(1)
                            : UNKNOWN_OUTCOME + "the service rejected the request: " + text);
        }
    }

    private <T> void await(CompletableFuture<T> response, Consumer<T> replyWriter) {
        assert !isPending();
        pendingResponse = response;
        secondsWaited = 0;
        var _ =
                response.whenComplete((result, failure) -> {
                    pendingResponse = null;
                    if (response.isCancelled()) {
                        return;
                    }
                    if (failure == null) {
                        replyWriter.accept(result);
                    } else {
                        var cause = Objects.requireNonNullElse(failure.getCause(), failure);
                        replies.error(errorFor(cause));
                    }
                    onReply.run();
                });
    }

    /// Reports an unknown outcome, unless the failure shows that nothing was executed.
    private String errorFor(Throwable failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case SessionExpiredException _ -> "ERR " + message;
            case KeyValueClient.RejectedException _ when !isPartlyExecuted -> message;
            case IllegalArgumentException _, RejectedExecutionException _ when !isPartlyExecuted ->
                    "ERR " + message;
            default -> UNKNOWN_OUTCOME + message;
        };
    }

    /// Counts one second. Returns true if the request timed out, and an error was written.
    boolean tick() {
        if (!isPending() || ++secondsWaited <= TIMEOUT_SECONDS) {
            return false;
        }
        cancel();
        replies.error(UNKNOWN_OUTCOME + "check that enough servers are running");
        return true;
    }

    /// Abandons the pending request, if any, without writing a reply.
    void cancel() {
        if (pendingResponse != null) {
            pendingResponse.cancel(false);
        }
    }
}
