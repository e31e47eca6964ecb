package dev.ironwright.protocols.loader;

import com.sun.source.tree.AnnotatedTypeTree;
import com.sun.source.tree.ArrayTypeTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/// The documentation and parameter names of the types, methods and fields in source files.
///
/// The files only need to be parsed: methods are matched by the simple names of their parameter
/// types.
final class DocIndex {

    /// The documentation of one declaration.
    ///
    /// @param parameterNames a method's parameter names
    record DocEntry(String doc, List<String> parameterNames) {}

    private final Map<String, DocEntry> entriesBySignature = new HashMap<>();

    DocIndex(Iterable<? extends CompilationUnitTree> compilationUnits, DocTrees docTrees) {
        for (var unit : compilationUnits) {
            var packagePrefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
            for (var declaration : unit.getTypeDecls()) {
                if (declaration instanceof ClassTree type) {
                    var path = new TreePath(new TreePath(unit), type);
                    addType(packagePrefix + type.getSimpleName(), path, docTrees);
                }
            }
        }
    }

    /// Returns the entry for a type or member, if one of the files declares it.
    Optional<DocEntry> find(Element element) {
        if (element instanceof TypeElement type) {
            return Optional.ofNullable(entriesBySignature.get(type.getQualifiedName().toString()));
        }
        if (!(element.getEnclosingElement() instanceof TypeElement declaringType)) {
            return Optional.empty();
        }
        var signatureKey = declaringType.getQualifiedName() + "#" + element.getSimpleName();
        if (element instanceof ExecutableElement method) {
            signatureKey +=
                    method.getParameters().stream()
                            .map(parameter -> simpleTypeName(parameter.asType()))
                            .toList();
        }
        return Optional.ofNullable(entriesBySignature.get(signatureKey));
    }

    private void addType(String qualifiedName, TreePath path, DocTrees docTrees) {
        var typeDoc = DocSummary.of(docTrees.getDocCommentTree(path), docTrees);
        entriesBySignature.put(qualifiedName, new DocEntry(typeDoc.text(), List.of()));
        for (var member : ((ClassTree) path.getLeaf()).getMembers()) {
            var memberPath = new TreePath(path, member);
            if (member instanceof ClassTree nestedClass) {
                addType(qualifiedName + "." + nestedClass.getSimpleName(), memberPath, docTrees);
                continue;
            }
            var doc = DocSummary.of(docTrees.getDocCommentTree(memberPath), docTrees).text();
            if (member instanceof MethodTree method) {
                var parameters = method.getParameters();
                var parameterTypeNames =
                        parameters.stream()
                                .map(parameter -> simpleTypeName(parameter.getType()))
                                .toList();
                var parameterNames =
                        parameters.stream()
                                .map(parameter -> parameter.getName().toString())
                                .toList();
                entriesBySignature.put(
                        qualifiedName + "#" + method.getName() + parameterTypeNames,
                        new DocEntry(doc, parameterNames));
            } else if (member instanceof VariableTree field) {
                // A record's @param tag describes both the field and its implicit accessor.
                var componentDoc = typeDoc.parameterDescriptions().get(field.getName().toString());
                var docEntry = new DocEntry(componentDoc == null ? doc : componentDoc, List.of());
                entriesBySignature.put(qualifiedName + "#" + field.getName(), docEntry);
                entriesBySignature.putIfAbsent(
                        qualifiedName + "#" + field.getName() + List.of(), docEntry);
            }
        }
    }

    private static String simpleTypeName(Tree type) {
        return switch (type) {
            case ParameterizedTypeTree genericType -> simpleTypeName(genericType.getType());
            case AnnotatedTypeTree annotatedType ->
                    simpleTypeName(annotatedType.getUnderlyingType());
            case ArrayTypeTree arrayType -> simpleTypeName(arrayType.getType()) + "[]";
            case MemberSelectTree qualifiedType -> qualifiedType.getIdentifier().toString();
            default -> type.toString();
        };
    }

    private static String simpleTypeName(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED, ERROR -> ((DeclaredType) type).asElement().getSimpleName().toString();
            case TYPEVAR -> ((TypeVariable) type).asElement().getSimpleName().toString();
            case ARRAY -> simpleTypeName(((ArrayType) type).getComponentType()) + "[]";
            default -> type.toString();
        };
    }
}
