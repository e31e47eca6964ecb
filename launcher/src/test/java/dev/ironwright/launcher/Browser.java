package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs a script in an exported page, in a headless Chromium that is kept off the network.
record Browser(Path executable) {

    private static final List<String> OPTIONS =
            List.of(
                    "--headless",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--no-proxy-server",
                    "--host-resolver-rules=MAP * ~NOTFOUND",
                    "--window-size=1366,768",
                    "--dump-dom");

    /// Skips the test if the `PATH` has no browser, unless `-Dtests.browser=required` is set.
    static Browser find() {
        var browser =
                Stream.of("google-chrome", "chromium", "chromium-browser")
                        .flatMap(name ->
                                Splitter.on(File.pathSeparator)
                                        .splitToStream(System.getenv("PATH"))
                                        .map(folder -> new File(folder, name)))
                        .filter(File::canExecute)
                        .findFirst();
        assumeTrue(
                browser.isPresent() || "required".equals(System.getProperty("tests.browser")),
                "Chromium is not installed");
        return new Browser(
                browser.orElseThrow(() ->
                                new AssertionError("no browser on the PATH; install chromium"))
                        .toPath());
    }

    /// Returns the object that a function body returns, after the page's own script has run.
    JsonObject evaluate(Path page, String functionBody) throws IOException, InterruptedException {
        var script =
                """
                <script>
                let result;
                try { result = (() => { %s })(); } catch (error) { result = {error: error.stack}; }
                document.body.dataset.result = encodeURIComponent(JSON.stringify(result));
                </script>
                """
                        .formatted(functionBody);
        var folder = Files.createTempDirectory(page.getParent(), "browser");
        var copy = Files.writeString(folder.resolve("page.html"), Files.readString(page) + script);
        var command =
                new ArrayList<>(
                        List.of(
                                executable.toString(),
                                "--user-data-dir=" + folder.resolve("profile")));
        command.addAll(OPTIONS);
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        command.add(copy.toUri().toString());
        var output = folder.resolve("dom");
        var errors = folder.resolve("errors");
        var process =
                new ProcessBuilder(command)
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the browser did not exit");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        var match = Pattern.compile("data-result=\"([^\"]*)\"").matcher(Files.readString(output));
        assertTrue(match.find(), Files.readString(errors));
        var result =
                JsonParser.parseString(URLDecoder.decode(match.group(1), StandardCharsets.UTF_8))
                        .getAsJsonObject();
        assertFalse(result.has("error"), result::toString);
        return result;
    }
}
