package dev.ironwright.protocols.loader;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/// The signature, documentation and declaration of a name in a source file. For internal use;
/// this type is not public API.
///
/// @param doc the summary of the doc comment, or an empty string
/// @param declaration empty if a library declares the name
public record SymbolInfo(String signature, String doc, Optional<NamePosition> declaration) {

    /// The position of a name's first character.
    public record NamePosition(SourceFile file, int offset) {}

    /// Describes the name that contains an offset, or ends there. The files need not compile.
    ///
    /// @param file one of `files`
    public static Optional<SymbolInfo> at(List<SourceFile> files, SourceFile file, int offset) {
        return ResolvedSources.withResolved(
                files,
                sources -> {
                    var names = new NameLocator(sources);
                    return names.elementAt(file, offset)
                            .map(element -> {
                                var describer = new ElementDescriber(sources);
                                var doc =
                                        Stream.concat(
                                                        Stream.of(element),
                                                        overriddenMethods(element, sources))
                                                .map(describer::docOf)
                                                .filter(text -> !text.isEmpty())
                                                .findFirst()
                                                .orElse("");
                                return new SymbolInfo(
                                        signatureOf(element, describer),
                                        doc,
                                        names.declarationOf(element));
                            });
                });
    }

    private static String signatureOf(Element element, ElementDescriber describer) {
        var typeName = ElementDescriber.displayName(element.asType());
        return switch (element) {
            case TypeElement type when type.getKind() == ElementKind.RECORD ->
                    type.getRecordComponents().stream()
                            .map(component -> signatureOf(component, describer))
                            .collect(Collectors.joining(", ", "record " + typeName + "(", ")"));
            case TypeElement type when type.getKind() == ElementKind.ANNOTATION_TYPE ->
                    "@" + typeName;
            case TypeElement type ->
                    type.getKind().name().toLowerCase(Locale.ROOT) + " " + typeName;
            case ExecutableElement method -> {
                var detail = describer.toCompletion(method, null).detail();
                int parametersEnd = detail.lastIndexOf(") ") + 1;
                yield detail.substring(parametersEnd + 1)
                        + " "
                        + method.getSimpleName()
                        + detail.substring(0, parametersEnd);
            }
            default ->
                    element.getKind() == ElementKind.TYPE_PARAMETER
                            ? "<" + typeName + ">"
                            : typeName + " " + element.getSimpleName();
        };
    }

    private static Stream<ExecutableElement> overriddenMethods(
            Element element, ResolvedSources sources) {
        if (!(element instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement owner)) {
            return Stream.empty();
        }
        var elements = sources.task().getElements();
        var types = sources.task().getTypes();
        return types.directSupertypes(owner.asType()).stream()
                .filter(supertype -> supertype.getKind() == TypeKind.DECLARED)
                .map(supertype -> elements.getAllMembers((TypeElement) types.asElement(supertype)))
                .flatMap(members -> ElementFilter.methodsIn(members).stream())
                .filter(inherited -> elements.overrides(method, inherited, owner));
    }
}
