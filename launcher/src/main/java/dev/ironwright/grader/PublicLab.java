package dev.ironwright.grader;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.internal.Spaces;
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
/// A student archive stores it as a complete lab in [#GRADING_FOLDER], with its own copy of the
/// handout. Students edit `handout/`, and grading compares their work with the original.
public final class PublicLab {

    static final String GRADING_FOLDER = ".grading";

    private static final String STUDENT_MODEL_NAME = "own-model";
    private static final String POINTS_KEY = "points";
    private static final String LEVELS_KEY = "levels";
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final CourseLab lab;
    private final Set<String> packedPaths;
    private final List<SourceFile> publicSources;
    private final JsonObject labDefinition;
    private final List<String> instructorNotes = new ArrayList<>();

    /// @param packedPaths the paths of the files that students receive
    /// @param publicSources the Java files among them
    PublicLab(CourseLab lab, Set<String> packedPaths, List<SourceFile> publicSources)
            throws IOException {
        this.lab = lab;
        this.packedPaths = Set.copyOf(packedPaths);
        this.publicSources = List.copyOf(publicSources);
        this.labDefinition = parseDefinition(lab.folder());
        var publicLevels = new JsonArray();
        int publicPoints = 0;
        for (int i = 0; i < lab.levels().size(); i++) {
            var level = lab.levels().get(i);
            var levelJson = labDefinition.getAsJsonArray(LEVELS_KEY).get(i).getAsJsonObject();
            if (!level.usesHiddenClaims() && restrictToPublicFiles(level, levelJson)) {
                removeHiddenHints(level, levelJson);
                publicLevels.add(levelJson);
                publicPoints += levelJson.get(POINTS_KEY).getAsInt();
            } else {
                instructorNotes.add("Not included: the level \"%s\".".formatted(level.name()));
            }
        }
        labDefinition.add(LEVELS_KEY, publicLevels);
        if (publicPoints < lab.totalPoints()) {
            labDefinition.addProperty(
                    "title",
                    "%s (public levels, worth %s of the lab's %s)"
                            .formatted(lab.title(), publicPoints, lab.totalPoints()));
        }
        instructorNotes.add(
                publicLevels.isEmpty()
                        ? "Students cannot grade this lab, because every level needs hidden files."
                        : "Students can grade %s of %s points with ./ironwright grade . %s"
                                .formatted(
                                        publicPoints,
                                        lab.totalPoints(),
                                        Shell.current().quote(submissionFolder())));
    }

    /// Reads the lab in an unpacked student archive.
    static CourseLab read(Path unpackedArchive) throws IOException {
        var folder = unpackedArchive.resolve(GRADING_FOLDER);
        if (Files.isRegularFile(folder.resolve(CourseLab.DEFINITION_FILE))
                && new JsonArray().equals(parseDefinition(folder).get(LEVELS_KEY))) {
            throw new LabException(
                    "this lab has no public levels; only the instructor can grade it");
        }
        return CourseLab.read(folder);
    }

    /// Tests whether a lab was read from a student archive.
    public static boolean isPublic(CourseLab lab) {
        return lab.folder().endsWith(GRADING_FOLDER);
    }

    /// Returns the contents of the students' `lab.json`.
    String toJson() {
        return GSON.toJson(labDefinition) + "\n";
    }

    List<String> instructorNotes() {
        return List.copyOf(instructorNotes);
    }

    private String submissionFolder() {
        return lab.requiredFileNames().stream()
                        .allMatch(file -> packedPaths.contains("handout/" + file))
                ? "handout"
                : ".";
    }

    private static JsonObject parseDefinition(Path folder) throws IOException {
        var file = folder.resolve(CourseLab.DEFINITION_FILE);
        var text = TextFile.read(file);
        // Reports syntax errors with the file's name.
        var _ = new LabJsonParser(file.toString(), text);
        return JsonParser.parseString(Spaces.normalizeOutsideQuotes(text)).getAsJsonObject();
    }

