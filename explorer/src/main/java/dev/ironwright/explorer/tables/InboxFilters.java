package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Channel;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Verifies that the message filters of inbox-reading actions respect the model's declared
/// symmetry. The caller must hold the lock on the tables.
final class InboxFilters {

    private final Tables tables;
    private final List<Equivariance.Exchange> exchanges;
    private final Map<ReaderChannel, Integer> comparedCounts = new HashMap<>();

    private record ReaderChannel(InboxReader reader, Channel channel) {}

    InboxFilters(Tables tables, List<Equivariance.Exchange> exchanges) {
        this.tables = tables;
        this.exchanges = List.copyOf(exchanges);
    }

    /// Checks the messages sent since the last call.
    void check() {
        assert Thread.holdsLock(tables);
        for (var inboxAction : tables.rowTable().untimed().readers) {
            for (var channel : tables.channels()) {
                if (inboxAction.reader().covers(channel)) {
                    check(
                            inboxAction.action(),
                            inboxAction.host(),
                            new ReaderChannel(inboxAction.reader(), channel));
                }
            }
        }
    }

    InboxReader reader(int action, int host) {
        return Arrays.stream(tables.rowTable().untimed().readers)
                .filter(each -> each.action() == action && each.host() == host)
                .findFirst()
                .orElseThrow()
                .reader();
    }

    private void check(int action, int host, ReaderChannel pair) {
        int alreadyCompared = comparedCounts.getOrDefault(pair, 0);
        int size = pair.channel.messages().size();
        for (int message = alreadyCompared; message < size; message++) {
            for (var exchange : exchanges) {
                compare(action, host, pair, message, exchange);
            }
        }
        comparedCounts.put(pair, size);
    }

    private void compare(
            int action, int host, ReaderChannel pair, int message, Equivariance.Exchange exchange) {
        var images = exchange.images();
        int image = images.action(action);
        var originalMessage = pair.channel.packet(message).message();
        var messageImage =
                tables.channelAt(images.slot(pair.channel.slot()))
                        .packet(images.message(pair.channel, message))
                        .message();
        var actions = tables.instance().actions();
        if (image < 0
                || pair.reader.reads(originalMessage)
                        != reader(image, images.host(host)).reads(messageImage)) {
            throw AsymmetryMistake.differs(
                    actions.get(action).action().getClass(),
                    "an inbox filter treats interchangeable hosts or values differently",
                    exchange.words(),
                    "%s with the message %s"
                            .formatted(actions.get(action).action(), originalMessage),
                    "%s with the message %s"
                            .formatted(images.of(actions.get(action).action()), messageImage));
        }
    }
}
