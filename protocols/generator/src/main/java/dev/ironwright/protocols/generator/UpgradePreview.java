package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.ClockEpoch;
import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.runtime.internal.host.TickRange;
import dev.ironwright.runtime.internal.schema.MessageSignatures;
import dev.ironwright.runtime.internal.schema.Schema;
import dev.ironwright.runtime.internal.schema.SchemaChanges;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Compares a project with the earlier export in its folder, and describes what its servers will
/// do with that export's data and clients.
/// For internal use; this class is not public API.
public final class UpgradePreview {

    private final List<String> effects = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private GeneratedProject project;
    private boolean changesEncoding;
    private List<String> obstacles = List.of();
    private boolean changesClientFraming;

    public UpgradePreview(Path folder, Loaded model, GeneratedProject project) {
        this.project = project;
        var server = project.export().server();
        try {
            if (server.isPresent()) {
                var earlier = new EarlierExport(folder);
                var schemas = earlier.schemas(model);
                if (schemas.isPresent()) {
                    earlier.identityUnlessKeptBy(project).ifPresent(this::compareIdentity);
                    compare(schemas.get(), server.get());
                }
                // Without the annotation, servers keep the epoch of their data.
                if (model.model().type().isAnnotationPresent(ClockEpoch.class)) {
                    earlier.clockEpoch().ifPresent(it -> compareEpoch(it, server.get()));
                }
                obstacles.forEach(it ->
                        warnings.add(
                                "the servers will not start on the data of the earlier export: "
                                        + it));
            }
        } catch (IOException e) {
            effects.add(
                    "its types are unknown, because %s. If the model has changed, first upgrade the servers and their clients with the unchanged model"
                            .formatted(e.getMessage()));
        }
    }

    /// Returns the project, with the earlier schemas that it needs.
    public GeneratedProject project() {
        return project;
    }

    /// Returns what the upgrade does; nothing if there is no earlier export.
    public List<String> effects() {
        return List.copyOf(effects);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private static String schemaPathOf(Export.Server server) {
        return server.path().substring(0, server.path().lastIndexOf('/')) + SchemaFile.PATH_SUFFIX;
    }

    private String codecClass() {
        return project.export().codecClass().orElseThrow();
    }

    private void compareIdentity(ServerIdentity earlier) {
        EarlierExport.identityOf(project)
                .ifPresent(next -> {
                    obstacles = next.obstaclesAfter(earlier);
                    changesClientFraming = next.clientFraming() != earlier.clientFraming();
                });
    }

    private void compare(SchemaFile earlier, Export.Server server) {
        var schema = new Schema(server.schema());
        var path = schemaPathOf(server);
        var changes = new SchemaChanges(earlier.baseline(), schema);
        changesEncoding = !new SchemaChanges(earlier.current(), schema).isEmpty();
        boolean isRejected = !changes.rejected().isEmpty();
        var first = earlier.first().has(Schema.CODE) ? earlier.first() : schema;
        var withHistory = new SchemaFile(schema, first, isRejected ? earlier.baseline() : schema);
        project = project.withText(path, _ -> withHistory.text(codecClass()));
        if (isRejected) {
            warnings.add(
                    "the servers will not start on the data of the earlier export: %s. To rename or remove something, see \"Schemas\" in the manual. If you do not need that data, delete %s and export again."
                            .formatted(String.join("; ", changes.rejected()), path));
            return;
        }
        effects.addAll(changes.accepted());
        if (changes.isEmpty()) {
            effects.add("the stored types are unchanged");
        } else if (obstacles.isEmpty()) {
            effects.add("after a clean stop, each server converts its data when it starts");
        }
        if (earlier.current().has(Schema.CODE)) {
            warnings.add(
                    "the servers will reject the clients of the earlier export, which is from"
                            + " 0.2.0. Upgrade the clients with the servers.");
            return;
        }
        if (changesClientFraming) {
            warnings.add(
                    "earlier clients must not be used, because the delivery of requests has changed"
                        + " with the network, handlingRetries or farewell. Upgrade the clients with"
                        + " the servers.");
            return;
        }
        compareClients(MessageSignatures.of(earlier.baseline()), MessageSignatures.of(schema));
    }

    private void compareEpoch(int earlierYear, Export.Server server) {
        int year = server.clockEpoch().orElse(earlierYear);
        if (year == earlierYear) {
            return;
        }
        var change =
                "the clock epoch changes from %s to %s"
                        .formatted(
                                earlierYear == TickRange.DEFAULT.year()
                                        ? "the default"
                                        : earlierYear,
                                year);
        if (changesEncoding) {
            effects.add(
                    change
                            + ", and stored ticks are not converted: stop all servers, and wait"
                            + " until every lease has expired");
        } else {
            warnings.add(
                    change
                            + ", but the stored types do not, so the servers will not start on the"
                            + " data of the earlier export. Replace each component that holds a"
                            + " tick with a new one.");
        }
    }

    private void compareClients(MessageSignatures client, MessageSignatures server) {
        var requests = client.missingFrom(server, false);
        var replies = client.missingFrom(server, true);
        if (!replies.isEmpty()) {
            warnings.add(
                    "all requests of earlier clients will fail, because these replies have changed: %s. Upgrade the clients with the servers."
                            .formatted(String.join(", ", replies)));
            return;
        }
        if (!requests.isEmpty()) {
            warnings.add(
                    "these requests of earlier clients will fail, because they have changed: %s. Upgrade the clients that send them."
                            .formatted(String.join(", ", requests)));
        } else if (!client.all().isEmpty()) {
            effects.add("the requests of earlier clients keep working");
        }
        var newReplies = server.missingFrom(client, true);
        if (!client.all().isEmpty() && !newReplies.isEmpty()) {
            effects.add(
                    "earlier clients cannot read these new replies: "
                            + String.join(", ", newReplies));
        }
    }

    /// Rejects edits with which the schema might not describe the codec.
    ///
    /// @throws GenerationException if either file is kept although the types have changed
    public void requireMatchingCodec(KeptEdits edits) {
        var server = project.export().server();
        if (server.isEmpty()) {
            return;
        }
        var schemaPath = schemaPathOf(server.get());
        var keptSchema = edits.files().changed().get(schemaPath);
        if (keptSchema != null
                && !SchemaFile.describes(keptSchema, new Schema(server.get().schema()))) {
            throw new GenerationException(
                    "cannot keep %s, because it must describe the current model; undo your edit, or delete the file"
                            .formatted(schemaPath));
        }
        var codec = Export.sourcePathOf(codecClass());
        if (changesEncoding && edits.files().changed().containsKey(codec)) {
            throw new GenerationException(
                    "cannot keep %s, because the types have changed and stored data could be misread; move it away, export again, and repeat your edit"
                            .formatted(codec));
        }
    }
}
