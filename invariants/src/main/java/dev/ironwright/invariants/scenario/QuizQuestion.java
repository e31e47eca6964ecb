package dev.ironwright.invariants.scenario;

import java.util.Optional;

/// A scenario's question as it is put to a person.
///
/// @param index the zero-based position among the scenario's questions
/// @param stepCount the number of steps that lead to the state that it asks about
/// @param noteText the notes between the preceding step or question and this one
/// @param lastStep the step that leads to that state, unless it is the initial state
/// @param answerKey empty if the replay stops before the question, or its path does not exist
public record QuizQuestion(
        int index,
        int stepCount,
        String valuePath,
        String noteText,
        Optional<StepPattern> lastStep,
        Optional<AnswerKey> answerKey) {

    /// Names the value in words, such as "replica1's log size" for `replica1.log.size`.
    public String subjectText() {
        return valuePath
                .replaceFirst("^(ghost|shared|environment)\\.([^.\\[]+)", "$2 ")
                .replaceFirst("^([^ .\\[]+)\\.", "$1's ")
                .replaceAll("[.\\[\\] ]+", " ")
                .strip();
    }

    /// Returns the author's wording of the question, or else one that names the value.
    public String promptText() {
        return noteText.isEmpty() ? "What is the value of %s?".formatted(subjectText()) : noteText;
    }

    /// Describes the last step in words, or returns an empty string if there is none.
    public String lastStepText() {
        return lastStep.map(QuizQuestion::describeStep).orElse("");
    }

    private static String describeStep(StepPattern step) {
        return switch (step) {
            case StepPattern.ActionStep action ->
                    action.hostName().orElse("the system")
                            + action.receivedPacket()
                                    .map(packet -> " receives " + describePacket(packet))
                                    .orElse(" performs " + action.actionName());
            case StepPattern.PacketLoss loss ->
                    "the network loses " + describePacket(loss.packetPattern());
            case StepPattern.PacketDuplication duplication ->
                    "the network duplicates " + describePacket(duplication.packetPattern());
            case StepPattern.EnvironmentEvent(var keyword, var hostNames, var _) ->
                    switch (keyword) {
                        case "crash" -> hostNames + " crashes";
                        case "restart" -> hostNames + " restarts";
                        case "tick" -> "the clock of %s advances".formatted(hostNames);
                        case "reset" ->
                                "the connection between %s is reset"
                                        .formatted(hostNames.replace(" ", " and "));
                        case "close" -> hostNames.replace("->", "closes its connection to");
                        case "heal" -> "the partition heals";
                        default -> "the network separates " + hostNames.replace("|", "from");
                    };
        };
    }

    private static String describePacket(PacketPattern packet) {
        return packet.message()
                        .map(message -> message.toString().replaceFirst("(?s)[\\[(].*", ""))
                        .filter(messageName -> !messageName.isEmpty())
                        .orElse("a packet")
                + packet.source().map(source -> " from " + source).orElse("");
    }
}
