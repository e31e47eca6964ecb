package dev.ironwright.operations.prove;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.prover.liveness.Remark;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.TitledTrace;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The part of a proof's report that gives the arguments for liveness, or shows why one failed.
public record LivenessSection(ProofFindings findings) {

    private static final String WEAK = "weak fairness of ";

    /// Returns the sentences that state the bound, assumptions, fairness and caveats of a proof.
    public static List<String> remarksOn(LivenessResult.Proved proof) {
        var remarks = new ArrayList<String>();
        proof.bound().ifPresent(it -> remarks.add("Time bound: " + it));
        if (!proof.assumptions().isEmpty()) {
            remarks.add(
                    "It assumes "
                            + TextFormat.joinWithAnd(
                                    Values.map(proof.assumptions(), ClaimType::name))
                            + ".");
        }
        if (!proof.fairness().isEmpty()) {
            remarks.add(
                    "It uses " + TextFormat.joinWithAnd(withoutRepetition(proof.fairness())) + ".");
        }
        return Values.concat(remarks, proof.caveats());
    }

    /// Names weak fairness only once in a long list.
    private static List<String> withoutRepetition(List<String> fairness) {
        var weak = Values.filter(fairness, it -> it.startsWith(WEAK));
        if (weak.size() <= 2) {
            return fairness;
        }
        var steps = String.join(", ", Values.map(weak, it -> it.substring(WEAK.length())));
        return Values.append(Values.filter(fairness, it -> !weak.contains(it)), WEAK + steps);
    }

    /// Returns the steps and the remarks of an argument, and its assumptions in words.
    public static List<String> outlineOf(LivenessResult.Proved proof) {
        return Values.concat(
                Values.concat(proof.steps(), remarksOn(proof)),
                Values.map(proof.assumptions(), LivenessSection::describe));
    }

    private static String describe(ClaimType assumption) {
        return assumption.name() + ": " + AssumptionText.wordsOf(assumption) + ".";
    }

    /// Returns true if a proof rests on liveness lemmas, so that a long report needs an outline.
    public boolean hasLemmas() {
        return findings.livenessProofs().stream().anyMatch(it -> !it.lemmas().isEmpty());
    }

    private List<LivenessResult.Proved> theorems() {
        return Values.filter(findings.livenessProofs(), it -> !it.isLemma());
    }

    /// Returns the eventual assumptions of a proved or a conditional verdict.
    public static List<ClaimType> assumptionsOf(ProofReport report) {
        return report.outcome() instanceof ProofOutcome.Conditional conditional
                ? conditional.livenessAssumptions()
                : new LivenessSection(report.findings()).assumptions();
    }

    private List<ClaimType> assumptions() {
        return theorems().stream().flatMap(it -> it.assumptions().stream()).distinct().toList();
    }

    /// Adds every argument, each after those of its lemmas.
    void addArguments(ProofReport report, DocumentBuilder out) {
        for (var proof : findings.livenessProofs()) {
            out.addHeading(
                    "Why " + (proof.isLemma() ? "the lemma " : "") + proof.claim() + " holds");
            proof.steps().forEach(out::addText);
            if (!proof.isLemma()) {
                addPremises(proof, report, out);
            }
        }
        addBoundsOfLemmas(out);
        addAssumptions(assumptions(), out);
    }

    /// Adds each theorem with the lemmas that it names, and what it rests on.
    void addOutline(ProofReport report, Sources sources, DocumentBuilder out) {
        for (var proof : theorems()) {
            out.addHeading("Liveness theorem " + proof.claim());
            var comment = ProvedSection.commentOf(proof.type().record(), sources);
            if (!comment.isEmpty()) {
                out.addText(comment);
            }
            if (!proof.lemmas().isEmpty()) {
                out.addText("It follows from " + TextFormat.joinWithAnd(proof.lemmas()) + ".");
            }
            addPremises(proof, report, out);
        }
        addBoundsOfLemmas(out);
        addAssumptions(assumptions(), out);
    }

