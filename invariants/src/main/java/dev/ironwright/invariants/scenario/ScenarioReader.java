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
    private int lineIndex;

    private ScenarioReader(String file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    static Scenario read(String file, String text) {
        return new ScenarioReader(file, text.lines().map(String::stripTrailing).toList())
                .readScenario();
    }

    private Scenario readScenario() {
        var introLines = new ArrayList<String>();
        while (lineIndex < lines.size() && !lines.get(lineIndex).startsWith("model:")) {
            introLines.add(lines.get(lineIndex++));
        }
        if (lineIndex == lines.size()) {
            throw syntaxError(
                    Math.max(1, lineIndex),
                    "the scenario does not name a model; add a line such as `model:"
                            + " paxos` below the description");
        }
        var title = introLines.stream().filter(line -> !line.isBlank()).findFirst();
        if (title.isEmpty()) {
            throw syntaxError(1, "the scenario has no title; add one as the first line");
        }
        var model = valueAfter("model:");
        readHeader();
        while (lineIndex < lines.size()) {
            readBodyLine();
        }
        dropTrailingBlanks();
        var introduction = String.join("\n", introLines).strip();
        return new Scenario(
                file,
                title.get(),
                introduction.substring(title.get().strip().length()).strip(),
                model,
                settings,
                network,
                body);
    }

    private String valueAfter(String key) {
        var value = lines.get(lineIndex).substring(key.length()).strip();
        if (value.isEmpty()) {
            throw syntaxError(lineIndex + 1, "expected a value after " + key);
        }
        lineIndex++;
        return value;
    }

    private void readHeader() {
        while (lineIndex < lines.size()) {
            if (lines.get(lineIndex).startsWith("set:")) {
                setting();
            } else if (lines.get(lineIndex).startsWith("network:")) {
                network = Optional.of(network(lineIndex + 1, valueAfter("network:")));
            } else {
                break;
            }
        }
        while (lineIndex < lines.size() && lines.get(lineIndex).isBlank()) {
            lineIndex++;
        }
    }

    private void setting() {
        int lineNumber = lineIndex + 1;
        var setting = valueAfter("set:").split("=", 2);
        if (setting.length < 2) {
            throw syntaxError(lineNumber, "the setting has no value; write `set: name=value`");
        }
        settings.put(setting[0].strip(), decodeSetting(setting[1].strip()));
    }

    /// Decodes the value on a `set:` line of a scenario file. A quoted value that contains a
    /// backslash is unquoted and unescaped; any other value is returned unchanged.
    private static String decodeSetting(String encodedValue) {
        var quoted = QuotedText.PATTERN.matcher(encodedValue);
        return encodedValue.contains("\\") && quoted.matches()
                ? QuotedText.unescape(quoted.group(1))
                : encodedValue;
    }

    /// Encodes a bound's value on one line, quoting it only if it would not be read back
    /// unchanged.
    static String setting(String value) {
        return QuotedText.isPrintable(value) && decodeSetting(value).equals(value)
                ? value
                : QuotedText.quote(value);
    }

    private Network network(int lineNumber, String label) {
        return Arrays.stream(Network.values())
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow(() ->
                        syntaxError(
                                lineNumber,
                                "unknown network %s; use one of %s"
                                        .formatted(
                                                label,
                                                Arrays.stream(Network.values())
                                                        .map(Network::label)
                                                        .toList())));
    }

    private void readBodyLine() {
        int lineNumber = lineIndex + 1;
        var text = new StringBuilder(lines.get(lineIndex++));
        if (text.toString().startsWith("note:")) {
            for (int end = endOfNote(); lineIndex < end; lineIndex++) {
                text.append('\n').append(lines.get(lineIndex).strip());
            }
        }
        if (text.toString().startsWith("set:") || text.toString().startsWith("network:")) {
            throw syntaxError(
                    lineNumber,
                    "set: and network: are not allowed here; move the line directly below model:");
        }
        body.add(LineReader.read(file, lineNumber, text.toString()));
    }

    /// Returns the index of the first line after the current `note:`. A note continues over
    /// indented lines, including any blank lines between them.
    private int endOfNote() {
        int end = lineIndex;
        for (int next = lineIndex; next < lines.size(); next++) {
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

    private ScenarioException syntaxError(int line, String message) {
        return new ScenarioException(file, line, message);
    }
}
