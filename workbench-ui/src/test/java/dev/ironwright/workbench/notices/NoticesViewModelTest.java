package dev.ironwright.workbench.notices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class NoticesViewModelTest {

    private final NoticesViewModel notices = new NoticesViewModel();

    @Test
    void errorNoticeIncludesTheStackTrace() {
        notices.reportError(new IllegalStateException("odd"));
        var notice = notices.notices().getFirst();
        assertEquals("odd", notice.text());
        assertTrue(notice.stackTrace().contains("NoticesViewModelTest"), notice::stackTrace);
    }

    @Test
    void infoNoticesExpireButErrorNoticesDoNot() {
        notices.reportError(new IllegalStateException("odd"));
        notices.showInformation("Saved");
        notices.showInformation("long ".repeat(40));
        notices.ageNotices(Duration.ofSeconds(10));
        assertEquals(3, texts().size());
        notices.ageNotices(Duration.ofSeconds(10));
        notices.ageNotices(Duration.ofSeconds(5));
        assertEquals(List.of("Saved", "odd"), texts(), "a notice ages only while it is shown");
        notices.ageNotices(Duration.ofSeconds(5));
        notices.ageNotices(Duration.ofHours(1));
        assertEquals(List.of("odd"), texts());
    }

    @Test
    void repeatingANoticeRestartsItsExpiryTimer() {
        notices.showInformation("Saved");
        notices.ageNotices(Duration.ofSeconds(5));
        notices.showInformation("Saved");
        notices.ageNotices(Duration.ofSeconds(5));
        assertEquals(List.of("Saved"), texts());
    }

    @Test
    void infoNoticesAreEvictedBeforeErrorsWhenTheListIsFull() {
        notices.reportError(new IllegalStateException("odd"));
        List.of("a", "b", "c").forEach(notices::showInformation);
        assertEquals(List.of("c", "b", "odd"), texts());
    }

    private List<String> texts() {
        return notices.notices().stream().map(NoticesViewModel.Notice::text).toList();
    }

    @Test
    void duplicateNoticesAreMergedAndOldestAreEvicted() {
        for (int i = 0; i < 9; i++) {
            notices.reportError(new IllegalStateException("odd"));
        }
        assertEquals(1, notices.notices().size());
        for (int i = 0; i < 9; i++) {
            notices.showInformation("number " + i);
        }
        assertEquals(3, notices.notices().size());
        assertEquals("number 8", notices.notices().getFirst().text());
        notices.dismiss(notices.notices().getFirst());
        assertEquals("number 7", notices.notices().getFirst().text());
    }
}
