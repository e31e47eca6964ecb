package dev.ironwright.samples.ironrsl;

import com.google.common.collect.ImmutableSortedSet;

import java.util.Set;

/// A client that sends requests without waiting for earlier replies.
///
/// @param seqno the number of its last request, initially 0
/// @param answered the numbers of the requests whose replies it has received
public record Client(long seqno, Set<Long> answered) {

    public Client {
        answered = ImmutableSortedSet.copyOf(answered);
    }

    static Client initial() {
        return new Client(0, Set.of());
    }

    Client asking() {
        return new Client(seqno + 1, answered);
    }

    Client hearing(long answer) {
        var next = new ImmutableSortedSet.Builder<Long>(Long::compare).addAll(answered);
        return new Client(seqno, next.add(answer).build());
    }
}
