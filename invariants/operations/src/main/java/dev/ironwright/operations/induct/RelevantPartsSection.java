package dev.ironwright.operations.induct;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.RelevantStatePart;
import dev.ironwright.protocols.At;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.Set;

/// Describes the parts of a state on which a counterexample to induction depends.
final class RelevantPartsSection {

    private RelevantPartsSection() {}

    static void add(Counterexample counterexample, DocumentBuilder out) {
        if (!counterexample.relevantParts().isEmpty()) {
            out.addText("Relevant parts of the state:");
        }
        counterexample
                .relevantParts()
                .forEach(relevantPart -> out.addDetail(describeRelevantPart(relevantPart)));
    }

    private static String describeRelevantPart(RelevantStatePart relevantPart) {
        return switch (relevantPart) {
            case RelevantStatePart.RequiredValue(
                            var variableName,
                            var value,
                            var irrelevantFields) ->
                    variableName
                            + " = "
                            + ValueText.of(
                                    value instanceof At<?> hostState ? hostState.state() : value)
                            + describeIrrelevantFields(irrelevantFields);
            case RelevantStatePart.RequiredPacket(var packet, var irrelevantFields) ->
                    "in the network: "
                            + ValueText.of(packet)
                            + describeIrrelevantFields(irrelevantFields);
            case RelevantStatePart.AbsentPackets(long candidateCount) ->
                    "absent: "
                            + formatCount(candidateCount, "candidate")
                            + " that would satisfy the claim";
        };
    }

    private static String describeIrrelevantFields(Set<String> fields) {
        return fields.isEmpty()
                ? ""
                : ", for any %s that the invariants allow"
                        .formatted(TextFormat.joinWithAnd(fields.stream().sorted().toList()));
    }
}
