package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.EmbeddedNode;
import dev.ironwright.runtime.StateText;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Tests the servers of models whose state grows.
@Tag("integration")
class GrowingStateTest {

    static final Path STOCK = Path.of("../../samples/tutorial/Stock.java");

    @TempDir private Path folder;

    @Test
    void guidesModelHolds() {
        var check = Run.of("check", STOCK.toString());
        assertEquals(0, check.exit(), check::toString);
    }

    @Test
    void guidesModelTruncatesItsLogAndEvictsSessions() throws Exception {
        var project = Generator.generate(Loader.load(STOCK.toString()));
        var code = GeneratedServers.compile(project, folder.resolve("classes")).code();
        var config = BankCluster.writeConfiguration(folder, 2);
        var view =
                new EmbeddedNode.View<>(
                        code, "node", host -> host.stateRecord().orElseThrow(), _ -> 0);
        try (var primary = EmbeddedNode.start(view, config, "node0", _ -> {});
                var _ = EmbeddedNode.start(view, config, "node1", _ -> {})) {
            for (int i = 0; i < 10; i++) {
                try (var client = Client.connect(code, ClusterConfiguration.read(config, code))) {
                    var reply =
                            new String(
                                    client.ask("Order".getBytes(UTF_8), BankCluster.TIMEOUT),
                                    UTF_8);
                    assertTrue(reply.contains(i < 3 ? "Shipped" : "sold out"), reply);
                }
            }
            BankCluster.await(() -> {
                var fields = StateText.fields(primary.state());
                return Long.parseLong(fields.get("first")) >= 10 && fields.get("log").equals("[]");
            });
            var replies = StateText.fields(primary.state()).get("replies");
            assertEquals(1, Pattern.compile("id=").matcher(replies).results().count(), replies);
        }
    }

    @Test
    void codeDigestIgnoresTheCallsThatReleasedExportsLack() throws IOException {
        var source =
                BankCluster.source()
                        .replaceFirst(
                                "Copyable<Node> \\{", "$0 Node { queue = List.copyOf(queue); }");
        var project =
                Generator.generate(Loader.compile(List.of(new SourceFile("Bank.java", source))));
        var text = String.join("", project.sources().values());
        assertTrue(text.contains("PersistentList.copyOf(") && text.contains("Sharing.frozen("));
        var files = project.files().stream().map(GrowingStateTest::asReleased).toList();
        var released =
                new GeneratedProject(
                        project.name(), files, project.actions(), project.hosts(), project.types());
        assertEquals(
                GeneratedServers.compile(released, folder.resolve("released")).code().codeDigest(),
                GeneratedServers.compile(project, folder.resolve("current")).code().codeDigest());
    }

    private static GeneratedFile asReleased(GeneratedFile file) {
        var text = file.text().replace("PersistentList.copyOf(", "java.util.List.copyOf(");
        return new GeneratedFile(file.path(), text.replace("Sharing.frozen(", "("));
    }
}
