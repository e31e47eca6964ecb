package dev.ironwright.grader;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The folder in which someone works on a lab: a working copy, an unpacked student archive, or
/// the instructor's original.
public record LabFolder(Path path) {

    private static final String HANDOUT_FOLDER = "handout";
    private static final String OWN_MODEL_FILE = "own-model.jar";

    /// The file in a working copy that names the original lab of the included course.
    private static final String ORIGIN_FILE = PublicLab.GRADING_FOLDER + "/included-lab.txt";

    /// Returns the lab that is at this path, or whose model or model file is.
    public static Optional<LabFolder> containing(Path modelPath) {
        var absolutePath = modelPath.toAbsolutePath().normalize();
        return Stream.of(".", "..", "../..")
                .map(ancestor -> new LabFolder(absolutePath.resolve(ancestor).normalize()))
                .filter(LabFolder::isLab)
                .filter(lab ->
                        lab.path.equals(absolutePath) || absolutePath.startsWith(lab.modelPath()))
                .findFirst();
    }

    public boolean isLab() {
        return definitionFile().isPresent();
    }

    private Optional<Path> definitionFile() {
        return Stream.of(path, path.resolve(PublicLab.GRADING_FOLDER))
                .map(folder -> folder.resolve(CourseLab.DEFINITION_FILE))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /// Returns false if the lab turns suspects off, or if its definition cannot be read.
    public boolean allowsSuspects() {
        var file = definitionFile().orElse(path.resolve(CourseLab.DEFINITION_FILE));
        try {
            return new LabJsonParser(file.toString(), TextFile.read(file)).allowsSuspects();
        } catch (IOException | LabException _) {
            return false;
        }
    }

    /// Returns the handout or, in a lab without one, the model that each student receives.
    public Path modelPath() {
        return path.resolve(hasHandout() ? HANDOUT_FOLDER : OWN_MODEL_FILE);
    }

    private boolean hasHandout() {
        return Files.isDirectory(path.resolve(HANDOUT_FOLDER));
    }

    /// Returns the Markdown text of the instructions, which is empty if there are none.
    public String readInstructions() throws IOException {
        var file = path.resolve("lab.md");
        return Files.isRegularFile(file) ? TextFile.read(file) : "";
    }

    /// Returns the locations of the files to submit. Those without a starter version belong next to
    /// the instructions.
    public List<Path> submittedFiles(CourseLab lab) {
        return lab.requiredFileNames().stream()
                .map(fileName -> {
                    var handoutFile = Path.of(HANDOUT_FOLDER, fileName);
                    return Files.exists(lab.folder().resolve(handoutFile))
                            ? path.resolve(handoutFile)
                            : path.resolve(fileName);
                })
                .toList();
    }

    /// Returns the innermost folder that contains all files to submit.
    public Path submissionFolder(CourseLab lab) {
        var handoutFolder = path.resolve(HANDOUT_FOLDER);
        return submittedFiles(lab).stream().allMatch(file -> file.startsWith(handoutFolder))
                ? handoutFolder
                : path;
    }

    /// Returns the folder of the lab to grade against. For a working copy, that is the original in
    /// the included course, which also has the hidden levels.
    public Path gradedLabFolder(Optional<Path> courseFolder) throws IOException {
        var originFile = path.resolve(ORIGIN_FILE);
        if (courseFolder.isEmpty() || !Files.isRegularFile(originFile)) {
            return path;
        }
        var labName = TextFile.read(originFile).strip();
        return labName.matches("[\\w-]+")
                        && new LabFolder(courseFolder.get().resolve(labName)).isLab()
                ? courseFolder.get().resolve(labName)
                : path;
    }

    /// Writes the student's version of an included lab to this folder, completely or not at all.
    /// An existing copy of the same lab is left unchanged.
    ///
    /// @throws FileAlreadyExistsException if anything else but an empty folder is at this path
    public void createWorkingCopyOf(CourseLab includedLab) throws IOException {
        if (isLab()
                && CourseLab.read(path)
                        .requiredFileNames()
                        .equals(includedLab.requiredFileNames())) {
            return;
        }
        var contentsByPath = Handout.of(includedLab).contentsByPath();
        var parentFolder = Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
        var stagingFolder = Files.createTempDirectory(parentFolder, ".ironwright-lab");
        try {
            // Unlike the temporary folder, a folder inside it has the default permissions.
            var stagedCopy = stagingFolder.resolve("lab");
            for (var fileEntry : contentsByPath.entrySet()) {
                var file = stagedCopy.resolve(fileEntry.getKey());
                Files.createDirectories(file.resolveSibling(""));
                Files.write(file, fileEntry.getValue());
            }
            // The original cannot grade a student's own model, which only the copy contains.
            if (new LabFolder(stagedCopy).hasHandout()) {
                Files.writeString(
                        stagedCopy.resolve(ORIGIN_FILE),
                        CourseLab.fileNameOf(includedLab.folder()) + "\n");
            }
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
            Files.move(stagedCopy, path);
        } catch (DirectoryNotEmptyException _) {
            throw new FileAlreadyExistsException(path.toString());
        } finally {
            MoreFiles.deleteRecursively(stagingFolder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
