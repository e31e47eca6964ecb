package dev.ironwright.invariants.scenario;

import dev.ironwright.protocols.Network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses a scenario file into a [Scenario].
final class ScenarioReader {

    private final String file;
    private final List<String> lines;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<Line> body = new ArrayList<>();
    private Optional<Network> network = Optional.empty();
    private int at;

    private ScenarioReader(String file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    static Scenario read(String file, String text) {
        return new ScenarioReader(file, text.lines().map(String::stripTrailing).toList()).all();
    }

    private Scenario all() {
        var story = new ArrayList<String>();
        while (at < lines.size() && !lines.get(at).startsWith("model:")) {
            story.add(lines.get(at++));
        }
        if (at == lines.size()) {
            throw wrong(
                    Math.max(1, at),
                    "the scenario does not name a model; add a line such as `model:"
                            + " paxos` below the description");
        }
        var title = story.stream().filter(line -> !line.isBlank()).findFirst();
        if (title.isEmpty()) {
            throw wrong(1, "the scenario has no title; add one as the first line");
        }
        var model = after("model:");
        head();
        while (at < lines.size()) {
            bodyLine();
        }
        dropTrailingBlanks();
        var told = String.join("\n", story).strip();
        return new Scenario(
                file,
                title.get(),
                told.substring(title.get().strip().length()).strip(),
                model,
                settings,
                network,
                body);
    }

    private String after(String key) {
        var value = lines.get(at).substring(key.length()).strip();
        if (value.isEmpty()) {
            throw wrong(at + 1, "expected a value after " + key);
        }
        at++;
        return value;
    }

    private void head() {
        while (at < lines.size()) {
            if (lines.get(at).startsWith("set:")) {
                setting();
            } else if (lines.get(at).startsWith("network:")) {
                network = Optional.of(network(at + 1, after("network:")));
            } else {
                break;
            }
        }
        while (at < lines.size() && lines.get(at).isBlank()) {
            at++;
        }
    }

    private void setting() {
        int number = at + 1;
        var setting = after("set:").split("=", 2);
        if (setting.length < 2) {
            throw wrong(number, "the setting has no value; write `set: name=value`");
        }
        settings.put(setting[0].strip(), value(setting[1].strip()));
    }

    /// The value of a bound as [#setting] wrote it. Quotes without an escape in them are its own.
    private static String value(String written) {
        var quoted = QuotedText.PATTERN.matcher(written);
        return written.contains("\\") && quoted.matches()
                ? QuotedText.unescape(quoted.group(1))
                : written;
    }

    /// The value of a bound on one line: as it is, unless it would not come back so.
    static String setting(String value) {
        return QuotedText.isSeen(value) && value(value).equals(value)
                ? value
                : QuotedText.quote(value);
    }

    private Network network(int number, String label) {
        return Arrays.stream(Network.values())
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow(() ->
                        wrong(
                                number,
                                "unknown network %s; use one of %s"
                                        .formatted(
                                                label,
                                                Arrays.stream(Network.values())
                                                        .map(Network::label)
                                                        .toList())));
    }

    private void bodyLine() {
        int number = at + 1;
        var text = new StringBuilder(lines.get(at++));
        if (text.toString().startsWith("note:")) {
            for (int end = endOfNote(); at < end; at++) {
                text.append('\n').append(lines.get(at).strip());
            }
        }
        if (text.toString().startsWith("set:") || text.toString().startsWith("network:")) {
            throw wrong(
                    number,
                    "set: and network: are not allowed here; move the line directly below model:");
        }
        body.add(LineReader.read(file, number, text.toString()));
    }

    /// Returns the index after a note's last indented line. Blank lines may separate such lines.
    private int endOfNote() {
        int end = at;
        for (int next = at; next < lines.size(); next++) {
            if (lines.get(next).startsWith(" ")) {
                end = next + 1;
            } else if (!lines.get(next).isBlank()) {
                break;
            }
        }
        return end;
    }

    private void dropTrailingBlanks() {
        while (!body.isEmpty()
                && body.getLast() instanceof Line.Blank(var _, var text)
                && text.isEmpty()) {
            body.removeLast();
        }
    }

    private ScenarioException wrong(int line, String rule) {
        return new ScenarioException(file, line, rule);
    }
}
