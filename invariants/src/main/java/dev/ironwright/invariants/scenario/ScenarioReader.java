package dev.ironwright.invariants.scenario;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.internal.Spaces;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses a scenario file into a [Scenario].
final class ScenarioReader {

    private final String fileName;
    private final List<String> lines;
    private final Map<String, String> boundSettings = new LinkedHashMap<>();
    private final List<ScenarioLine> bodyLines = new ArrayList<>();
    private Optional<Network> network = Optional.empty();
    private int lineIndex;

    private ScenarioReader(String fileName, List<String> lines) {
        this.fileName = fileName;
        this.lines = lines;
    }

    static Scenario read(String fileName, String text) {
        return new ScenarioReader(fileName, text.lines().map(Spaces::normalizeMargins).toList())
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
        var modelName = readValueAfter("model:");
        readHeader();
        while (lineIndex < lines.size()) {
            readBodyLine();
        }
        dropTrailingBlanks();
        var introduction = String.join("\n", introLines).strip();
        return new Scenario(
                fileName,
                title.get(),
                introduction.substring(title.get().strip().length()).strip(),
                modelName,
                boundSettings,
                network,
                bodyLines);
    }

    private String readValueAfter(String linePrefix) {
        var value = Spaces.strip(lines.get(lineIndex).substring(linePrefix.length()));
        if (value.isEmpty()) {
            throw syntaxError(lineIndex + 1, "expected a value after " + linePrefix);
        }
        lineIndex++;
        return value;
    }

    private void readHeader() {
        while (lineIndex < lines.size()) {
            if (lines.get(lineIndex).startsWith("set:")) {
                readSettingLine();
            } else if (lines.get(lineIndex).startsWith("network:")) {
                network = Optional.of(parseNetwork(lineIndex + 1, readValueAfter("network:")));
            } else {
                break;
            }
        }
        while (lineIndex < lines.size() && lines.get(lineIndex).isBlank()) {
            lineIndex++;
        }
    }

    private void readSettingLine() {
        int lineNumber = lineIndex + 1;
        var nameAndValue = readValueAfter("set:").split("=", 2);
        if (nameAndValue.length < 2) {
            throw syntaxError(lineNumber, "the setting has no value; write `set: name=value`");
        }
        boundSettings.put(
                Spaces.strip(nameAndValue[0]), decodeSetting(Spaces.strip(nameAndValue[1])));
    }

    /// Decodes the value on a `set:` line of a scenario file. A quoted value that contains a
    /// backslash is unquoted and unescaped; any other value is returned unchanged.
    private static String decodeSetting(String encodedValue) {
        var quotedMatcher = QuotedText.QUOTED_STRING_PATTERN.matcher(encodedValue);
        return encodedValue.contains("\\") && quotedMatcher.matches()
                ? QuotedText.unescape(quotedMatcher.group(1))
                : encodedValue;
    }

    /// Encodes a bound's value on one line, quoting it only if it would not be read back
    /// unchanged.
    static String encodeSetting(String value) {
        return QuotedText.isPrintable(value) && decodeSetting(value).equals(value)
                ? value
                : QuotedText.quote(value);
    }

    private Network parseNetwork(int lineNumber, String networkLabel) {
        return Arrays.stream(Network.values())
                .filter(networkKind -> networkKind.label().equals(networkLabel))
                .findFirst()
                .orElseThrow(() ->
                        syntaxError(
                                lineNumber,
                                "unknown network %s; use one of %s"
                                        .formatted(
                                                networkLabel,
                                                Arrays.stream(Network.values())
                                                        .map(Network::label)
                                                        .toList())));
    }

    private void readBodyLine() {
        int lineNumber = lineIndex + 1;
        var text = new StringBuilder(lines.get(lineIndex++));
        if (text.toString().startsWith("note:")) {
            for (int noteEndIndex = noteEndIndex(); lineIndex < noteEndIndex; lineIndex++) {
                text.append('\n').append(lines.get(lineIndex).strip());
            }
        }
        if (text.toString().startsWith("set:") || text.toString().startsWith("network:")) {
            throw syntaxError(
                    lineNumber,
                    "set: and network: are not allowed here; move the line directly below model:");
        }
        bodyLines.add(ScenarioLineParser.parseLine(fileName, lineNumber, text.toString()));
    }

    /// Returns the index of the first line after the current `note:`. A note continues over
    /// indented lines, including any blank lines between them.
    private int noteEndIndex() {
        int noteEndIndex = lineIndex;
        for (int nextLineIndex = lineIndex; nextLineIndex < lines.size(); nextLineIndex++) {
            if (lines.get(nextLineIndex).startsWith(" ")) {
                noteEndIndex = nextLineIndex + 1;
            } else if (!lines.get(nextLineIndex).isBlank()) {
                break;
            }
        }
        return noteEndIndex;
    }

    private void dropTrailingBlanks() {
        while (!bodyLines.isEmpty()
                && bodyLines.getLast() instanceof ScenarioLine.BlankOrComment(var _, var text)
                && text.isEmpty()) {
            bodyLines.removeLast();
        }
    }

    private ScenarioSyntaxException syntaxError(int lineNumber, String message) {
        return new ScenarioSyntaxException(fileName, lineNumber, message);
    }
}
