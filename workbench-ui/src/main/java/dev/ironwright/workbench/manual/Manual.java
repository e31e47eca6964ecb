package dev.ironwright.workbench.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Converts the bundled Markdown manual to HTML for display in a browser.
public final class Manual {

    /// The pages by name, in the order in which one would read them.
    public static final List<String> PAGES =
            List.of(
                    "getting-started",
                    "tla",
                    "language",
                    "language-advanced",
                    "checking",
                    "analysis",
                    "window",
                    "running",
                    "cluster-configuration",
                    "key-value",
                    "failures",
                    "recovery",
                    "operations",
                    "conform",
                    "spark",
                    "build",
                    "upgrading",
                    "reference",
                    "limits",
                    "glossary",
                    "benchmarks",
                    "architecture",
                    "contributing");

    private static final List<String> PICTURES =
            List.of(
                    "first-counterexample.png",
                    "first-fix.png",
                    "window.png",
                    "picture-of-lock.svg",
                    "benchmarks-growth.svg");

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private final Source source;

    /// Opens a manual file by its name relative to `docs/`.
    @FunctionalInterface
    public interface Source {
        InputStream open(String name) throws IOException;
    }

    public Manual(Source source) {
        this.source = source;
    }

    /// The manual that comes with the program.
    public static Manual bundled() {
        return new Manual(name -> {
            var file = Manual.class.getResourceAsStream("pages/" + name);
            if (file == null) {
                throw new FileNotFoundException("This build is missing the manual page " + name);
            }
            return file;
        });
    }

    /// Writes the HTML pages and their images to a folder.
    public void writeTo(Path folder) throws IOException {
        for (var page : PAGES) {
            Files.writeString(folder.resolve(page + ".html"), html(page));
        }
        for (var picture : PICTURES) {
            try (var content = source.open(picture)) {
                Files.write(folder.resolve(picture), content.readAllBytes());
            }
        }
    }

    private String html(String page) throws IOException {
        try (var content = source.open(page + ".md")) {
            var text = new String(content.readAllBytes(), UTF_8);
            var tree = Parser.builder().extensions(EXTENSIONS).build().parse(text);
            tree.accept(new Links());
            var links = new StringBuilder();
            PAGES.forEach(each -> links.append("<a href=\"%s.html\">%1$s</a> ".formatted(each)));
            return header(page, links.toString())
                    + HtmlRenderer.builder().extensions(EXTENSIONS).build().render(tree);
        }
    }

    private static String header(String page, String links) {
        return """
        <!doctype html>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>Ironwright: %s</title>
        <style>
        :root { color-scheme: light dark; }
        body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
        nav a { margin-right: 1em; }
        table { border-collapse: collapse; }
        th, td { border: 1px solid #8886; padding: .3em .6em; vertical-align: top; }
        pre { background: #8882; padding: .8em; overflow: auto; }
        code { font-size: .92em; }
        img { max-width: 100%%; }
        </style>
        <nav>%s</nav>
        """
                .formatted(page, links);
    }

    /// Rewrites links between manual pages to HTML, and turns links to other files into plain
    /// text.
    private static final class Links extends AbstractVisitor {

        @Override
        public void visit(Link link) {
            var destination = link.getDestination();
            var page = destination.replaceFirst("\\.md(#.*)?$", "");
            if (PAGES.contains(page)) {
                link.setDestination(destination.replaceFirst("\\.md", ".html"));
            } else if (!destination.startsWith("#") && !destination.startsWith("https:")) {
                unlink(link);
            }
        }

        private static void unlink(Link link) {
            Node child = link.getFirstChild();
            while (child != null) {
                var next = child.getNext();
                link.insertBefore(child);
                child = next;
            }
            link.unlink();
        }
    }
}
