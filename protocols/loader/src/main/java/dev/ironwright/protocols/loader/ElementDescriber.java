package dev.ironwright.protocols.loader;

import com.sun.source.util.DocTrees;

import dev.ironwright.protocols.loader.Completion.Call;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/// Provides the signatures and documentation that the editor shows for types and members.
final class ElementDescriber {

    /// The names that javac invents when a class file has none.
    private static final Pattern SYNTHETIC_PARAMETER_NAME = Pattern.compile("arg\\d+");

    private static final Pattern PACKAGE_PREFIX = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])");

    private final ResolvedSources resolvedSources;
    private final DocIndex docIndex;

    ElementDescriber(ResolvedSources resolvedSources) {
        this.resolvedSources = resolvedSources;
        docIndex =
                new DocIndex(
                        resolvedSources.syntaxTreesByFile().values(),
                        DocTrees.instance(resolvedSources.task()));
    }

    private Optional<DocIndex.DocEntry> findEntry(Element element) {
        return docIndex.find(element)
                .or(() -> LibraryDocs.find(element, resolvedSources.task().getElements()));
    }

    /// Returns the summary of the element's doc comment, or an empty string.
    String docOf(Element element) {
        return findEntry(element).map(DocIndex.DocEntry::doc).orElse("");
    }

    /// Returns the names of the parameters, with an empty string for each unknown one.
    List<String> parameterNames(ExecutableElement method) {
        return findEntry(method)
                .map(DocIndex.DocEntry::parameterNames)
                .orElseGet(() -> compiledParameterNames(method));
    }

    Completion toCompletion(Element element, @Nullable DeclaredType receiverType) {
        var name = element.getSimpleName().toString();
        var doc = docOf(element);
        if (element instanceof TypeElement) {
            var kindName = element.getKind().toString().toLowerCase(Locale.ROOT);
            return new Completion(name, kindName, Call.NONE, doc);
        }
        if (!(element instanceof ExecutableElement method)) {
            return new Completion(name, displayName(element.asType()), Call.NONE, doc);
        }
        var parameterNames = parameterNames(method);
        var signature = signature(method, receiverType);
        var parameterList = new StringJoiner(", ", "(", ") ");
        for (int i = 0; i < parameterNames.size(); i++) {
            var type = displayName(signature.getParameterTypes().get(i));
            if (method.isVarArgs() && i == parameterNames.size() - 1) {
                type = type.replaceFirst("\\[]$", "...");
            }
            parameterList.add((type + " " + parameterNames.get(i)).strip());
        }
        return new Completion(
                name,
                parameterList + displayName(signature.getReturnType()),
                parameterNames.isEmpty() ? Call.WITHOUT_ARGUMENTS : Call.WITH_ARGUMENTS,
                doc);
    }

    /// Returns the parameter names known to javac, with an empty string for each unknown one.
    private static List<String> compiledParameterNames(ExecutableElement method) {
        return method.getParameters().stream()
                .map(parameter -> parameter.getSimpleName().toString())
                .map(parameter ->
                        SYNTHETIC_PARAMETER_NAME.matcher(parameter).matches() ? "" : parameter)
                .toList();
    }

    /// Returns the method's type, with the type arguments of `receiverType` substituted.
    ExecutableType signature(ExecutableElement method, @Nullable DeclaredType receiverType) {
        if (receiverType != null && !method.getModifiers().contains(Modifier.STATIC)) {
            var substitutedType =
                    resolvedSources.task().getTypes().asMemberOf(receiverType, method);
            if (substitutedType.getKind() == TypeKind.EXECUTABLE) {
                return (ExecutableType) substitutedType;
            }
        }
        return (ExecutableType) method.asType();
    }

    static String displayName(TypeMirror type) {
        return PACKAGE_PREFIX.matcher(type.toString()).replaceAll("");
    }
}