    /// Removes references to instructor-only files from `levelJson`, which defines one graded
    /// part of a lab assignment. Returns true if that part can still be graded without those
    /// files.
    private boolean restrictToPublicFiles(LabLevel level, JsonObject levelJson) {
        return switch (level.task()) {
            case StudentTask.ModelTask _ -> true;
            case StudentTask.QuestionsTask(var file) -> packedPaths.contains("handout/" + file);
            case StudentTask.ClaimsTask claimsTask ->
                    restrictToPublicVariants(level, claimsTask, levelJson);
            case StudentTask.ExecutionTask task ->
                    restrictToPublicModel(task.modelPath(), levelJson);
        };
    }

    private boolean restrictToPublicVariants(
            LabLevel level, StudentTask.ClaimsTask claimsTask, JsonObject levelJson) {
        var bugNames = claimsTask.bugNames().stream().filter(this::isPublicVariant).toList();
        var correctVariants =
                claimsTask.correctVariants().stream().filter(this::isPublicVariant).toList();
        long publicPoints =
                (long) level.maxPoints() * bugNames.size() / claimsTask.bugNames().size();
        levelJson.add("bugs", GSON.toJsonTree(bugNames));
        levelJson.add("right", GSON.toJsonTree(correctVariants));
        levelJson.addProperty(POINTS_KEY, publicPoints);
        return publicPoints > 0;
    }

    private boolean isPublicVariant(String variantName) {
        var variantPathPattern =
                Pattern.compile(
                        "handout/([^/]*\\.)?" + Pattern.quote(variantName) + "\\.(?i:variant)");
        return packedPaths.stream().anyMatch(variantPathPattern.asMatchPredicate());
    }

    private boolean restrictToPublicModel(String modelName, JsonObject levelJson) {
        if (modelName.contains("*")) {
            // Each student receives only their own model, separately from the archive.
            var studentModelPath =
                    STUDENT_MODEL_NAME + modelName.substring(modelName.lastIndexOf('*') + 1);
            levelJson.addProperty("model", "../" + studentModelPath);
            instructorNotes.add(
                    "Students must copy their own model to %s, next to lab.md."
                            .formatted(studentModelPath));
            return true;
        }
        if (ModelPlace.isBuiltIn(modelName)) {
            return true;
        }
        var argument = ModelArgument.parse(modelName, lab.folder());
        var path = argument.location().replaceFirst("^\\./", "").replaceFirst("/$", "");
        return packedPaths.stream().anyMatch(file -> (file + "/").startsWith(path + "/"))
                && argument.variantName().map(this::isPublicVariant).orElse(true);
    }

    /// Removes the hints about claims and bugs that are hidden from students, because these
    /// hints would reveal them.
    private void removeHiddenHints(LabLevel level, JsonObject levelJson) {
        var variantNames =
                lab.levels().stream()
                        .flatMap(labLevel ->
                                labLevel.task()
                                                instanceof
                                                StudentTask.ClaimsTask(
                                                        var bugNames,
                                                        var correctVariants)
                                        ? Stream.concat(bugNames.stream(), correctVariants.stream())
                                        : Stream.empty())
                        .toList();
        for (var hintKey : level.hintsByClaimOrVerdict().keySet()) {
            if ((variantNames.contains(hintKey) && !isPublicVariant(hintKey))
                    || (declaresRecord(lab.hiddenSources(), hintKey)
                            && !declaresRecord(publicSources, hintKey))) {
                levelJson.getAsJsonObject("hints").remove(hintKey);
            }
        }
    }

    static boolean declaresRecord(List<SourceFile> files, String recordName) {
        var declarationPattern =
                Pattern.compile("\\brecord\\s+" + Pattern.quote(recordName) + "\\b");
        return files.stream().anyMatch(file -> declarationPattern.matcher(file.text()).find());
    }
}
