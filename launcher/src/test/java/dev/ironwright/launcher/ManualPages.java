package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.CharMatcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the examples of the manual, and compares them with a command's output.
final class ManualPages {
    private ManualPages() {}

    /// Returns the section of a page that has this second-level heading, with its subsections.
    static String section(String page, String heading) throws IOException {
        var text = read(page);
        int start = text.indexOf("\n## " + heading + "\n");
        assertTrue(start >= 0, () -> page + " has no section " + heading);
        int end = text.indexOf("\n## ", start + 1);
        return text.substring(start, end < 0 ? text.length() : end);
    }

    private static String read(String page) throws IOException {
        var file = Path.of(System.getProperty("tests.root"), "docs", page + ".md");
        return Files.readString(file).replace("\r", "");
    }

    /// Returns the contents of a page's fenced blocks in one language.
    static List<String> codeBlocks(String page, String language) throws IOException {
        return codeBlocksIn(read(page), language);
    }

    /// Returns the contents of a text's fenced blocks in one language.
    static List<String> codeBlocksIn(String text, String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /// Returns whether `text` contains an excerpt, in which `…` stands for any text. White space
    /// is ignored.
    static boolean containsExcerpt(String text, String excerpt) {
        var compactText = CharMatcher.whitespace().removeFrom(text);
        int position = 0;
        for (var part : CharMatcher.whitespace().removeFrom(excerpt).split("…", -1)) {
            int start = compactText.indexOf(part, position);
            if (start < 0) {
                return false;
            }
            position = start + part.length();
        }
        return true;
    }

    static void assertPrints(String excerpt, Run run) {
        assertTrue(containsExcerpt(run.out() + run.err(), excerpt), () -> excerpt + "\n" + run);
    }
}
