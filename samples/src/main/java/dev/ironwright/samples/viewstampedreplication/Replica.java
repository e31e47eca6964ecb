package dev.ironwright.samples.viewstampedreplication;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.Copyable;

import java.util.List;

/// The state of a replica in Viewstamped Replication.
///
/// The op-number is the log's length, and the client table is derived from the log. A crash
/// erases everything except the nonce, which the paper derives from a clock.
///
/// @param lastNormal the last view in which its status was normal
/// @param log the operations, by op-number from 1
/// @param commit the op-number of the last operation known to be committed
/// @param nonce the number of times that it has crashed
public record Replica(
        Status status, int view, int lastNormal, List<Operation> log, int commit, int nonce)
        implements Copyable<Replica> {

    static final Replica INITIAL = new Replica(Status.NORMAL, 0, 0, List.of(), 0, 0);

    public int opNumber() {
        return log.size();
    }

    public boolean isNormal() {
        return status == Status.NORMAL;
    }

    public boolean isRecovering() {
        return status == Status.RECOVERING;
    }

    /// How many operations it has executed: as many as are committed, of those that it has.
    int executed() {
        return Math.min(commit, log.size());
    }

    /// The operation with this op-number.
    Operation operation(int opNumber) {
        return log.get(opNumber - 1);
    }

    /// Whether its client table has this request of the client, or a later one.
    boolean isInClientTable(Operation operation) {
        return log.stream()
                .filter(entry -> entry.client().equals(operation.client()))
                .anyMatch(entry -> entry.request() >= operation.request());
    }

    Replica appendToLog(Operation operation) {
        return with(Replica::log, append(log, operation));
    }

    /// Executes the operations up to this op-number, unless it has.
    Replica commitUpTo(int opNumber) {
        return with(Replica::commit, Math.max(commit, opNumber));
    }

    Replica startViewChange(int next) {
        return with(Replica::status, Status.VIEW_CHANGE).with(Replica::view, next);
    }

    /// Enters a view with its primary's log. The commit number never decreases.
    Replica enterView(int next, List<Operation> newLog, int primaryCommit) {
        int newCommit = Math.max(commit, primaryCommit);
        return new Replica(Status.NORMAL, next, next, newLog, newCommit, nonce);
    }

    Replica crashed() {
        return new Replica(Status.RECOVERING, 0, 0, List.of(), 0, nonce + 1);
    }

    /// Whether both logs go up to this op-number and have the same operations until there.
    boolean logAgreesUpTo(Replica other, int opNumber) {
        return opNumber <= Math.min(log.size(), other.log.size())
                && log.subList(0, opNumber).equals(other.log.subList(0, opNumber));
    }
}
