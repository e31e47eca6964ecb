package dev.ironwright.launcher.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.GsonBuilder;

import dev.ironwright.grader.GradeJson;
import dev.ironwright.launcher.cli.CommandDispatcher;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Keeps the files in `docs/schemas` equal to the doc comments of the output records. Run with
/// `-Dreports.update=true` to rewrite the files after a change of those records.
class SchemasTest {

    private static final Path GOLDEN_FILES =
            Path.of("src/test/resources/dev/ironwright/launcher/json/expected");

    /// The golden files of other formats, by the first word of their names.
    private static final Set<String> OTHER_FORMATS = Set.of("event", "gradescope", "sarif");

    /// The commands of the golden files whose names do not start with their command.
    private static final Map<String, String> COMMANDS_BY_FILE =
            Map.of(
                    "built-in-models.txt", "list",
                    "built-in-scenarios.txt", "scenario",
                    "goal-reached.txt", "check",
                    "goal-unreached.txt", "check");

    /// Returns the outputs of a command, apart from that of a failure.
    private static List<Class<?>> outputsOf(String command) throws ClassNotFoundException {
        return switch (command) {
            case "list" -> List.of(ListJson.BuiltInModels.class, ListJson.FolderProtocols.class);
            case "check" -> List.of(CheckJson.class, GoalJson.class);
            case "resume" -> List.of(GoalJson.class);
            case "liveness" -> List.of(ChainPositionJson.class);
            case "simulate" -> List.of(SimulationJson.class);
            case "estimate" -> List.of(EstimateJson.class);
            case "mutate" -> List.of(MutationJson.class, MutationJson.OriginalModelFailure.class);
            case "induct" -> List.of(InductionJson.class);
            case "infer" -> List.of(InferenceJson.class);
            case "prove" -> List.of(ProofJson.class);
            case "states" -> List.of(StateDiagramJson.class);
            case "reduce" -> List.of(ReductionJson.class);
            case "scenario" ->
                    List.of(
                            ScenarioJson.class,
                            Class.forName(
                                    "dev.ironwright.launcher.cli.trace.ScenarioList$ScenariosJson"));
            case "grade" -> List.of(GradeJson.class, GradeJson.ClassResults.class);
            case "generate" -> List.of(GenerationJson.class);
            case "run" -> List.of(ServerJson.Benchmark.class);
            case "cluster" ->
                    List.of(
                            ServerJson.Status.class,
                            ServerJson.Response.class,
                            ServerJson.Benchmark.class,
                            ServerJson.Backup.class,
                            ServerJson.Directories.class,
                            ServerJson.Creation.class,
                            ServerJson.Members.class);
            case "conform" -> List.of(ConformanceJson.class);
            default -> throw new AssertionError("list the output records of " + command);
        };
    }

    private static Set<String> commandsWithJson() {
        return CommandDispatcher.commandNames().stream()
                .filter(it -> CommandDispatcher.commandSpecOf(it).findOption("--format") != null)
                .collect(Collectors.toSet());
    }

    private static String schemaTextOf(String command) throws ClassNotFoundException {
        var gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
        return gson.toJson(SchemaWriter.schemaOf(command, outputsOf(command))) + "\n";
    }

    @BeforeAll
    static void updateSchemasIfRequested() throws IOException, ClassNotFoundException {
        if (Boolean.getBoolean("reports.update")) {
            for (var command : commandsWithJson()) {
                Files.writeString(
                        Schemas.FOLDER.resolve(command + ".schema.json"), schemaTextOf(command));
            }
        }
    }

    @Test
    void schemaOfEveryCommandMatchesItsRecords() throws IOException, ClassNotFoundException {
        for (var command : commandsWithJson()) {
            var text = Files.readString(Schemas.FOLDER.resolve(command + ".schema.json"));
            assertEquals(text.replace("\r\n", "\n"), schemaTextOf(command), command);
        }
        try (var files = Files.list(Schemas.FOLDER)) {
            assertEquals(commandsWithJson().size(), files.count(), "a schema has no command");
        }
    }

    @Test
    void referenceLinksEverySchema() throws IOException {
        var page = Files.readString(Schemas.FOLDER.resolveSibling("reference.md"));
        for (var command : commandsWithJson()) {
            assertTrue(page.contains("](schemas/" + command + ".schema.json)"), command);
        }
    }

    @Test
    void goldenOutputsConform() throws IOException {
        try (var files = Files.list(GOLDEN_FILES)) {
            for (var file : files.toList()) {
                var name = file.getFileName().toString();
                var command = COMMANDS_BY_FILE.getOrDefault(name, name.replaceFirst("[-.].*", ""));
                if (!OTHER_FORMATS.contains(command)) {
                    var output =
                            Files.readString(file)
                                    .replace("<decimal>", "0.5")
                                    .replace("<integer>", "1");
                    assertEquals(List.of(), Schemas.violations(command, output), name);
                }
            }
        }
    }

    @Test
    void deviationsFromASchemaAreFound() {
        assertEquals(List.of(), Schemas.violations("list", "{\"protocols\":[\"A\"]}"));
        assertEquals(
                List.of(".protocols[] is not of the type string"),
                Schemas.violations("list", "{\"protocols\":[1]}"));
        assertEquals(
                List.of(".extra is not described"),
                Schemas.violations("list", "{\"protocols\":[],\"extra\":1}"));
        assertEquals(List.of(".models is missing"), Schemas.violations("list", "{}"));
    }

    /// An output with a key that lacks a description.
    ///
    /// @param described This key has one.
    record Incomplete(int described, int forgotten) {}

    @Test
    void keyWithoutADescriptionIsRejected() {
        var error =
                assertThrows(
                        AssertionError.class,
                        () -> SchemaWriter.schemaOf("any", List.of(Incomplete.class)));
        assertTrue(error.getMessage().endsWith("for @param forgotten"), error::getMessage);
    }
}
