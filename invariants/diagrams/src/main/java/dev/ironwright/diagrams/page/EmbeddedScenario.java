package dev.ironwright.diagrams.page;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.reports.LocalPaths;
import dev.ironwright.reports.itf.StoredPaths;

import java.io.IOException;
import java.nio.file.Path;

/// Stores a scenario in an exported page as escaped text, and reads it back.
public final class EmbeddedScenario {
    /// No other part of a page can contain this tag, because a model's text is always escaped.
    private static final String START_TAG = "<pre id=\"scenario-text\">";

    private static final String END_TAG = "</pre>";

    private EmbeddedScenario() {}

    /// Returns true if the name is that of an HTML page.
    public static boolean isPage(String fileName) {
        return FileNames.hasExtension(fileName, ".html")
                || FileNames.hasExtension(fileName, ".htm");
    }

    /// Returns the text of a scenario file, or of the scenario in an exported page.
    public static String read(Path file) throws IOException {
        if (!isPage(file.toString())) {
            return InputFileKind.SCENARIO.read(file);
        }
        var page = InputFileKind.TRACE.read(file);
        int start = page.indexOf(START_TAG);
        int end = start < 0 ? -1 : page.indexOf(END_TAG, start);
        if (end < 0) {
            throw new NoScenarioException();
        }
        return page.substring(start + START_TAG.length(), end)
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    /// Thrown for a page without a scenario, such as that of a proof.
    public static final class NoScenarioException extends IOException {
        private static final long serialVersionUID = 1;

        private NoScenarioException() {
            super(
                    "the page contains no scenario; export one from the Explore page, or with"
                            + " `scenario --save-as`");
        }
    }

    /// Returns the section of a page that holds its scenario.
    ///
    /// @param scenario names its model as the command line does
    public static String render(Scenario scenario, Path page) {
        var modelName = nameInPage(scenario.modelName(), page);
        var lines = Values.map(scenario.lines(), EmbeddedScenario::withoutPaths);
        var text = scenario.withModelName(modelName).withLines(lines).toText();
        var instructions =
                "To continue exploring, open this page in the Ironwright window. `./ironwright"
                        + " scenario PAGE.html` replays it in a terminal."
                        + (ModelPlace.isBuiltIn(modelName)
                                ? ""
                                : " Both run the model's code, so keep the page in the folder of"
                                        + " its files.");
        return Html.withCodeSpans(Html.element("p", instructions))
                + "<details><summary>Text of the scenario</summary>"
                + START_TAG
                + Html.escape(LocalPaths.removeFromCommands(text))
                + END_TAG
                + "</details>\n";
    }

    private static ScenarioLine withoutPaths(ScenarioLine line) {
        return line instanceof ScenarioLine.NoteLine(var number, var text)
                ? new ScenarioLine.NoteLine(number, LocalPaths.removeFromCommands(text))
                : line;
    }

    /// A page names none of its author's folders. If the path from the page to the model does, the
    /// model is expected in the page's folder.
    private static String nameInPage(String modelName, Path page) {
        if (ModelPlace.isBuiltIn(modelName)) {
            return modelName;
        }
        var argument = ModelArgument.split(new StoredPaths(page).nameInScenario(modelName));
        var location = argument.location().replace('\\', '/');
        var lastName = location.substring(location.lastIndexOf('/') + 1);
        boolean isFile =
                FileNames.hasExtension(lastName, ".java")
                        || FileNames.hasExtension(lastName, ".jar");
        var folder =
                isFile ? location.substring(0, location.length() - lastName.length()) : location;
        return argument.textAt(
                folder.matches("(\\.\\.?(/|$))*") ? location : isFile ? lastName : ".");
    }
}
