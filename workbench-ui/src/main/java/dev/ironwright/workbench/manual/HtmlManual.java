package dev.ironwright.workbench.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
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
import java.util.Set;
import java.util.TreeSet;

/// Converts the bundled Markdown manual to HTML for display in a browser.
public final class HtmlManual {

    /// The pages by name, in the order of the index. The pages in `docs/internals` are for
    /// maintainers, and are not bundled.
    public static final List<String> PAGE_NAMES =
            List.of(
                    "README",
                    "getting-started",
                    "tla",
                    "view-changes",
                    "teaching",
                    "stronger-claims",
                    "large-models",
                    "liveness",
                    "proofs",
                    "advanced-proofs",
                    "testing",
                    "exporting",
                    "applications",
                    "operations",
                    "language",
                    "search-reference",
                    "proof-reference",
                    "guarantees",
                    "server-reference",
                    "recovery",
                    "reference",
                    "window",
                    "troubleshooting",
                    "benchmarks",
                    "upgrading",
                    "api");

    private static final String IMAGE_FOLDER = "images/";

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

    /// Writes the HTML pages, and the images that they show, to a folder.
    public void writeTo(Path folder) throws IOException {
        var parser = Parser.builder().extensions(MARKDOWN_EXTENSIONS).build();
        var renderer = HtmlRenderer.builder().extensions(MARKDOWN_EXTENSIONS).build();
        var images = new ImageCollector();
        for (var pageName : PAGE_NAMES) {
            var document = parser.parse(new String(read(pageName + ".md"), UTF_8));
            document.accept(images);
            document.accept(new LinkRewriter());
            Files.writeString(
                    folder.resolve(pageName + ".html"),
                    htmlHeader(pageName) + renderer.render(document));
        }
        Files.createDirectories(folder.resolve(IMAGE_FOLDER));
        for (var fileName : images.fileNames) {
            Files.write(folder.resolve(fileName), read(fileName));
        }
    }

    private byte[] read(String fileName) throws IOException {
        try (var inputStream = fileSource.open(fileName)) {
            return inputStream.readAllBytes();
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

    /// Collects the names of the manual's own images.
    private static final class ImageCollector extends AbstractVisitor {
        private final Set<String> fileNames = new TreeSet<>();

        @Override
        public void visit(Image image) {
            if (image.getDestination().startsWith(IMAGE_FOLDER)) {
                fileNames.add(image.getDestination());
            }
        }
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
