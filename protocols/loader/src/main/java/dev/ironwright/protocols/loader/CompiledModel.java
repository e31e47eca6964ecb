package dev.ironwright.protocols.loader;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.loader.internal.lint.ModelClasses;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.loader.internal.source.TypeMismatch;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.loader.internal.source.Warning;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A model that was compiled and not yet scanned for errors.
///
/// @param sources with the variant applied
/// @param unpatchedSources without the variant
/// @param warnings from the compiler, and about files that were left out
/// @param helperClassNames the names of the classes in helper files; see [ModelFiles#isHelperFile]
record CompiledModel(
        List<SourceFile> sources,
        List<SourceFile> unpatchedSources,
        ModelClasses classes,
        List<Warning> warnings,
        List<TypeMismatch> mismatches,
        Optional<Variant> variant,
        Set<String> helperClassNames) {

    /// Compiles exactly these sources.
    ///
    /// @param modelLocation the file or folder that is the model, by which one of several
    ///     protocols is chosen
    static CompiledModel compile(
            String modelLocation,
            List<SourceFile> sources,
            Libraries libraries,
            Optional<VariantPatch> patch) {
        var patchedSources =
                patch.map(variantPatch -> variantPatch.applyTo(sources)).orElse(sources);
        var compilation = Compilation.compile(patchedSources, libraries);
        return new CompiledModel(
                patchedSources,
                sources,
                ModelClasses.of(
                        compilation.classFiles(), modelLocation, libraries.addedClassPath()),
                compilation.remarks(),
                compilation.mismatches(),
                patch.map(VariantPatch::variant),
                Set.of());
    }

    /// Compiles these files together with the rest of the model in their project.
    static CompiledModel compileInProject(
            String modelLocation,
            List<SourceFile> initialFiles,
            Libraries libraries,
            Optional<VariantPatch> patch) {
        var modelFiles = new ModelFiles(initialFiles, libraries);
        var sources = modelFiles.sources(patch);
        var compilation =
                ParsedFile.parseDuring(sources, () -> Compilation.compile(sources, libraries));
        ForeignCode.beforeLoading(compilation);
        if (patch.isPresent()) {
            ForeignCode.beforeLoadingVariantOf(modelFiles.unpatchedSources(), libraries);
        }
        return of(
                modelFiles,
                compilation,
                ModelClasses.of(
                        compilation.classFiles(), modelLocation, libraries.addedClassPath()),
                patch);
    }

    static CompiledModel of(
            ModelFiles modelFiles,
            Compilation compilation,
            ModelClasses classes,
            Optional<VariantPatch> patch) {
        var helperFiles = compilation.sources().stream().filter(modelFiles::isHelperFile).toList();
        return new CompiledModel(
                compilation.sources(),
                patch.isPresent() ? modelFiles.unpatchedSources() : compilation.sources(),
                classes,
                Stream.concat(compilation.remarks().stream(), modelFiles.warnings().stream())
                        .toList(),
                compilation.mismatches(),
                patch.map(VariantPatch::variant),
                Set.copyOf(
                        Maps.filterValues(compilation.sourcesByClassName(), helperFiles::contains)
                                .keySet()));
    }

    CompiledModel withHelpers(Set<String> helperClassNames) {
        return new CompiledModel(
                sources,
                unpatchedSources,
                classes,
                warnings,
                mismatches,
                variant,
                helperClassNames);
    }

    boolean isInHelper(Mistake error) {
        return helperClassNames.contains(error.site().type());
    }

    /// Whether a finding is only a warning. Helpers are application code, of which the model may
    /// call only a pure part. The source scan attributes an anonymous protocol's code to the
    /// method around it.
    boolean isOnlyWarning(Mistake error) {
        var enclosingMethod = classes.protocolClass().getEnclosingMethod();
        var errorSite = error.site();
        return enclosingMethod != null
                        && errorSite.type().equals(enclosingMethod.getDeclaringClass().getName())
                ? errorSite.member().equals(enclosingMethod.getName())
                : isInHelper(error)
                        && (error.kind() == Mistake.Kind.IMPURE
                                || error.kind() == Mistake.Kind.STATIC_MUTABLE);
    }

    /// Whether a finding is in the test code around a nested protocol.
    boolean isInEnclosingTest(Mistake error) {
        var typeName = error.site().type();
        return (typeName + "$").startsWith(classes.protocolClass().getNestHost().getName() + "$")
                && classes.allClasses().stream()
                        .noneMatch(modelClass -> modelClass.getName().equals(typeName));
    }
}
