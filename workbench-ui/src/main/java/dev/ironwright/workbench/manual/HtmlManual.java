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
public final class HtmlManual {

    /// The pages by name, in the order in which one would read them.
    public static final List<String> PAGE_NAMES =
            List.of(
                    "README",
                    "getting-started",
                    "tla",
                    "choosing",
                    "troubleshooting",
                    "view-changes",
                    "teaching",
                    "failover",
                    "checking",
                    "traces",
                    "scenarios",
                    "refinement",
                    "liveness",
                    "stalls",
                    "byzantine",
                    "mutation",
                    "large-models",
                    "spark",
                    "proofs",
                    "quorum-proofs",
                    "leases",
                    "contracts",
                    "liveness-proofs",
                    "induction",
                    "build",
                    "existing-code",
                    "conform",
                    "running",
                    "library",
                    "embedding",
                    "optimizing",
                    "changing-a-model",
                    "key-value",
                    "operations",
                    "upgrading",
                    "language",
                    "language-advanced",
                    "annotations",
                    "glossary",
                    "search-reference",
                    "proof-reference",
                    "lemma-search",
                    "limits",
                    "benchmarks",
                    "window",
                    "reference",
                    "formats",
                    "api",
                    "server-reference",
                    "code-proof",
                    "library-reference",
                    "cluster-configuration",
                    "failures",
                    "recovery",
                    "schemas",
                    "key-value-reference",
                    "architecture",
                    "contributing");

    private static final List<String> IMAGE_FILE_NAMES =
            List.of(
                    "first-counterexample.png",
                    "first-fix.png",
                    "failover-counterexample.png",
                    "failover-proof.png",
                    "failover-cluster.png",
                    "window.png",
                    "stall.png",
                    "view-change.png",
                    "view-change-healed.png",
                    "lecture.png",
                    "lab-counterexample.png",
                    "picture-of-lock.svg",
                    "trace-of-lock.svg",
                    "states-of-lock.svg");

    private static final List<Extension> MARKDOWN_EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private final ManualFileSource fileSource;

    /// Opens a manual file by its name relative to `docs/`.
    @FunctionalInterface
    public interface ManualFileSource {
        InputStream open(String fileName) throws IOException;
    }

    public HtmlManual(ManualFileSource fileSource) {
        this.fileSource = fileSource;
    }

    /// The manual that comes with the program.
    public static HtmlManual bundled() {
        return new HtmlManual(fileName -> {
            var resourceStream = HtmlManual.class.getResourceAsStream("pages/" + fileName);
            if (resourceStream == null) {
                throw new FileNotFoundException(
                        "This build is missing the manual page " + fileName);
            }
            return resourceStream;
        });
    }

    /// Writes the HTML pages and their images to a folder.
    public void writeTo(Path folder) throws IOException {
        for (var pageName : PAGE_NAMES) {
            Files.writeString(folder.resolve(pageName + ".html"), renderHtml(pageName));
        }
        for (var imageName : IMAGE_FILE_NAMES) {
            try (var inputStream = fileSource.open(imageName)) {
                Files.write(folder.resolve(imageName), inputStream.readAllBytes());
            }
        }
    }

    private String renderHtml(String pageName) throws IOException {
        try (var inputStream = fileSource.open(pageName + ".md")) {
            var markdown = new String(inputStream.readAllBytes(), UTF_8);
            var document = Parser.builder().extensions(MARKDOWN_EXTENSIONS).build().parse(markdown);
            document.accept(new LinkRewriter());
            return htmlHeader(pageName)
                    + HtmlRenderer.builder()
                            .extensions(MARKDOWN_EXTENSIONS)
                            .build()
                            .render(document);
        }
    }

    private static String htmlHeader(String pageName) {
        return """
        <!doctype html>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>Ironwright: %s</title>
        <style>
        :root { color-scheme: light dark; }
        body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
        table { border-collapse: collapse; }
        th, td { border: 1px solid #8886; padding: .3em .6em; vertical-align: top; }
        pre { background: #8882; padding: .8em; overflow: auto; }
        code { font-size: .92em; }
        img { max-width: 100%%; }
        </style>
        <nav><a href="README.html">Contents</a></nav>
        """
                .formatted(pageName);
    }

    /// Rewrites links between manual pages to HTML, and turns links to other files into plain
    /// text.
    private static final class LinkRewriter extends AbstractVisitor {

        @Override
        public void visit(Link link) {
            var destination = link.getDestination();
            var pageName = destination.replaceFirst("\\.md(#.*)?$", "");
            if (PAGE_NAMES.contains(pageName)) {
                link.setDestination(destination.replaceFirst("\\.md", ".html"));
            } else if (!destination.startsWith("#") && !destination.startsWith("https:")) {
                replaceLinkWithText(link);
            }
        }

        private static void replaceLinkWithText(Link link) {
            Node child = link.getFirstChild();
            while (child != null) {
                var nextChild = child.getNext();
                link.insertBefore(child);
                child = nextChild;
            }
            link.unlink();
        }
    }
}
