package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.filter;
import static dev.ironwright.protocols.Values.map;
import static dev.ironwright.protocols.Values.union;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.protocols.history.History;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.Set;

/// Ghost state that records which actions send which messages, and the client history.
///
/// @param misplaced the message types sent by an unexpected action; normally empty, so it adds
///   no states
/// @param watchCache whether to track `cachedReplySent`
/// @param cachedReplySent whether a reply was sent from the cache
/// @param history the invocations and responses, with one lane per request because clients
///   pipeline
@Opaque
public record Observer(
        Set<String> misplaced,
        boolean watchCache,
        boolean cachedReplySent,
        int requests,
        History history)
        implements Ghost<Observer> {

    static Observer of(Bounds bounds) {
        int historyProcessCount =
                bounds.recordsHistory() ? bounds.clients() * bounds.requests() : 0;
        return new Observer(
                Set.of(),
                bounds.watchCache(),
                false,
                bounds.requests(),
                History.of(historyProcessCount));
    }

    @Override
    public Observer after(HostStep step) {
        var unexpectedPackets =
                filter(step.sent(), packet -> !mayBeSentBy(packet.message(), step.action()));
        var typeNames =
                map(unexpectedPackets, packet -> packet.message().getClass().getSimpleName());
        boolean isCachedReply =
                watchCache && step.action() instanceof MessageHandlers.ReplyFromCache;
        return new Observer(
                union(misplaced, typeNames),
                watchCache,
                cachedReplySent || isCachedReply,
                requests,
                historyAfter(step));
    }

    private History historyAfter(HostStep step) {
        int client = step.host().index();
        var firstSentMessage = step.sent().stream().map(Packet::message).findFirst();
        if (history.clients().isEmpty()) return history;
        if (step.action() instanceof ClientActions.SendRequest
                && firstSentMessage.orElse(null)
                        instanceof MessageRequest(long seqno, var request)) {
            return countOf(seqno) > requests
                    ? history
                    : history.invoked(historyProcessId(client, seqno), request);
        }
        return step.action() instanceof ClientActions.ReceiveReply
                        && step.received().orElseThrow().message()
                                instanceof MessageReply(long seqno, var reply)
                        && countOf(seqno) <= requests
                ? history.returned(historyProcessId(client, seqno), reply)
                : history;
    }

    private int historyProcessId(int client, long seqno) {
        return Math.toIntExact((long) client * requests + countOf(seqno) - 1);
    }

    /// Returns the position of a request among those of its client, from 1.
    private static long countOf(long seqno) {
        return seqno % SessionTable.FIRST_DISCARDABLE;
    }

    /// Returns whether the action is one that may send this type of message.
    private static boolean mayBeSentBy(Message sent, Action<?> action) {
        return switch (sent) {
            case Message1a _ -> action instanceof SchedulerActions.MaybeEnterNewViewAndSend1a;
            case Message1b _ -> action instanceof MessageHandlers.Process1a;
            case Message2a _ -> action instanceof SchedulerActions.MaybeNominateValueAndSend2a;
            case Message2b _ -> action instanceof MessageHandlers.Process2a;
            case Heartbeat _ -> action instanceof SchedulerActions.MaybeSendHeartbeat;
            case StartingPhase2 _ -> action instanceof SchedulerActions.MaybeEnterPhase2;
            case AppStateRequest _ ->
                    action instanceof MessageHandlers.ProcessStartingPhase2
                            || action instanceof MessageHandlers.ProcessHeartbeat;
            case AppStateSupply _ -> action instanceof MessageHandlers.ProcessAppStateRequest;
            case MessageReply _ ->
                    action instanceof SchedulerActions.MaybeExecute
                            || action instanceof MessageHandlers.ReplyFromCache;
            default -> true;
        };
    }
}
