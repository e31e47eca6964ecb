package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Tests that conformance testing detects and locates bugs injected into generated code.
class ConformanceTest {

    private static final HostId FIRST = new HostId("host", 0);
    private static final HostId SECOND = new HostId("host", 1);

    private final Loaded loaded = Models.load("LockService");
    private final Instance instance = Models.instance(loaded);
    private final GeneratedProject project = GeneratedModels.of("LockService");

    @Test
    void unmodifiedLockServiceConformsToItsModel() {
        assertInstanceOf(Conformance.Same.class, check(project));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Host.java        | held = false;           | held = held;            | Grant        | [true, 1]
                    Host.java        | new Transfer(Math.addExact(epoch, 1)) | new Transfer(epoch + 2) | Grant        | Transfer[epoch=3]
                    Host.java        | 'out.send(at.next(),'   | 'out.send(at.self(),'   | Grant        | host0→host0
                    Host.java        | does not hold the lock  | holds no lock           | Grant        | holds no lock
                    Host.java        | epoch() <= epoch        | epoch() < epoch         | Accept       | goes to
                    Host.java        | at.index() == 0 ? 1 : 0 | at.index()              | initial state of     | [true, 0]
                    LockServiceCodec.java       | to.int64(it.epoch())    | to.int64(0)             | Grant        | decoded as
                    LockServiceCodec.java       | from.tag()              | from.tag() + 1          | Grant        | decoded as Locked
                    Host.java        | return Step.taken();    | throw new Error("no");  | Grant        | throws
                    """)
    void bugInjectedIntoGeneratedCodeIsReportedAsMismatch(
            String file, String original, String replacement, String where, String got) {
        var mismatches =
                assertInstanceOf(
                        Conformance.Different.class,
                        check(withInjectedBug(file, original, replacement)));
        assertTrue(mismatches.differing() > 0);
        assertFalse(mismatches.passed());
        var found =
                mismatches.first().stream()
                        .filter(each -> each.where().startsWith(where))
                        .filter(each -> each.got().contains(got))
                        .findFirst();
        assertTrue(found.isPresent(), mismatches::toString);
    }

    @Test
    void mismatchReportsActionStateAndBothOutcomes() {
        var buggyProject =
                withInjectedBug(
                        "Host.java",
                        "new Transfer(Math.addExact(epoch, 1))",
                        "new Transfer(epoch)");
        var mismatches = assertInstanceOf(Conformance.Different.class, check(buggyProject));
        assertEquals(1, mismatches.differing());
        var mismatch = mismatches.first().getFirst();
        assertEquals(
                "Grant[bounds=Bounds[hosts=2, lastEpoch=4]] at host0 in Host[held=true, epoch=1]",
                mismatch.where());
        assertEquals(
                "goes to [false, 1] and sends [host0→host1 Transfer[epoch=2]]",
                mismatch.expected());
        assertEquals(
                "goes to [false, 1] and sends [host0→host1 Transfer[epoch=1]]", mismatch.got());
    }

    @Test
    void projectWithCompileErrorIsReportedAsUncompilable() {
        var buggyProject = withInjectedBug("Host.java", "held = false;", "held = 7;");
        var errors = assertInstanceOf(Conformance.Uncompilable.class, check(buggyProject)).errors();
        assertTrue(
                errors.getFirst().startsWith("src/main/java/lockservice/Host.java:"),
                errors::toString);
    }

    private Conformance check(GeneratedProject candidate) {
        return Conformance.check(loaded, candidate, cells(), instance);
    }

    /// Returns the first few transitions of the sample lock protocol, as test cases. Each has
    /// an action, the host's state, any received message, and the expected outcome.
    private List<Cell> cells() {
        var holder = newRecord("Host", true, 1L);
        var waiting = newRecord("Host", false, 0L);
        var transfer = newRecord("Transfer", 2L);
        var bounds = instance.bounds();
        return List.of(
                cell(
                        FIRST,
                        newRecord("Grant", bounds),
                        holder,
                        Optional.empty(),
                        Outcome.to(newRecord("Host", false, 1L)).send(SECOND, message(transfer))),
                cell(
                        SECOND,
                        newRecord("Grant", bounds),
                        waiting,
                        Optional.empty(),
                        new Outcome.Skip<>("does not hold the lock")),
                cell(
                        SECOND,
                        newRecord("Accept"),
                        waiting,
                        Optional.of(new Packet<>(FIRST, SECOND, message(transfer))),
                        Outcome.to(newRecord("Host", true, 2L))
                                .send(FIRST, message(newRecord("Locked", 2L)))),
                cell(
                        SECOND,
                        newRecord("Accept"),
                        newRecord("Host", false, 2L),
                        Optional.of(new Packet<>(FIRST, SECOND, message(transfer))),
                        new Outcome.Skip<>("stale transfer")));
    }

    private static Cell cell(
            HostId host, Object action, Object state, Optional<Object> read, Outcome<?> outcome) {
        return new Cell(Optional.of(host), (Action<?>) action, state, read, outcome);
    }

    private static Message message(Object record) {
        return (Message) record;
    }

    /// Instantiates the model's record with the given simple name.
    private Object newRecord(String name, Object... components) {
        for (var type : loaded.model().type().getDeclaredClasses()) {
            if (type.getSimpleName().equals(name)) {
                return Records.construct(type, components);
            }
        }
        throw new IllegalArgumentException("no such type: name=" + name);
    }

    private GeneratedProject withInjectedBug(String file, String original, String replacement) {
        var files =
                project.files().stream()
                        .map(each ->
                                each.path().endsWith("/" + file)
                                        ? new GeneratedFile(
                                                each.path(),
                                                replaced(each.text(), original, replacement))
                                        : each)
                        .toList();
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    private static String replaced(String text, String original, String replacement) {
        assertTrue(text.contains(original), text);
        return text.replace(original, replacement);
    }
}
