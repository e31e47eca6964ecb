package dev.ironwright.workbench.trace.detail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

class CodeListingTest {

    private static List<CodeListing.Row> layOut(String text, int columns) {
        var file = new SourceFile("A.java", text);
        return CodeListing.layOut(
                Explanation.plain("A", new Span(file, 1, file.lines().size())),
                ChangedLines.NONE,
                columns);
    }

    @Test
    void wrappedLineContinuesToTheRightOfItsStart() {
        var guard = "if (ballot <= promised) return skip(\"is stale\");";
        var rows = layOut("\tvoid f() {\r\n\t\t" + guard + "\r\n\t}", 40);
        assertEquals(
                List.of(
                        "void f() {",
                        "  if (ballot <= promised)",
                        "      return skip(\"is stale\");",
                        "}"),
                rows.stream().map(CodeListing.Row::text).toList());
        assertEquals(List.of(1, 2, 2, 3), rows.stream().map(CodeListing.Row::line).toList());
    }

    @Test
    void everyWidthKeepsAllCharactersInView() {
        var text =
                "a\n"
                        + " ".repeat(90)
                        + "call("
                        + "x".repeat(70)
                        + ", y).then(z) && \"😀😀😀\" != w;";
        for (int columns = 24; columns < 100; columns++) {
            var joined = new StringBuilder();
            for (var row : layOut(text, columns)) {
                assertTrue(row.text().length() <= columns, row::text);
                assertEquals(row.text().length(), row.styles().size());
                joined.append(row.text().replace(" ", ""));
            }
            assertEquals(text.replaceAll("\\s", ""), joined.toString());
        }
    }

    @Test
    void listingOpensAtAChangeOrElseAtTheEndOfThePath() {
        var file = new SourceFile("A.java", "a\n".repeat(30));
        var lines =
                IntStream.rangeClosed(1, 30)
                        .mapToObj(i ->
                                new Explanation.Line(
                                        i,
                                        "a",
                                        i <= 20 ? List.of(new Explanation.Range(0, 1)) : List.of(),
                                        List.of()))
                        .toList();
        var path = new Explanation(List.of(new Explanation.Excerpt("f", file, lines)));
        assertEquals(
                14,
                CodeListing.firstRowToShow(
                        CodeListing.layOut(path, ChangedLines.NONE, 40), 6, true));

        var original = new SourceFile("A.java", "a\n".repeat(8) + "guard\n" + "a\n".repeat(22));
        var rows =
                CodeListing.layOut(
                        path, ChangedLines.between(List.of(original), List.of(file)), 40);
        assertEquals("guard", rows.get(CodeListing.firstRowToShow(rows, 6, true) + 2).text());
    }
}
