package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/// Detects actions that mutate their input states, messages or shared variables, by hashing
/// those values again. Needs no lock.
final class InputMutationCheck {

    private final Tables transitionTables;

    /// The slots and ids already checked.
    private final Set<Long> checkedKeys = new HashSet<>();

    InputMutationCheck(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    /// Returns true if all inputs of a cell still have their original hashes.
    boolean areInputsUnchanged(LocalCell actionResult) {

        var resultKey = actionResult.key();
        int inputId = (int) resultKey.read();
        if (resultKey.shared() >= 0
                && !isValueUnchanged(
                        transitionTables.sharedSlot(),
                        transitionTables.sharedValues(),
                        resultKey.shared())) {
            return false;
        }
        return switch (actionResult.action().action()) {
            case SharedAction<?> _ ->
                    isValueUnchanged(
                            transitionTables.sharedSlot(),
                            transitionTables.sharedValues(),
                            resultKey.state());
            case ReadHosts<?, ?> _ ->
                    isValueUnchanged(
                                    transitionTables.sharedSlot(),
                                    transitionTables.sharedValues(),
                                    resultKey.state())
                            && areHostStatesUnchanged(
                                    transitionTables.rowTable().hostsReader(resultKey.action()),
                                    inputId);
            case HostAction<?> _, ReadInbox<?, ?> _ -> isHostStateUnchanged(resultKey);
            case PairAction<?, ?> _ -> {
                int partnerIndex = transitionTables.actionResultCache().partnerHostIndex(resultKey);
                yield isHostStateUnchanged(resultKey)
                        && isValueUnchanged(
                                partnerIndex, transitionTables.states(partnerIndex), inputId);
            }
            case HostSharedAction<?, ?> _ ->
                    isHostStateUnchanged(resultKey)
                            && isValueUnchanged(
                                    transitionTables.sharedSlot(),
                                    transitionTables.sharedValues(),
                                    inputId);
            case Receive<?, ?> _ -> {
                var channel = transitionTables.channelAt((int) (resultKey.read() >> Integer.SIZE));
                yield isHostStateUnchanged(resultKey)
                        && isValueUnchanged(channel.slot(), channel.messages(), inputId);
            }
        };
    }

    private boolean isHostStateUnchanged(LocalCell.Key resultKey) {
        return isValueUnchanged(
                resultKey.host(), transitionTables.states(resultKey.host()), resultKey.state());
    }

    private boolean areHostStatesUnchanged(HostStatesInterner hostsReader, int hostStatesId) {
        var hostIndexes = hostsReader.hostIndexes();
        return IntStream.range(0, hostIndexes.length)
                .allMatch(index ->
                        isValueUnchanged(
                                hostIndexes[index],
                                transitionTables.states(hostIndexes[index]),
                                hostsReader.hostStateId(hostStatesId, index)));
    }

    private boolean isValueUnchanged(int slot, Interner interner, int valueId) {
        return !checkedKeys.add((long) slot << Integer.SIZE | valueId)
                || interner.unchanged(valueId);
    }
}
