package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.collect.Streams;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.stream.Stream;

/// Code in a model that compiles but has no effect on the check.
///
/// @param canHideViolation true if it can hide a violation, so that the model must be rejected
record IneffectiveCode(Mistake.Site site, String problem, String remedy, boolean canHideViolation) {

    /// @param isWellFormed whether the classes form a model, which some of the checks need
    static List<IneffectiveCode> in(
            ModelClasses classes, ReachableCode code, Sources sources, boolean isWellFormed) {
        return Streams.concat(
                        new DiscardedResults(code).findDiscardedResults(),
                        new LocalDeclarationCheck(code).findLocalDeclarations(classes.allClasses()),
                        isWellFormed ? RoleLiterals.find(classes, code, sources) : Stream.empty(),
                        isWellFormed ? RoleClassLiterals.find(classes, code) : Stream.empty())
                .distinct()
                .toList();
    }

    Mistake toError() {
        return new Mistake(Mistake.Kind.MALFORMED, site, problem, remedy);
    }

    Diagnostic toWarning(Sources sources) {
        var message = problem + ". " + remedy;
        return sources.locate(site)
                .map(span -> Diagnostic.of(span.file(), site.line(), 0, message))
                .orElseGet(() -> Diagnostic.of(site.type(), message));
    }
}
