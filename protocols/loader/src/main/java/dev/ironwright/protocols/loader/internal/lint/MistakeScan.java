package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.internal.source.TypeNames;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The modelling errors that static analysis finds in a model.
///
/// @param mistakes the errors, in source order
/// @param warnings lesser findings, such as ignored claims and files that could not be scanned
public record MistakeScan(List<Mistake> mistakes, List<Diagnostic> warnings) {

    public static MistakeScan of(ModelClasses classes, Sources sources) {
        var values = new ValueTypes(Set.copyOf(classes.all()));
        var fields = new StaticFields(values);
        var errors = new ArrayList<Mistake>();
        structuralError(classes).ifPresent(errors::add);
        errors.addAll(UndeclaredRecords.in(classes));
        errors.addAll(StateTypeCheck.mistakes(classes));
        classes.all().stream().flatMap(fields::in).forEach(errors::add);
        var warnings = new ArrayList<Diagnostic>();
        UnnestedRecords.of(classes)
                .excluded()
                .forEach(excluded -> warnings.add(excluded.warning(sources)));
        if (errors.isEmpty()) {
            warnings.addAll(UnreceivedMessages.warnings(classes, sources));
        }
        var reachableCode = new ReachableCode(classes);
        var bytecodeScan = new BytecodeScan(classes, reachableCode, sources, fields);
        errors.addAll(bytecodeScan.errors());
        warnings.addAll(bytecodeScan.warnings());
        for (var code : IneffectiveCode.in(classes, reachableCode)) {
            if (code.unsound()) {
                errors.add(code.mistake());
            } else {
                warnings.add(code.warning(sources));
            }
        }
        for (var file : sources.parsedFiles()) {
            if (file.problem().isPresent()) {
                warnings.add(file.problem().get());
            } else {
                var names = new TypeNames(file, classes.protocol().getClassLoader());
                fields.in(file, names).forEach(errors::add);
                errors.addAll(ImpureCalls.in(file, names));
                IdentityEquals.in(file).forEach(errors::add);
                StateMutationCheck.in(file).forEach(errors::add);
            }
        }
        return new MistakeScan(sortedDistinct(errors, sources), warnings);
    }

    private static Optional<Mistake> structuralError(ModelClasses classes) {
        try {
            var _ = classes.model();
            return Optional.empty();
        } catch (MistakeException e) {
            return Optional.of(e.mistake());
        }
    }

    /// Sorts errors in source order and removes duplicates. The bytecode scan and the source
    /// scan may both report the same error.
    private static List<Mistake> sortedDistinct(List<Mistake> errors, Sources sources) {
        record Key(Mistake.Site site, String rule) {}
        var errorsByKey = new LinkedHashMap<Key, Mistake>();
        for (var error : errors) {
            var locatedError = sources.place(error);
            errorsByKey.putIfAbsent(
                    new Key(locatedError.site(), locatedError.what()), locatedError);
        }
        return errorsByKey.values().stream()
                .sorted(
                        Comparator.<Mistake>comparingInt(each -> sources.indexOf(each.site()))
                                .thenComparingInt(each -> each.site().line()))
                .toList();
    }
}
