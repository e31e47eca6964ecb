package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.shadow.Placeholder;
import dev.ironwright.invariants.induction.shadow.ReadBarriers;
import dev.ironwright.invariants.induction.shadow.ShadowModel;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Determines which parts of split shared variables a step or claim reads.
///
/// An *assignment* is a list of facts that includes one for the first shared slot. The shared
/// slots that it omits are *open*. Callers extend it by [#nextSlot] until the result is the same
/// for all values of the open slots, which yields a decision tree.
public final class ElementReads {
    private static final int ESTIMATION_PATHS = 100;

    private final StateSpace space;
    private final SharedLayout layout;
    private final ShadowModel shadow;
    private final List<SharedPart> placeholders = new ArrayList<>();

    /// A call of model code that can run on the model or on its [ShadowModel].
    @FunctionalInterface
    public interface Call {
        /// Returns the result of the call for a value of the shared variables.
        ///
        /// @param convert must be applied to every other value or class of the model
        Object run(Object shared, UnaryOperator<Object> convert);
    }

    private record Thrown(String className) {}

    ElementReads(StateSpace space, SharedLayout layout) {
        this.space = space;
        this.layout = layout;
        shadow = new ShadowModel(space.instance().model().type());
        for (var part : layout.initialParts()) {
            var values =
                    part.group().components().stream()
                            .<Object>map(it -> new Placeholder(placeholders.size(), it.getName()))
                            .toList();
            placeholders.add(new SharedPart(part.group(), part.key(), values));
        }
    }

    public SharedLayout layout() {
        return layout;
    }

    /// Returns whether the record's constructor accepts a value of part 0.
    ///
    /// @throws InductionException if the constructor examines or changes the elements, so that
    ///     the parts are not independent
    boolean isAccepted(SharedPart unsplitPart) {
        var parts = new ArrayList<>(layout.initialParts());
        parts.set(0, unsplitPart);
        boolean isAccepted = !(resultOf(() -> layout.join(parts)) instanceof Thrown);
        IntStream.range(1, parts.size()).forEach(i -> parts.set(i, placeholders.get(i)));
        var copy = new Object[1];
        int read = ReadBarriers.firstRead(() -> copy[0] = resultOf(() -> shadowRecord(parts)));
        if (read != ReadBarriers.NONE
                || isAccepted == copy[0] instanceof Thrown
                || isAccepted
                        && !Arrays.equals(
                                shadowComponents(parts),
                                Records.components(copy[0].getClass()).stream()
                                        .map(it -> Records.get(it, copy[0]))
                                        .toArray())) {
            throw new InductionException(
                    "the constructor of %s examines or changes its components. Make it only copy them."
                            .formatted(layout.recordClass().getSimpleName()));
        }
        return isAccepted;
    }

    /// Returns the shared variables of an assignment, with initial values in the open slots.
    public Object sharedValue(ImmutableIntArray assignment) {
        return layout.join(parts(assignment, layout.initialParts()));
    }

    private List<SharedPart> parts(ImmutableIntArray assignment, List<SharedPart> defaults) {
        var parts = new ArrayList<>(defaults);
        assignment.forEach(factId -> {
            if (space.factAt(factId) instanceof SharedPart part) {
                parts.set(space.slotOf(factId) - space.sharedSlot(), part);
            }
        });
        return parts;
    }

    /// Returns an open slot that the call may read or write, or -1 if there is none. If the copy
    /// fails or disagrees with the model, every slot counts as read.
    public int nextSlot(ImmutableIntArray assignment, Call call) {
        var openParts = new BitSet();
        openParts.set(0, placeholders.size());
        assignment.forEach(factId -> {
            if (space.factAt(factId) instanceof SharedPart) {
                openParts.clear(space.slotOf(factId) - space.sharedSlot());
            }
        });
        assert !openParts.get(0) : "the unsplit components have no value";
        if (openParts.isEmpty()) {
            return -1;
        }
        var copy = new Object[1];
        int read =
                ReadBarriers.firstRead(() ->
                        copy[0] =
                                resultOf(() ->
                                        call.run(
                                                shadowRecord(parts(assignment, placeholders)),
                                                this::copyInput)));
        if (read == ReadBarriers.NONE) {
            var result = resultOf(() -> call.run(sharedValue(assignment), it -> it));
            if (resultOf(() -> copy[0].equals(expectedCopy(result, openParts))).equals(true)) {
                return -1;
            }
        }
        return space.sharedSlot() + (read >= 0 ? read : overwrittenPart(copy[0], openParts));
    }

