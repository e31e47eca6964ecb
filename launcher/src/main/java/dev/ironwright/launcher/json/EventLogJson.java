package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.invariants.reduction.EventLog;
import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.IoEvent.Parcel;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Reads and writes the event logs of the `reduce` command, with one JSON object per line.
///
/// `kind` is `receive`, `send`, `clock` (a clock read), `empty` (a non-blocking receive that
/// found nothing) or `initially` (a packet in flight at the start). Events have `host` and
/// `step`. Packets have `source`, `destination` and `message`; the endpoint equal to `host` is
/// optional.
public final class EventLogJson {

    private EventLogJson() {}

    /// Thrown if a line of an event log is not a valid event.
    public static final class UnreadableException extends RuntimeException {

        private static final long serialVersionUID = 1;

        UnreadableException(int line, String reason) {
            super("invalid event on line %d of the log: %s".formatted(line, reason));
        }
    }

    /// Returns true if the text starts like an event log rather than a trace.
    public static boolean isEventLog(String text) {
        try {
            return InputText.json(text.lines().findFirst().orElse("")) instanceof JsonObject first
                    && first.has("kind");
        } catch (JsonParseException _) {
            return false;
        }
    }

    /// Parses an event log.
    ///
    /// @throws UnreadableException if a line is not a valid event
    public static EventLog read(String text) {
        var initially = new HashSet<Parcel>();
        var events = new ArrayList<IoEvent>();
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                try {
                    var json = InputText.json(lines.get(i)).getAsJsonObject();
                    if (requiredText(json, "kind").equals("initially")) {
                        initially.add(parsePacket(json, "", ""));
                    } else {
                        events.add(parseEvent(json));
                    }
                } catch (JsonParseException | IllegalStateException | NumberFormatException e) {
                    throw new UnreadableException(
                            i + 1, InputText.excerpt(String.valueOf(e.getMessage())));
                }
            }
        }
        return new EventLog(initially, events);
    }

    private static IoEvent parseEvent(JsonObject json) {
        var host = requiredText(json, "host");
        int step = Integer.parseInt(requiredText(json, "step"));
        var kind = requiredText(json, "kind");
        return switch (kind) {
            case "receive" -> new IoEvent.Received(host, step, parsePacket(json, "", host));
            case "send" -> new IoEvent.Sent(host, step, parsePacket(json, host, ""));
            case "clock" -> new IoEvent.ReadClock(host, step);
            case "empty" -> new IoEvent.FoundNothing(host, step);
            default ->
                    throw new IllegalStateException(
                            "expected the kind receive, send, clock, empty or initially, but found "
                                    + kind);
        };
    }

    private static Parcel parsePacket(JsonObject json, String source, String destination) {
        return new Parcel(
                json.has("source") || source.isEmpty() ? requiredText(json, "source") : source,
                json.has("destination") || destination.isEmpty()
                        ? requiredText(json, "destination")
                        : destination,
                requiredText(json, "message"));
    }

    private static String requiredText(JsonObject json, String name) {
        JsonElement found = json.get(name);
        if (found == null) {
            throw new IllegalStateException(
                    "the key %s is missing; found only %s".formatted(name, json.keySet()));
        }
        return found.isJsonPrimitive() ? found.getAsString() : found.toString();
    }

    public static List<String> lines(EventLog log) {
        var lines = new ArrayList<String>();
        for (var packet : log.initially()) {
            lines.add(Json.write(new InitialPacket("initially", EventJson.PacketKeys.of(packet))));
        }
        log.events().forEach(event -> lines.add(Json.write(EventJson.of(event))));
        return lines;
    }

    record InitialPacket(String kind, EventJson.PacketKeys packet) {}
}
