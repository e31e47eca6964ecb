package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.PartsRead;
import dev.ironwright.invariants.reading.Readings;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Finds out what the claims of a group read of its places.
///
/// Every tuple that the group asks about is asked about again, of copies that tell. A claim is a
/// function of its tuple, so where it would read the same it says the same. Callers hold the lock of
/// the tables.
final class GroupReading {

    private final Tables tables;
    private final ReadClaims claims;
    private final Readings readings;
    private final List<Seen> places = new ArrayList<>();
    private boolean possible = true;

    /// What was read of a place so far.
    private static final class Seen {
        final ObservedPart part;

        /// What the first of its values is known by to the readings.
        final int first;

        final List<PartsRead> read = new ArrayList<>();
        boolean compared;

        Seen(ObservedPart part, int first, Readings readings) {
            this.part = part;
            this.first = first;
            part.madeOf().forEach(_ -> read.add(readings.nothing()));
        }
    }

    /// @param places those of the group, and then that of the candidates for a witness
    GroupReading(Tables tables, ReadClaims claims, List<ObservedPart> places) {
        this.tables = tables;
        this.claims = claims;
        readings = claims.readings();
        int first = 0;
        for (var part : places) {
            this.places.add(new Seen(part, first, readings));
            first += part.madeOf().size();
        }
    }

    /// False when some claim cannot be asked so.
    boolean isPossible() {
        return possible;
    }

    /// True when some tuple of these values is wrong, as far as the claim's copy can tell.
    ///
    /// @param placeOf the place that each located component is about
    boolean fails(
            ClaimEvaluator evaluator,
            ImmutableIntArray placeOf,
            List<List<?>> values,
            List<?> candidates) {
        if (!possible) {
            return false;
        }
        try {
            readings.begin();
            var copies = new ArrayList<List<?>>();
            for (int i = 0; i < values.size(); i++) {
                copies.add(watched(values.get(i), places.get(placeOf.get(i))));
            }
            var chosen = candidates.isEmpty() ? candidates : watched(candidates, places.getLast());
            boolean fails = claims.copyOf(evaluator).firstFailure(copies, chosen).isPresent();
            places.forEach(this::note);
            expect(readings.isComplete());
            return fails;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError _) {
            possible = false;
            return false;
        }
    }

    /// Gives up unless the copy says what the claim does.
    void expect(boolean same) {
        possible &= same;
    }

    private List<?> watched(List<?> values, Seen seen) {
        if (seen.read.isEmpty()) {
            return readings.copies(values);
        }
        var next = new Numbers(seen.first);
        var copies = values.stream().<Object>map(value -> watched(value, next)).toList();
        if (next.now != seen.first + seen.read.size()) {
            throw new IllegalStateException("a place has other parts: " + seen.part);
        }
        return copies;
    }

    /// Counts the values that a place is made of, in the order of [ObservedPart#madeOf].
    private static final class Numbers {
        int now;

        Numbers(int first) {
            now = first;
        }
    }

    private Object watched(Object value, Numbers next) {
        return switch (value) {
            case At<?> at -> watched(at, next);
            case Change<?>(var id, var before, var after) -> {
                int first = next.now;
                var was = readings.watch(next.now++, before);
                var is = readings.watch(next.now++, after);
                readings.watchChange(first, was, is, before.equals(after));
                yield new Change<>(id, was, is);
            }
            case Hosts<?>(var all) ->
                    new Hosts<>(all.stream().<At<Object>>map(at -> watched(at, next)).toList());
            default -> readings.watch(next.now++, value);
        };
    }

    private At<Object> watched(At<?> at, Numbers next) {
        return new At<>(at.id(), readings.watch(next.now++, at.state()));
    }

    private void note(Seen seen) {
        for (int i = 0; i < seen.read.size(); i++) {
            seen.read.set(i, readings.readOf(seen.first + i, seen.read.get(i)));
            seen.compared |= readings.wasCompared(seen.first);
        }
    }

    /// True when this is still all that the claims see.
    boolean isSeen(List<ClaimView> sights) {
        for (int i = 0; i < sights.size(); i++) {
            var seen = places.get(i);
            if (sights.get(i) instanceof ClaimView.OfParts parts
                    && !parts.covers(seen.read, seen.compared)) {
                return false;
            }
        }
        return true;
    }

    /// What the claims see, by all that they have read.
    List<ClaimView> sights() {
        return places.stream().map(this::sight).toList();
    }

    private ClaimView sight(Seen seen) {
        if (seen.read.isEmpty()) {
            return new ClaimView.Everything(seen.part);
        }
        var parts = seen.part.madeOf();
        var values =
                IntStream.range(0, parts.size())
                        .mapToObj(i -> claims.seen(parts.get(i).slot(), seen.read.get(i)))
                        .toList();
        return new ClaimView.OfParts(parts, values, seen.compared, tables);
    }
}