    /// Returns an open part whose placeholder the copy's result lacks, or else the first one.
    private int overwrittenPart(@Nullable Object result, BitSet openParts) {
        var kept = new ArrayList<Object>();
        if (result instanceof Outcome.Move<?> move
                && move.shared().orElse(move.next()) instanceof Record shared) {
            for (var component : Records.components(shared.getClass())) {
                switch (Records.get(component, shared)) {
                    case List<?> list -> kept.addAll(list);
                    case Map<?, ?> map -> kept.addAll(map.values());
                    case null, default -> {}
                }
            }
        }
        return openParts.stream()
                .filter(i -> !kept.containsAll(placeholders.get(i).values()))
                .findFirst()
                .orElse(openParts.nextSetBit(0));
    }

    /// Estimates the number of leaves below an assignment from one random path.
    public double estimateLeaves(ImmutableIntArray assignment, Call call, SplittableRandom random) {
        int slot = nextSlot(assignment, call);
        if (slot < 0) {
            return 1;
        }
        int factId = space.firstFactId(slot) + random.nextInt(space.domainSize(slot));
        return space.domainSize(slot) * estimateLeaves(extend(assignment, factId), call, random);
    }

    /// Returns the mean of an estimate over a fixed sequence of random choices.
    public static double mean(ToDoubleFunction<SplittableRandom> estimate) {
        var random = new SplittableRandom(1);
        return IntStream.range(0, ESTIMATION_PATHS)
                        .mapToDouble(_ -> estimate.applyAsDouble(random))
                        .sum()
                / ESTIMATION_PATHS;
    }

    public static ImmutableIntArray extend(ImmutableIntArray assignment, int factId) {
        return ImmutableIntArray.builder(assignment.length() + 1)
                .addAll(assignment)
                .add(factId)
                .build();
    }

    private Object resultOf(Supplier<Object> code) {
        try {
            return Objects.requireNonNull(
                    HangGuard.invokeModelCode(
                            () -> Mistake.Site.of(space.instance().model().type(), "step"), code));
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            return new Thrown(e.getClass().getName());
        }
    }

    /// Copies a value. A failure must not be mistaken for an exception of the model.
    private Object copyInput(Object value) {
        try {
            return shadow.copy(value);
        } catch (RuntimeException e) {
            ReadBarriers.readUnknown();
            throw e;
        }
    }

    private Object[] shadowComponents(List<SharedPart> parts) {
        return Arrays.stream(layout.componentValues(parts)).map(this::copyInput).toArray();
    }

    private Object shadowRecord(List<SharedPart> parts) {
        return Records.construct(
                (Class<?>) copyInput(layout.recordClass()), shadowComponents(parts));
    }

    /// Returns the result that the copy has if it agrees with the model, and if a step leaves
    /// the open parts in place.
    private Object expectedCopy(Object result, BitSet openParts) {
        return switch (result) {
            case Thrown _ -> result;
            case Outcome.OneOf<?>(var moves) ->
                    Outcome.oneOf(moves.stream().map(it -> expectedMove(it, openParts)).toList());
            case Outcome.Move<?> move -> expectedMove(move, openParts);
            default -> shadow.copy(result);
        };
    }

    private Outcome.Move<Object> expectedMove(Outcome.Move<?> move, BitSet openParts) {
        return new Outcome.Move<>(
                layout.recordClass().isInstance(move.next())
                        ? expectedShared(move.next(), openParts)
                        : shadow.copy(move.next()),
                move.sent().stream().map(it -> (Outcome.Send) shadow.copy(it)).toList(),
                move.shared().map(it -> expectedShared(it, openParts)));
    }

    private Object expectedShared(Object shared, BitSet openParts) {
        var parts = new ArrayList<>(layout.split(shared).orElseThrow());
        for (int i : openParts.stream().toArray()) {
            if (!parts.set(i, placeholders.get(i)).equals(layout.initialParts().get(i))) {
                throw new IllegalStateException("the step writes an open part");
            }
        }
        return shadowRecord(parts);
    }
}
