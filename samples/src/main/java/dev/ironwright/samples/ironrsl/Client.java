package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.Copyable;

import java.util.Set;

/// A client that sends requests without waiting for earlier replies.
///
/// @param seqno the number of its last request, initially 0
/// @param answered the numbers of the requests whose replies it has received
public record Client(long seqno, Set<Long> answered) implements Copyable<Client> {

    static Client initial() {
        return new Client(0, Set.of());
    }

    Client asking() {
        return with(Client::seqno, seqno + 1);
    }

    Client receiveReply(long replySeqno) {
        return with(Client::answered, plus(answered, replySeqno));
    }
}
