package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Caches one reply per client, to avoid executing retries. Safety does not depend on the
/// cache, so entries may be evicted or omitted.
@Opaque
public record ReplyCache(Map<HostId, Reply> replies) {

    public static final ReplyCache EMPTY = new ReplyCache(Map.of());

    public ReplyCache {
        replies = Persistent.copyOf(replies);
    }

    /// The cached reply that answers this request: that of its client, for no older request.
    public Optional<Reply> cachedReply(HostId client, long seqno) {
        return Optional.ofNullable(replies.get(client)).filter(reply -> seqno <= reply.seqno());
    }

    /// The cache with these replies in it.
    public ReplyCache withReplies(List<Reply> newReplies) {
        var mergedReplies = Persistent.copyOf(replies);
        for (var reply : newReplies) {
            mergedReplies = mergedReplies.plus(reply.client(), reply);
        }
        return new ReplyCache(mergedReplies);
    }

    /// Every cache whose entries are old ones or fresh ones, each of them there or not.
    List<ReplyCache> possibleUpdates(List<Reply> newReplies) {
        var possibleCaches = new LinkedHashSet<>(List.of(EMPTY));
        for (var reply : withReplies(newReplies).replies.values()) {
            var client = reply.client();
            for (var cache : new ArrayList<>(possibleCaches)) {
                Optional.ofNullable(replies.get(client))
                        .ifPresent(old -> possibleCaches.add(cache.withReplies(List.of(old))));
                newReplies.stream()
                        .filter(each -> each.client().equals(client))
                        .forEach(each -> possibleCaches.add(cache.withReplies(List.of(each))));
            }
        }
        return List.copyOf(possibleCaches);
    }
}
