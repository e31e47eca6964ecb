package dev.ironwright.invariants.induction.budget;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.steps.StepTimer;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// A watchdog that enforces the time limits of an induction check and detects model code that
/// hangs. Induction runs actions on unreachable states, where they may loop forever.
public final class HangGuard {

    private static final ScopedValue<HangGuard> HERE = ScopedValue.newInstance();
    private static final ScopedValue<TimeBudget> TIME = ScopedValue.newInstance();
    private static final long LOOK_MILLIS = 100;

    /// So often it is looked whether what is late ends by itself.
    private static final int LATE_LOOKS = 5;

    private final Duration longest;
    private final StepTimer timer = new StepTimer();
    private volatile @Nullable Running running;

    private record Running(Thread thread, Supplier<Mistake.Site> site) {}

    private HangGuard(Duration longest) {
        this.longest = longest;
    }

    /// Decides something in a thread of its own, until it is done or its time is over.
    ///
    /// What does not notice that is left behind; it ends when it next asks the model something.
    ///
    /// @param longest how long code of the model may take
    /// @throws MistakeException when it has not returned for longer
    public static void runWithWatchdog(Duration longest, TimeBudget budget, Runnable deciding) {
        var hangGuard = new HangGuard(longest);
        var task =
                new FutureTask<>(
                        () -> ScopedValue.where(HERE, hangGuard).where(TIME, budget).run(deciding),
                        budget);
        Thread.ofPlatform().daemon().name("induction").start(task);
        int late = 0;
        while (late < LATE_LOOKS) {
            try {
                Uninterruptibles.getUninterruptibly(task, LOOK_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException _) {
                hangGuard
                        .hanging()
                        .ifPresent(mistake -> {
                            throw mistake.asException();
                        });
                late += budget.isOver() ? 1 : 0;
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNull(e.getCause());
                if (cause instanceof TimeOver) {
                    return;
                }
                Throwables.throwIfUnchecked(cause);
                throw new IllegalStateException(cause);
            }
        }
    }

    /// Does something that may take a part of the time; false when it was left because that was over.
    public static boolean within(TimeBudget part, Runnable work) {
        try {
            ScopedValue.where(TIME, part).run(work);
            return true;
        } catch (TimeOver _) {
            checkDeadline();
            return false;
        }
    }

    /// Leaves what is being computed when its time is over.
    public static void checkDeadline() {
        if (isOver()) {
            throw new TimeOver();
        }
    }

    /// Returns whether the time of the current computation is over.
    public static boolean isOver() {
        return TIME.isBound() && TIME.get().isOver();
    }

    /// Runs code of the model under the watch, when there is one in this thread.
    public static <T> T invoke(Supplier<Mistake.Site> site, Supplier<T> code) {
        if (!HERE.isBound()) {
            return code.get();
        }
        checkDeadline();
        var hangGuard = HERE.get();
        hangGuard.running = new Running(Thread.currentThread(), site);
        try {
            return code.get();
        } finally {
            hangGuard.running = null;
        }
    }

    private Optional<Mistake> hanging() {
        var now = running;
        return now == null || !timer.hasExceeded(now, now.thread, longest.toNanos())
                ? Optional.empty()
                : Optional.of(
                        new Mistake(
                                Mistake.Kind.STEP_HANGS,
                                now.site.get(),
                                "model code did not return within %d s in a type-correct state"
                                        .formatted(longest.toSeconds()),
                                "Look for a loop that does not terminate in an"
                                        + " unreachable state. Return skip(\"…\") in that"
                                        + " state, or exclude it from the field domains."));
    }
}
