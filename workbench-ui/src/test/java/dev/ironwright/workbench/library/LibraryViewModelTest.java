package dev.ironwright.workbench.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.services.Settings;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class LibraryViewModelTest {

    private final Settings settings = Settings.inMemory();
    private final LibraryViewModel library = library();

    @Test
    void variantsAreListedBelowTheirProtocol() {
        assertEquals(
                List.of("Protocols", "lock", "paxos", "paxos:forgets-vote", "paxos:own-value"),
                visibleNames());
    }

    @Test
    void modelVariantsAreLabelledAsBugOrConfiguration() {
        var variants = library.items().get().getFirst().children().getLast().children();
        assertEquals(
                List.of(LibraryItem.Kind.BUG, LibraryItem.Kind.CONFIGURATION),
                variants.stream().map(LibraryItem::kind).toList());
    }

    @Test
    void searchMatchesProtocolSummariesAndVariantNames() {
        library.searchProperty().set("RING");
        assertEquals(List.of("Protocols", "lock"), visibleNames());
        library.searchProperty().set("forgets vote");
        assertEquals(List.of("Protocols", "paxos", "paxos:forgets-vote"), visibleNames());
        library.searchProperty().set("nothing like it");
        assertEquals(List.of(), visibleNames());
    }

    @Test
    void recentFilesAreListedNewestFirstAndPersisted() {
        library.addRecent("/home/a/One.java");
        library.addRecent("/home/a/Two.java");
        library.addRecent("/home/a/One.java");
        assertEquals(List.of("/home/a/One.java", "/home/a/Two.java"), visibleNames().subList(1, 3));
        assertEquals(
                "Your models", library().items().get().getFirst().title(), "in the next window");
        library.removeRecent("/home/a/One.java");
        library.removeRecent("/home/a/Two.java");
        assertEquals("Protocols", visibleNames().getFirst());
    }

    @Test
    void variantOfABuiltInProtocolIsNotTreatedAsAFile() {
        assertFalse(library.isFile("paxos"));
        assertFalse(library.isFile("paxos:own-value"));
        assertTrue(library.isFile("Paxos.java"));
        assertTrue(library.isFile("/tmp/Paxos.java:bug"));
    }

    private LibraryViewModel library() {
        var created =
                new LibraryViewModel(
                        () ->
                                List.of(
                                        new LibraryEntry("lock", "A lock on a ring.", List.of()),
                                        new LibraryEntry(
                                                "paxos",
                                                "Agreement.",
                                                List.of(
                                                        new LibraryEntry.VariantInfo(
                                                                "forgets-vote", "Story.", true),
                                                        new LibraryEntry.VariantInfo(
                                                                "own-value", "Story.", false)))),
                        settings,
                        ManualExecutors.immediate());
        created.load();
        return created;
    }

    private List<String> visibleNames() {
        return library.items().get().stream().flatMap(LibraryViewModelTest::names).toList();
    }

    private static Stream<String> names(LibraryItem item) {
        return Stream.concat(
                Stream.of(item.modelNameOrPath().isEmpty() ? item.title() : item.modelNameOrPath()),
                item.children().stream().flatMap(LibraryViewModelTest::names));
    }
}
