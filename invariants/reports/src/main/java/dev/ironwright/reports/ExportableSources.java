package dev.ironwright.reports;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Selects the source files that an export may contain.
public final class ExportableSources {

    private static final Pattern SOLUTION_MARKER = Pattern.compile("(?m)^\\h*//\\h*gap:");

    private ExportableSources() {}

    /// Returns a model's files, except for a lab's hidden files and those with marked solutions.
    public static List<SourceFile> of(Loaded model) {
        return Values.filter(model.sources().files(), file -> !isSecret(file));
    }

    /// Returns true if any of a model's files is in the folder of a lab.
    public static boolean belongsToLab(Loaded model) {
        return model.sources().files().stream().anyMatch(file -> isInLab(file, _ -> true));
    }

    private static boolean isSecret(SourceFile source) {
        boolean hasSolution = SOLUTION_MARKER.matcher(source.text()).find();
        return isInLab(source, entry -> hasSolution || entry.equalsIgnoreCase("hidden"));
    }

    /// @param entryFilter selects by name among the files and folders directly in a lab's folder
    private static boolean isInLab(SourceFile source, Predicate<String> entryFilter) {
        var file = new File(source.name());
        if (!file.exists() && !file.isAbsolute()) {
            return false;
        }
        try {
            for (var path = file.getCanonicalFile();
                    path.getParent() != null;
                    path = path.getParentFile()) {
                if (entryFilter.test(path.getName())
                        && new File(path.getParent(), "lab.json").exists()) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /// Returns the path of a file below its source root, which the file's package determines.
    public static String pathOf(SourceFile file) {
        var packageName = new SourceOutline(file).packageName();
        return (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/")
                + file.simpleName();
    }
}
