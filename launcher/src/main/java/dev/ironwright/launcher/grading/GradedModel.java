package dev.ironwright.launcher.grading;

import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A lab's model compiled twice: as handed out, and with the student's files substituted.
///
/// @param broken one message for each violation of the [SubmissionRules]
record GradedModel(Lab lab, Loaded handout, Loaded submitted, List<String> broken) {

    GradedModel {
        broken = List.copyOf(broken);
    }

    /// Compiles both.
    ///
    /// @throws LabException when not even the handout is a model
    /// @throws LoadException when the submission does not compile
    /// @throws MistakeException when it is badly written
    static GradedModel of(Lab lab, Map<String, String> texts) {
        var handout = handout(lab.sources(Map.of()));
        var submitted = Loader.compile(lab.sources(texts));
        var rules = new SubmissionRules(Set.copyOf(lab.files()), handout);
        return new GradedModel(lab, handout, submitted, rules.broken(submitted));
    }

    private static Loaded handout(List<SourceFile> sources) {
        try {
            return Loader.compile(sources);
        } catch (LoadException | MistakeException e) {
            throw new LabException("the handout is not a valid model: " + e.getMessage());
        }
    }

    /// The submission within the bounds of a level, with the claims of the course alone: those of the
    /// submission give no points and cost none.
    Instance within(Level level) {
        try {
            var _ = handout.model().within(level.bounds(), Optional.empty());
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException("level “%s”: %s".formatted(level.name(), e.getMessage()));
        }
        var types = new ModelTypes(submitted);
        var model = submitted.model();
        var claims =
                model.claims().stream()
                        .filter(claim -> counts(types.fileOf(claim.record()), level))
                        .toList();
        return new Model(model.type(), model.bounds(), model.actions(), claims, model.limits())
                .within(level.bounds(), Optional.empty());
    }

    private boolean counts(String file, Level level) {
        return !lab.files().contains(file) && (level.hidden() || !lab.isHidden(file));
    }
}
