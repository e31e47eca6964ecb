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
    private final Map<ReaderChannel, Integer> compared = new HashMap<>();

    private record ReaderChannel(InboxReader reader, Channel channel) {}

    InboxFilters(Tables tables, List<Equivariance.Exchange> exchanges) {
        this.tables = tables;
        this.exchanges = List.copyOf(exchanges);
    }

    /// Checks the messages sent since the last call.
    void check() {
        assert Thread.holdsLock(tables);
        for (var each : tables.rowTable().untimed().readers) {
            for (var channel : tables.channels()) {
                if (each.reader().covers(channel)) {
                    check(each.action(), each.host(), new ReaderChannel(each.reader(), channel));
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
        int alreadyCompared = compared.getOrDefault(pair, 0);
        int size = pair.channel.messages().size();
        for (int message = alreadyCompared; message < size; message++) {
            for (var exchange : exchanges) {
                compare(action, host, pair, message, exchange);
            }
        }
        compared.put(pair, size);
    }

    private void compare(
            int action, int host, ReaderChannel pair, int message, Equivariance.Exchange exchange) {
        var images = exchange.images();
        int image = images.action(action);
        var original = pair.channel.packet(message).message();
        var other =
                tables.channelAt(images.slot(pair.channel.slot()))
                        .packet(images.message(pair.channel, message))
                        .message();
        var actions = tables.instance().actions();
        if (image < 0
                || pair.reader.reads(original) != reader(image, images.host(host)).reads(other)) {
            throw AsymmetryMistake.differs(
                    actions.get(action).action().getClass(),
                    "an inbox filter treats interchangeable hosts or values differently",
                    exchange.words(),
                    "%s with the message %s".formatted(actions.get(action).action(), original),
                    "%s with the message %s"
                            .formatted(images.of(actions.get(action).action()), other));
        }
    }
}