    private void addBoundsOfLemmas(DocumentBuilder out) {
        var deadlines =
                Values.filter(
                        findings.livenessProofs(), it -> it.isLemma() && it.bound().isPresent());
        if (!deadlines.isEmpty()) {
            out.addHeading("Time bounds of the lemmas");
            deadlines.forEach(it -> out.addText(it.claim() + ": " + it.bound().orElseThrow()));
        }
    }

    private static void addPremises(
            LivenessResult.Proved proof, ProofReport report, DocumentBuilder out) {
        remarksOn(proof).forEach(out::addText);
        var tested = Values.map(report.testedContractsOf(proof.claim()), ContractUse::name);
        if (!tested.isEmpty()) {
            out.addText("It rests on tested contracts: " + String.join(", ", tested) + ".");
        }
    }

    static void addAssumptions(List<ClaimType> assumptions, DocumentBuilder out) {
        var timeLimits =
                Values.filter(assumptions, it -> it.is(Timely.class) || it.is(LimitedSkew.class));
        addAssumptions("Assumed time limits", timeLimits, out);
        addAssumptions(
                "Assumed to hold from some point on",
                Values.filter(assumptions, it -> !timeLimits.contains(it)),
                out);
    }

    private static void addAssumptions(
            String heading, List<ClaimType> assumptions, DocumentBuilder out) {
        if (!assumptions.isEmpty()) {
            out.addHeading(heading);
            assumptions.forEach(it -> out.addText(describe(it)));
        }
    }

    /// Returns the sentence of a verdict that names any assumptions, preceded by a space.
    static String sentenceOn(List<ClaimType> assumptions) {
        var names = Values.map(assumptions, ClaimType::name);
        return names.isEmpty() ? "" : " Liveness assumes " + TextFormat.joinWithAnd(names) + ".";
    }

    /// Returns the sentences that the verdict needs, so that it does not overstate a claim.
    String caveats() {
        return sentenceOn(assumptions()) + remarks();
    }

    /// Returns a sentence for each kind of remark that is no doubt, preceded by a space.
    String remarks() {
        var text = new StringBuilder();
        var claimsByRemark = LinkedHashMultimap.<String, String>create();
        for (var proof : theorems()) {
            for (var remark : proof.remarks()) {
                if (remark.kind() != Remark.Kind.VACUOUS
                        && remark.kind() != Remark.Kind.NO_WITNESS) {
                    claimsByRemark.put(
                            remark.kind().label().toLowerCase(Locale.ROOT), proof.claim());
                }
            }
        }
        claimsByRemark
                .asMap()
                .forEach((remark, claims) ->
                        text.append(
                                " Note the remark on %s (%s)."
                                        .formatted(
                                                TextFormat.joinWithAnd(List.copyOf(claims)),
                                                remark)));
        return text.toString();
    }

    void addFailures(DocumentBuilder out) {
        findings.livenessFailures().forEach(it -> addFailure(it, out));
    }

    static void addFailure(ProofFindings.LivenessFailure failure, DocumentBuilder out) {
        out.addText(Severity.BAD, 1, failure.claim() + ": " + failure.problem() + ".");
        var shown = failure.state().orElse(null);
        if (shown == null) {
            return;
        }
        var instance = shown.size().instance();
        var trace =
                new TitledTrace(
                        new Trace(shown.state(), List.of()),
                        "not-inductive",
                        "has a state that blocks the proof of " + failure.claim(),
                        failure.problem());
        var title =
                "A state that blocks the proof"
                        + ProofDocument.boundsPhrase(instance)
                        + ", which may be unreachable";
        out.addGap();
        out.add(new DocumentBlock.FullTrace(title, instance, trace.about(failure.claim())));
        shown.tuple()
                .forEach((name, value) ->
                        out.addText("The claim's " + name + " is " + ValueText.of(value) + "."));
        shown.down().forEach(host -> out.addText(host + " has crashed and stays down."));
        out.addGap();
    }
}
