package dev.ironwright.diagrams.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

@Timeout(60)
class HangingPictureTest {

    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    @AfterAll
    static void releaseHangingThreads() {
        RELEASED.countDown();
    }

    record Bounds() {}

    record Counter(int n) {}

    static final class Hanging implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Endless(At<Counter> host) implements Picture {
            @Override
            public Shape shape() {
                Uninterruptibles.awaitUninterruptibly(RELEASED);
                return text("late");
            }
        }
    }

    @Test
    void pictureThatHangsIsReplacedByAnErrorBox() {
        var instance = Model.of(Hanging.class).within(new Bounds());

        var pictures =
                StatePictures.drawStates(
                        instance,
                        new SuccessorGenerator(instance).initialStates(),
                        Duration.ofMillis(50));

        assertEquals(1, pictures.size());
        assertTrue(pictures.toString().contains("Drawing timed out"), pictures::toString);
    }
}
