package dev.ironwright.workbench.start;

import java.util.List;

/// A card of the start page.
///
/// @param name the built-in model or scenario, or the name of the tutorial
/// @param guide empty for a scenario, which has its own notes
record Example(Kind kind, String name, String title, String description, List<Instruction> guide) {
    enum Kind {
        /// A built-in model, opened on the Explore page.
        EXPLORATION,
        SCENARIO,
        /// A built-in model, opened in the editor.
        SOURCE,
        /// The user's own copy of the failover tutorial's model.
        TUTORIAL
    }

    /// One of the product's uses, with its cards.
    record Section(String heading, String hint, List<Example> examples) {}

    /// The example with which a newcomer starts.
    static final Example FIRST =
            new Example(
                    Kind.TUTORIAL,
                    "failover",
                    "Start here: From a bug to a proof",
                    "Fix your own copy of a leader election, prove it, and export its servers",
                    Guides.FAILOVER);

    private static final List<Example> VIEW_CHANGES =
            List.of(
                    new Example(
                            Kind.EXPLORATION,
                            "iron-rsl",
                            "IronRSL",
                            "Replace IronFleet's Paxos leader",
                            Guides.IRON_RSL),
                    new Example(
                            Kind.EXPLORATION,
                            "viewstamped-replication",
                            "Viewstamped Replication",
                            "Let a backup become the primary",
                            Guides.VIEWSTAMPED_REPLICATION),
                    new Example(
                            Kind.EXPLORATION,
                            "raft",
                            "Raft",
                            "Elect a leader and its successor",
                            Guides.RAFT),
                    scenario("pbft/view-change", "PBFT", "Replace a Byzantine primary"),
                    scenario(
                            "vr-state-transfer/lost-operation",
                            "A published bug",
                            "Lose a committed operation"),
                    new Example(
                            Kind.SOURCE,
                            "raft-pre-vote:no-quorum-check",
                            "A stalled election",
                            "Find out why Raft elects no leader",
                            Guides.STALL));

    private static final List<Example> PAXOS =
            List.of(
                    scenario(
                            "paxos/vote-carried-over",
                            "Two ballots",
                            "Why a proposer adopts a vote"),
                    scenario(
                            "paxos/chosen-and-unknown",
                            "Chosen, but unknown",
                            "Why choosing differs from learning"),
                    scenario(
                            "paxos/duelling-proposers",
                            "Duelling proposers",
                            "Why progress needs a leader"),
                    scenario(
                            "paxos/forgotten-vote",
                            "A forgotten vote",
                            "How a bug chooses two values"),
                    new Example(
                            Kind.SOURCE,
                            "paxos",
                            "The Paxos model",
                            "Read and check the source",
                            Guides.CHECK_AND_EXPORT));

    private static final List<Example> EXPORTS =
            List.of(
                    new Example(
                            Kind.SOURCE,
                            "lock",
                            "Lock",
                            "Export a model with two actions",
                            Guides.CHECK_AND_EXPORT),
                    new Example(
                            Kind.SOURCE,
                            "two-phase-commit",
                            "Two-phase commit",
                            "Check agreement, and export it",
                            Guides.CHECK_AND_EXPORT));

    static final List<Section> SECTIONS =
            List.of(
                    new Section(
                            "Explore a view change", "Watch a new leader take over.", VIEW_CHANGES),
                    new Section("Teach Paxos", "Follow an execution, step by step.", PAXOS),
                    new Section(
                            "Export a verified model",
                            "Turn a small model into Java servers.",
                            EXPORTS));

    private static Example scenario(String name, String title, String description) {
        return new Example(Kind.SCENARIO, name, title, description, List.of());
    }
}
