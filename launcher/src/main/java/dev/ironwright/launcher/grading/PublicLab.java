package dev.ironwright.launcher.grading;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The part of a lab that students can grade themselves: the levels and hints that depend only
/// on the handout.
///
/// A student archive stores it as a complete lab in [#FOLDER], with its own copy of the handout.
/// Students edit `handout/`, and grading compares their work with the original.
public final class PublicLab {

    static final String FOLDER = ".grading";

    private static final String OWN_MODEL = "own-model";
    private static final String POINTS = "points";
    private static final String LEVELS = "levels";
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final Lab lab;
    private final Set<String> packedPaths;
    private final List<SourceFile> sources;
    private final JsonObject definition;
    private final List<String> notes = new ArrayList<>();

    /// @param packedPaths the paths of the files that students receive
    /// @param sources the Java files among them
    PublicLab(Lab lab, Set<String> packedPaths, List<SourceFile> sources) throws IOException {
        this.lab = lab;
        this.packedPaths = Set.copyOf(packedPaths);
        this.sources = List.copyOf(sources);
        this.definition = parse(lab.folder());
        var levels = new JsonArray();
        int points = 0;
        for (int i = 0; i < lab.levels().size(); i++) {
            var level = lab.levels().get(i);
            var json = definition.getAsJsonArray(LEVELS).get(i).getAsJsonObject();
            if (!level.hidden() && restrict(level, json)) {
                removeHiddenHints(level, json);
                levels.add(json);
                points += json.get(POINTS).getAsInt();
            } else {
                notes.add("Not included: the level \"%s\".".formatted(level.name()));
            }
        }
        definition.add(LEVELS, levels);
        if (points < lab.points()) {
            definition.addProperty(
                    "title",
                    "%s (public levels, worth %d of the lab's %d)"
                            .formatted(lab.title(), points, lab.points()));
        }
        notes.add(
                levels.isEmpty()
                        ? "Students cannot grade this lab, because every level needs hidden files."
                        : "Students can grade %d of %d points with ./ironwright grade . %s"
                                .formatted(points, lab.points(), submission()));
    }

    /// Reads the lab in an unpacked student archive.
    static Lab read(Path archive) throws IOException {
        var folder = archive.resolve(FOLDER);
        if (Files.isRegularFile(folder.resolve(Lab.FILE))
                && new JsonArray().equals(parse(folder).get(LEVELS))) {
            throw new LabException(
                    "this lab has no public levels; only the instructor can grade it");
        }
        return Lab.read(folder);
    }

    /// Tests whether a lab was read from a student archive.
    public static boolean isPublic(Lab lab) {
        return lab.folder().endsWith(FOLDER);
    }

    /// Returns the contents of the students' `lab.json`.
    String json() {
        return GSON.toJson(definition) + "\n";
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    private String submission() {
        return lab.files().stream().allMatch(file -> packedPaths.contains("handout/" + file))
                ? "handout"
                : ".";
    }

    private static JsonObject parse(Path folder) throws IOException {
        var file = folder.resolve(Lab.FILE);
        var text = TextFile.read(file);
        // Reports syntax errors with the file's name.
        var _ = new LabJson(file.toString(), text);
        return JsonParser.parseString(text).getAsJsonObject();
    }

    /// Removes references to instructor-only files from a level's JSON definition. Returns
    /// true if the level can still be graded without those files.
    private boolean restrict(Level level, JsonObject json) {
        return switch (level.task()) {
            case Task.Model _ -> true;
            case Task.Questions(var file) -> packedPaths.contains("handout/" + file);
            case Task.Claims claims -> restrictVariants(level, claims, json);
            case Task.Execution task -> restrictModel(task.model(), json);
        };
    }

    private boolean restrictVariants(Level level, Task.Claims claims, JsonObject json) {
        var bugs = claims.bugs().stream().filter(this::isPublicVariant).toList();
        var correctVariants = claims.right().stream().filter(this::isPublicVariant).toList();
        long points = (long) level.points() * bugs.size() / claims.bugs().size();
        json.add("bugs", GSON.toJsonTree(bugs));
        json.add("right", GSON.toJsonTree(correctVariants));
        json.addProperty(POINTS, points);
        return points > 0;
    }

    private boolean isPublicVariant(String name) {
        var path = Pattern.compile("handout/([^/]*\\.)?" + Pattern.quote(name) + "\\.variant");
        return packedPaths.stream().anyMatch(path.asMatchPredicate());
    }

    private boolean restrictModel(String model, JsonObject json) {
        if (model.contains("*")) {
            // Each student receives only their own model, separately from the archive.
            var studentModelPath = OWN_MODEL + model.substring(model.lastIndexOf('*') + 1);
            json.addProperty("model", "../" + studentModelPath);
            notes.add(
                    "Students must copy their own model to %s, next to lab.md."
                            .formatted(studentModelPath));
            return true;
        }
        if (ModelPlace.isBuiltIn(model)) {
            return true;
        }
        var pathAndVariant = model.replaceFirst("^\\./", "").split(":", 2);
        var path = pathAndVariant[0].replaceFirst("/$", "");
        return packedPaths.stream().anyMatch(file -> (file + "/").startsWith(path + "/"))
                && (pathAndVariant.length == 1 || isPublicVariant(pathAndVariant[1]));
    }

    /// Removes the hints about claims and bugs that are hidden from students, because these
    /// hints would reveal them.
    private void removeHiddenHints(Level level, JsonObject json) {
        var variants =
                lab.levels().stream()
                        .flatMap(each ->
                                each.task() instanceof Task.Claims(var bugs, var correctVariants)
                                        ? Stream.concat(bugs.stream(), correctVariants.stream())
                                        : Stream.empty())
                        .toList();
        for (var key : level.hints().keySet()) {
            if ((variants.contains(key) && !isPublicVariant(key))
                    || (declares(lab.hidden(), key) && !declares(sources, key))) {
                json.getAsJsonObject("hints").remove(key);
            }
        }
    }

    private static boolean declares(List<SourceFile> files, String record) {
        var declaration = Pattern.compile("\\brecord\\s+" + Pattern.quote(record) + "\\b");
        return files.stream().anyMatch(file -> declaration.matcher(file.text()).find());
    }
}
