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
        var variants = library.visibleItems().get().getFirst().children().getLast().children();
        assertEquals(
                List.of(LibraryItem.ItemKind.BUG, LibraryItem.ItemKind.CONFIGURATION),
                variants.stream().map(LibraryItem::kind).toList());
    }

    @Test
    void searchMatchesProtocolSummariesAndVariantNames() {
        library.searchTextProperty().set("RING");
        assertEquals(List.of("Protocols", "lock"), visibleNames());
        library.searchTextProperty().set("forgets vote");
        assertEquals(List.of("Protocols", "paxos", "paxos:forgets-vote"), visibleNames());
        library.searchTextProperty().set("nothing like it");
        assertEquals(List.of(), visibleNames());
    }

    @Test
    void librarySearchRanksAnExactNameAbovePartialNameAndDescriptionMatches() {
        library.addRecentFile("/home/lock/MultiPaxos.java");
        assertEquals("paxos", bestMatchOf(" Paxos"));
        assertEquals("paxos", bestMatchOf("pax"));
        assertEquals("lock", bestMatchOf("loc"));
        assertEquals("lock", bestMatchOf("ring"));
        assertEquals("paxos:own-value", bestMatchOf("paxos own value"));
        assertEquals("paxos:forgets-vote", bestMatchOf("forgets"));
        assertEquals("/home/lock/MultiPaxos.java", bestMatchOf("multipaxos"));
        assertEquals("", bestMatchOf("nothing like it"));
        assertEquals("", bestMatchOf(" "));
    }

    private String bestMatchOf(String searchText) {
        library.searchTextProperty().set(searchText);
        return library.bestMatch().map(LibraryItem::modelNameOrPath).orElse("");
    }

    @Test
    void recentFilesAreListedNewestFirstAndPersisted() {
        library.addRecentFile("/home/a/One.java");
        library.addRecentFile("/home/a/Two.java");
        library.addRecentFile("/home/a/One.java");
        assertEquals(List.of("/home/a/One.java", "/home/a/Two.java"), visibleNames().subList(1, 3));
        assertEquals(
                "Your models",
                library().visibleItems().get().getFirst().title(),
                "in the next window");
        library.removeRecentFile("/home/a/One.java");
        library.removeRecentFile("/home/a/Two.java");
        assertEquals("Protocols", visibleNames().getFirst());
    }

    @Test
    void variantOfABuiltInProtocolIsNotTreatedAsAFile() {
        assertFalse(library.isFilePath("paxos"));
        assertFalse(library.isFilePath("paxos:own-value"));
        assertTrue(library.isFilePath("Paxos.java"));
        assertTrue(library.isFilePath("/tmp/Paxos.java:bug"));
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
        created.loadProtocols();
        return created;
    }

    private List<String> visibleNames() {
        return library.visibleItems().get().stream().flatMap(LibraryViewModelTest::names).toList();
    }

    private static Stream<String> names(LibraryItem item) {
        return Stream.concat(
                Stream.of(item.modelNameOrPath().isEmpty() ? item.title() : item.modelNameOrPath()),
                item.children().stream().flatMap(LibraryViewModelTest::names));
    }
}
