package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.comments.Comment;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A parsed doc comment.
///
/// @param prose the lines before the first `@` tag
/// @param parameters the lines of each `@param` tag, by parameter name
public record Doc(List<String> prose, Map<String, List<String>> parameters) {

    public static final Doc NONE = new Doc(List.of(), Map.of());

    /// Returns a declaration's doc comment, or [#NONE] if it has none.
    public static Doc of(Node declaration) {
        return declaration
                .getComment()
                .filter(comment -> comment.isMarkdownComment() || comment.isJavadocComment())
                .map(Doc::parse)
                .orElse(NONE);
    }

    /// Creates a doc comment with the given description.
    public static Doc of(String... descriptionLines) {
        return new Doc(List.of(descriptionLines), Map.of());
    }

    public boolean isEmpty() {
        return prose.isEmpty();
    }

    /// Returns the description and tags as `///` lines.
    public List<String> commentWithTags() {
        var lines = new ArrayList<>(comment());
        var separatorLines =
                parameters.isEmpty() || lines.isEmpty() ? List.<String>of() : List.of("///");
        lines.addAll(separatorLines);
        parameters.forEach((name, description) -> {
            lines.add("/// @param %s %s".formatted(name, description.getFirst()));
            description.stream().skip(1).forEach(line -> lines.add("///     " + line));
        });
        return lines;
    }

    /// Returns this doc comment, or one with the given description if this one is empty.
    public Doc or(String... descriptionLines) {
        return isEmpty() ? of(descriptionLines) : this;
    }

    /// Returns the description as `///` lines.
    public List<String> comment() {
        return prose.stream().map(line -> line.isEmpty() ? "///" : "/// " + line).toList();
    }

    /// Returns the description capitalized and with final punctuation.
    public Doc sentence() {
        if (isEmpty()) {
            return this;
        }
        var lines = new ArrayList<>(prose);
        var firstLine = lines.getFirst();
        lines.set(0, Character.toUpperCase(firstLine.charAt(0)) + firstLine.substring(1));
        var lastLine = lines.getLast();
        lines.set(lines.size() - 1, lastLine.matches(".*[.!?]") ? lastLine : lastLine + ".");
        return new Doc(lines, Map.of());
    }

    /// Returns a parameter's description as a separate doc comment.
    public Doc parameter(String name) {
        return new Doc(parameters.getOrDefault(name, List.of()), Map.of());
    }

    private static Doc parse(Comment comment) {
        var descriptionLines = new ArrayList<String>();
        var parameterDocs = new LinkedHashMap<String, List<String>>();
        List<String> currentSection = descriptionLines;
        for (var line : strippedLines(comment)) {
            if (line.startsWith("@")) {
                currentSection = new ArrayList<>();
                var tagTokens = line.split("\\s+", 3);
                if (tagTokens[0].equals("@param") && tagTokens.length == 3) {
                    parameterDocs.put(tagTokens[1], currentSection);
                    line = tagTokens[2];
                }
            }
            currentSection.add(parameterDocs.isEmpty() ? line : line.strip());
        }
        parameterDocs.replaceAll((_, lines) -> trimBlankLines(lines));
        return new Doc(trimBlankLines(descriptionLines), parameterDocs);
    }

    private static List<String> strippedLines(Comment comment) {
        return comment.asString()
                .lines()
                .map(line -> line.strip().replaceFirst("^(/{3} ?|/\\*\\* ?|\\*/|\\* ?)", ""))
                .map(line -> line.replaceFirst("\\s*\\*/$", "").stripTrailing())
                .toList();
    }

    private static List<String> trimBlankLines(List<String> lines) {
        int startIndex = 0;
        int endIndex = lines.size();
        while (startIndex < endIndex && lines.get(startIndex).isEmpty()) {
            startIndex++;
        }
        while (endIndex > startIndex && lines.get(endIndex - 1).isEmpty()) {
            endIndex--;
        }
        return List.copyOf(lines.subList(startIndex, endIndex));
    }
}
