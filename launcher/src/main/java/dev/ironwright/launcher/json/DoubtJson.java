package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Doubt;

import java.util.List;
import java.util.Set;

/// A known reason why a successful result may be false.
///
/// @param kind This is the kind of the doubt, as `--accept` names it.
/// @param claims The doubt concerns these claims.
/// @param text This text states the doubt and how to settle it.
/// @param accepted This is true if `--accept` names the doubt's kind.
public record DoubtJson(String kind, List<String> claims, String text, boolean accepted) {

    /// The verdict that replaces a success while a doubt is not accepted.
    static final String VERDICT = "in-doubt";

    public static List<DoubtJson> of(List<Doubt> doubts, Set<Doubt.Kind> accepted) {
        return Json.mapToList(
                doubts,
                it ->
                        new DoubtJson(
                                it.kind().label(),
                                it.claims(),
                                it.text(),
                                accepted.contains(it.kind())));
    }

    static boolean areAccepted(List<DoubtJson> doubts) {
        return doubts.stream().allMatch(DoubtJson::accepted);
    }
}
