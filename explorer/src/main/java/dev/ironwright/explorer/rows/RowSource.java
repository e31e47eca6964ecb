package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.environment.Environments;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Looks up the cached transitions of one component of a state, such as a host with one
/// incoming channel. Declares which elements of the state vector form the cache key.
public final class RowSource {

    private final int[] inputSlots;
    private final Finder rowFinder;
    private final int actingHostIndex;
    private final int senderIndex;
    private final int partnerIndex;
    private final @Nullable StepInput stepInput;
    private final @Nullable Predicate<int[]> environmentGuard;

    /// Returns the transition-table row for a state, or null if no action applies.
    @FunctionalInterface
    public interface Finder {
        @Nullable Row row(int[] state);
    }

    public RowSource(int[] inputSlots, Finder rowFinder) {
        this.inputSlots = inputSlots;
        this.rowFinder = rowFinder;
        actingHostIndex = -1;
        senderIndex = -1;
        partnerIndex = -1;
        stepInput = null;
        environmentGuard = null;
    }

    private RowSource(
            RowSource original,
            int actingHostIndex,
            int senderIndex,
            int partnerIndex,
            @Nullable StepInput stepInput) {
        this.inputSlots = original.inputSlots;
        this.rowFinder = original.rowFinder;
        this.environmentGuard = original.environmentGuard;
        this.actingHostIndex = actingHostIndex;
        this.senderIndex = senderIndex;
        this.partnerIndex = partnerIndex;
        this.stepInput = stepInput;
    }

    private RowSource(RowSource original, int[] inputSlots, Predicate<int[]> environmentGuard) {
        this.inputSlots = inputSlots;
        this.environmentGuard = environmentGuard;
        rowFinder = original.rowFinder;
        actingHostIndex = original.actingHostIndex;
        senderIndex = original.senderIndex;
        partnerIndex = original.partnerIndex;
        stepInput = original.stepInput;
    }

    /// Returns a copy that describes its actions and their input.
    public RowSource reading(StepInput newStepInput) {
        return new RowSource(this, actingHostIndex, senderIndex, partnerIndex, newStepInput);
    }

    /// Returns a copy with the given acting host.
    public RowSource by(int hostIndex) {
        return new RowSource(this, hostIndex, senderIndex, partnerIndex, stepInput);
    }

    /// Returns a copy with the given sending host.
    public RowSource from(int sendingHostIndex) {
        return new RowSource(this, actingHostIndex, sendingHostIndex, partnerIndex, stepInput);
    }

    /// Returns a copy with the given partner host.
    public RowSource with(int partnerHostIndex) {
        return new RowSource(this, actingHostIndex, partnerHostIndex, partnerHostIndex, stepInput);
    }

    /// Returns a source that has no row while a crash, a partition, a half-closed connection or
    /// the clock prevents the step.
    ///
    /// @param requiredTick the required clock value, or `Ticks.ANY`
    public RowSource within(Environments environments, int environmentSlot, int requiredTick) {
        if (actingHostIndex < 0) {
            return this;
        }
        var extendedSlots = Arrays.copyOf(inputSlots, inputSlots.length + 1);
        extendedSlots[inputSlots.length] = environmentSlot;
        int sourceHostIndex = senderIndex < 0 ? actingHostIndex : senderIndex;
        var channel = stepInput instanceof StepInput.PacketDelivery it ? it.channel() : null;
        return new RowSource(
                this,
                extendedSlots,
                state -> {
                    var environmentConditions = environments.at(state[environmentSlot]);
                    return environmentConditions.acts(actingHostIndex, requiredTick)
                            && environmentConditions.connects(sourceHostIndex, actingHostIndex)
                            && (channel == null
                                    || !channel.awaitsClose(
                                            state[channel.slot()], environmentConditions))
                            && (partnerIndex < 0
                                    || environmentConditions.isUp(partnerIndex)
                                            && environmentConditions.connects(
                                                    actingHostIndex, partnerIndex));
                });
    }

    /// Returns false if the environment prevents the steps of this source in a state.
    public boolean applies(int[] state) {
        return environmentGuard == null || environmentGuard.test(state);
    }

    /// Returns the input of the actions, or null if the transitions are available only as rows.
    public @Nullable StepInput input() {
        return stepInput;
    }

    /// Returns the index of the acting host, or -1.
    public int host() {
        return actingHostIndex;
    }

    /// Returns the number of slots on which the row depends.
    public int slots() {
        return inputSlots.length;
    }

    /// Returns the `i`-th slot on which the row depends.
    public int slot(int i) {
        return inputSlots[i];
    }

    /// Returns true if the row depends on this slot.
    public boolean reads(int slot) {
        return IntStream.of(inputSlots).anyMatch(inputSlot -> inputSlot == slot);
    }

    /// Returns the row for a state, or null if no action applies.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step of the model fails
    public @Nullable Row row(int[] state) {
        return applies(state) ? rowFinder.row(state) : null;
    }
}
