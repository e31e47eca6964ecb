package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The keys that describe a verdict.
///
/// @param verdict The verdict is `holds`, `holds-within`, `violated`, `liveness`, `deadlock`,
///     `unreached` or `error`. In a check, `in-doubt` replaces `holds` while a doubt is not
///     accepted.
/// @param complete This is true if all states within the bounds were explored. After a safety
///     violation, that requires `--keep-going`. It is false for a liveness violation that was
///     found before the search finished.
record VerdictJson(String verdict, boolean complete, ClaimSubject subject)
        implements Json.InlinedSection {

    static final VerdictJson ERROR = new VerdictJson("error", false, ClaimSubject.NONE);

    /// The violated claim and its components, or the first unreached goal.
    ///
    /// @param property This is the violated claim, or the first goal that was not reached.
    /// @param tuple These are the components for which the claim is false, by name. Hosts
    ///     appear as their names, and bounds and ghost variables are omitted.
    record ClaimSubject(@Nullable String property, @Nullable Map<String, JsonElement> tuple)
            implements Json.InlinedSection {
        static final ClaimSubject NONE = new ClaimSubject(null, null);

        static ClaimSubject of(Verdict verdict, Instance instance) {
            return switch (verdict) {
                case Verdict.Violated(var claimName, var claim, var _, var _) ->
                        new ClaimSubject(
                                claimName, ModelJsonEncoder.encodeBinding(claim, instance));
                case Verdict.NotLive(var claimName, var claim, var _) ->
                        new ClaimSubject(
                                claimName, ModelJsonEncoder.encodeBinding(claim, instance));
                case Verdict.BrokenLink(var claimName, var claim, var _, var _, var _) ->
                        new ClaimSubject(
                                claimName, ModelJsonEncoder.encodeBinding(claim, instance));
                case Verdict.Unreached(var unreachedGoals) ->
                        new ClaimSubject(unreachedGoals.stream().findFirst().orElse(null), null);
                case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                        NONE;
            };
        }
    }

    /// Keeps a script that reads only the verdict from taking a doubtful result for a success.
    VerdictJson weakenedBy(List<DoubtJson> doubts) {
        return verdict.equals(new Verdict.Holds().label()) && !DoubtJson.areAccepted(doubts)
                ? new VerdictJson(DoubtJson.VERDICT, complete, subject)
                : this;
    }

    static VerdictJson of(Verdict verdict, Instance instance, boolean isSearchComplete) {
        return new VerdictJson(
                verdict.label(), isSearchComplete, ClaimSubject.of(verdict, instance));
    }
}
