package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The groups of claims that look at one host, and which of them are to be asked after an event: after most
/// steps few see a difference.
final class HostGroups {

    private static final VarHandle IDS = MethodHandles.arrayElementVarHandle(int[].class);

    /// So few are asked whether they do each time.
    private static final int FEW = 4;

    private final Tables tables;
    private final Places places;
    private final int host;
    private final int few;
    private final ClaimGroup[] all;

    /// What is asked where a group sees a difference: often all that are about the same two slots. Found
    /// when first needed: new channels replace these groups, often before that.
    private final Map<ClaimGroup, StateCheck> questions = new HashMap<>();

    private volatile ChannelDifferences known;

    /// Who is asked after an event, while claims see the same parts of places.
    private static final class ChannelDifferences {
        final int sights;
        final Map<List<StateCheck>, Integer> ids = new HashMap<>();
        volatile StateCheck[][] questions = new StateCheck[4][];

        /// The place in `questions` by event, plus 1.
        volatile int[] byEvent = new int[64];

        ChannelDifferences(int sights) {
            this.sights = sights;
        }

        StateCheck @Nullable [] of(int event) {
            var now = byEvent;
            int id = event < now.length ? (int) IDS.getAcquire(now, event) : 0;
            return id == 0 ? null : questions[id - 1];
        }

        /// Callers hold the lock of the tables.
        void put(int event, List<StateCheck> asked) {
            int id = ids.computeIfAbsent(asked, _ -> ids.size());
            if (id == questions.length) {
                questions = Arrays.copyOf(questions, 2 * id);
            }
            if (questions[id] == null) {
                questions[id] = asked.toArray(StateCheck[]::new);
            }
            if (event >= byEvent.length) {
                byEvent = Arrays.copyOf(byEvent, Math.max(2 * byEvent.length, event + 1));
            }
            IDS.setRelease(byEvent, event, id + 1);
        }
    }

    HostGroups(Tables tables, Places places, int host, ClaimGroup[] all) {
        this.tables = tables;
        this.places = places;
        this.host = host;
        few = tables.optimizations().threshold(FEW, 0);
        this.all = all;
        known = new ChannelDifferences(places.sights());
    }

    private void findQuestions() {
        Stream.of(all)
                .collect(Collectors.groupingBy(group -> SlotPairCheck.otherSlot(group, host)))
                .forEach((other, groups) -> {
                    var pair =
                            other.isPresent() && groups.size() > 1
                                    ? new SlotPairCheck(host, other.getAsInt(), groups)
                                    : null;
                    groups.forEach(group -> questions.put(group, pair == null ? group : pair));
                });
    }

    /// True when every tuple is right after the host has changed, as all were before.
    ///
    /// @param before a state that the groups were asked about
    boolean stillRight(Arrival step, int[] before) {
        if (all.length <= few || step.event() == Arrival.NO_EVENT) {
            return stillRight(all, step, before);
        }
        var now = known;
        var seeing = now.sights == places.sights() ? now.of(step.event()) : null;
        return seeing == null ? look(step, before) : stillRight(seeing, step, before);
    }

    private static boolean stillRight(StateCheck[] questions, Arrival step, int[] before) {
        for (var question : questions) {
            if (!question.stillRight(before, step.state())) {
                return false;
            }
        }
        return true;
    }

    /// Asks those that see a difference. Of them, those need not be asked after this event again that see
    /// nothing else.
    private boolean look(Arrival step, int[] before) {
        synchronized (tables) {
            if (known.sights != places.sights()) {
                known = new ChannelDifferences(places.sights());
            }
            var now = known;
            var seeing =
                    Stream.of(all)
                            .filter(it -> it.sees(host, before, step.state()))
                            .toArray(ClaimGroup[]::new);
            boolean right = stillRight(seeing, step, before);
            if (right) {
                if (questions.isEmpty()) {
                    findQuestions();
                }
                now.put(
                        step.event(),
                        Stream.of(seeing)
                                .filter(it -> !it.isAboutNothingBut(host))
                                .map(questions::get)
                                .distinct()
                                .toList());
            }
            return right;
        }
    }
}
