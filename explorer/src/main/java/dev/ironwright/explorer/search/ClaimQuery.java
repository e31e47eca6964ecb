package dev.ironwright.explorer.search;

import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.function.IntUnaryOperator;

/// One claim with each quantified component assigned to one host, for a search that evaluates
/// claims on sets of states. It declares its inputs, so that it needs to be evaluated only once
/// for each distinct combination of them.
public interface ClaimQuery {
    /// The role of a claim in a search.
    enum Kind {
        INVARIANT,
        /// A step invariant or a refinement.
        STEP,
        CONSTRAINT,
        /// A reachability goal, which fails where it is reached.
        GOAL,
        FINAL
    }

    /// A part of a state, or of the two states of a step, that determines the result.
    sealed interface Input {
        /// The value of a slot.
        ///
        /// @param representativeIdOf maps the ids of values that the claim cannot distinguish to
        ///     the same id
        record SlotValue(int slot, boolean isBeforeStep, IntUnaryOperator representativeIdOf)
                implements Input {}

        /// Whether the values of a slot before and after the step are equal.
        record SlotUnchanged(int slot) implements Input {}

        /// All packets that a reader selects.
        record AllPackets(InboxReader inboxReader, boolean isBeforeStep) implements Input {}

        /// Each packet of a type that one host has sent.
        ///
        /// @param packetArgumentIndex the packet's index in the argument of [#fails]
        record EachPacket(Class<?> messageType, int senderIndex, int packetArgumentIndex)
                implements Input {}
    }

    /// Returns the current inputs, for which [#fails] is valid as long as the [#version] stays.
    List<Input> inputs();

    /// Returns a number that increases whenever the inputs change, which any call to a query of
    /// the same claim can cause.
    int version();

    /// Returns true if the claim is false for some values of its constant components. Unlike the
    /// other methods, this one may be called concurrently, unless the query [#isNarrowed].
    ///
    /// If the claim needs more than the inputs, it is aborted before that read, and the
    /// [#version] increases. It therefore never sees an unreachable combination of values.
    ///
    /// @param stateBefore the state before the step; only the inputs need to be valid
    /// @param packets the packet of each [Input.EachPacket]
    /// @throws dev.ironwright.protocols.model.MistakeException if the claim throws
    boolean fails(int[] stateBefore, int[] state, List<Packet<?>> packets);

    /// Adds to the inputs everything that the claim reads in a reachable state or step.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if an abstraction function throws
    default void extendInputs(int[] before, int[] state, List<Packet<?>> packets) {}

    /// Returns true between a successful [#narrow] and the removal of its restriction.
    default boolean isNarrowed() {
        return false;
    }

    /// Starts to restrict the inputs to the fields that the claim reads, which makes each
    /// evaluation slower. Returns false if that is not possible, or was tried before.
    boolean narrow();

    /// Returns the inputs without the restriction of [#narrow].
    List<Input> completeInputs();

    /// Removes the restriction of [#narrow] permanently.
    void widen();
}
