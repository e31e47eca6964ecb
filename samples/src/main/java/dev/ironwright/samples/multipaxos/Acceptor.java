package dev.ironwright.samples.multipaxos;

/// The state of a Multi-Paxos acceptor.
///
/// @param promised the highest ballot that it has promised
/// @param votes its latest vote in each slot
public record Acceptor(int promised, Votes votes) {

    static final Acceptor INITIAL = new Acceptor(0, Votes.NONE);
}
