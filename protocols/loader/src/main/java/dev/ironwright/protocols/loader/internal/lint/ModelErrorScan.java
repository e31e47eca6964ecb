package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.internal.source.TypeNameResolver;
import dev.ironwright.protocols.loader.internal.source.Warning;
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
/// @param errors the errors, in source order
/// @param warnings lesser findings, such as ignored claims and files that could not be scanned
/// @param code the code that the model may run
public record ModelErrorScan(List<Mistake> errors, List<Warning> warnings, ReachableCode code) {

    public static ModelErrorScan scan(ModelClasses classes, Sources sources) {
        var valueTypes = new ValueTypeCheck(Set.copyOf(classes.allClasses()));
        var staticFieldCheck = new StaticFieldCheck(valueTypes);
        var errors = new ArrayList<Mistake>();
        structuralError(classes).ifPresent(errors::add);
        errors.addAll(MissingInterfaceCheck.findErrors(classes));
        errors.addAll(StateTypeCheck.findErrors(classes));
        classes.allClasses().stream().flatMap(staticFieldCheck::findErrors).forEach(errors::add);
        var warnings = new ArrayList<Warning>();
        var remarks = new ArrayList<Diagnostic>();
        classes.unnestedRecords()
                .exclusions()
                .forEach(excludedRecord -> warnings.add(excludedRecord.toWarning(sources)));
        boolean isWellFormed = errors.isEmpty();
        if (isWellFormed) {
            remarks.addAll(UnreceivedMessageCheck.findWarnings(classes, sources));
        }
        var reachableCode = new ReachableCode(classes);
        var bytecodeScan = new BytecodeScan(classes, reachableCode, sources, staticFieldCheck);
        errors.addAll(bytecodeScan.errors());
        errors.addAll(CopyableCheck.findErrors(classes, reachableCode));
        warnings.addAll(bytecodeScan.warnings());
        remarks.addAll(ReferenceComparisons.warnings(classes, reachableCode, sources));
        for (var ineffectiveCode :
                IneffectiveCode.in(classes, reachableCode, sources, isWellFormed)) {
            if (ineffectiveCode.canHideViolation()) {
                errors.add(ineffectiveCode.toError());
            } else {
                remarks.add(ineffectiveCode.toWarning(sources));
            }
        }
        for (var file : sources.parsedFiles()) {
            if (file.parseWarning().isPresent()) {
                remarks.add(file.parseWarning().get());
            } else {
                var typeNames =
                        new TypeNameResolver(file, classes.protocolClass().getClassLoader());
                staticFieldCheck.findErrors(file, typeNames).forEach(errors::add);
                errors.addAll(ImpureCallCheck.findErrors(file, typeNames));
                IdentityEqualsCheck.findErrors(file).forEach(errors::add);
                StateMutationCheck.findErrors(file).forEach(errors::add);
            }
        }
        remarks.stream().map(Warning::remark).forEach(warnings::add);
        return new ModelErrorScan(sortedDistinct(errors, sources), warnings, reachableCode);
    }

    private static Optional<Mistake> structuralError(ModelClasses classes) {
        try {
            var _ = classes.buildModel();
            return Optional.empty();
        } catch (MistakeException e) {
            return Optional.of(e.mistake());
        }
    }

    /// Sorts errors in source order and removes duplicates. The bytecode scan and the source
    /// scan may both report the same error.
    private static List<Mistake> sortedDistinct(List<Mistake> errors, Sources sources) {
        record ErrorKey(Mistake.Site site, String problem) {}
        var errorsByKey = new LinkedHashMap<ErrorKey, Mistake>();
        for (var error : errors) {
            var locatedError = sources.place(error);
            errorsByKey.putIfAbsent(
                    new ErrorKey(locatedError.site(), locatedError.what()), locatedError);
        }
        return errorsByKey.values().stream()
                .sorted(
                        Comparator.<Mistake>comparingInt(error -> sources.indexOf(error.site()))
                                .thenComparingInt(error -> error.site().line()))
                .toList();
    }
}
