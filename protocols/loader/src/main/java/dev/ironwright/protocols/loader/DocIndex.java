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
    /// @param parameters a method's parameter names
    record Entry(String doc, List<String> parameters) {}

    private final Map<String, Entry> entries = new HashMap<>();

    DocIndex(Iterable<? extends CompilationUnitTree> units, DocTrees trees) {
        for (var unit : units) {
            var prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
            for (var declaration : unit.getTypeDecls()) {
                if (declaration instanceof ClassTree type) {
                    var path = new TreePath(new TreePath(unit), type);
                    addType(prefix + type.getSimpleName(), path, trees);
                }
            }
        }
    }

    /// Returns the entry for a type or member, if one of the files declares it.
    Optional<Entry> find(Element element) {
        if (element instanceof TypeElement type) {
            return Optional.ofNullable(entries.get(type.getQualifiedName().toString()));
        }
        if (!(element.getEnclosingElement() instanceof TypeElement owner)) {
            return Optional.empty();
        }
        var key = owner.getQualifiedName() + "#" + element.getSimpleName();
        if (element instanceof ExecutableElement method) {
            key += method.getParameters().stream().map(it -> name(it.asType())).toList();
        }
        return Optional.ofNullable(entries.get(key));
    }

    private void addType(String name, TreePath path, DocTrees trees) {
        var typeDoc = DocSummary.of(trees.getDocCommentTree(path), trees);
        entries.put(name, new Entry(typeDoc.text(), List.of()));
        for (var member : ((ClassTree) path.getLeaf()).getMembers()) {
            var memberPath = new TreePath(path, member);
            if (member instanceof ClassTree nestedClass) {
                addType(name + "." + nestedClass.getSimpleName(), memberPath, trees);
                continue;
            }
            var doc = DocSummary.of(trees.getDocCommentTree(memberPath), trees).text();
            if (member instanceof MethodTree method) {
                var parameters = method.getParameters();
                var types = parameters.stream().map(it -> name(it.getType())).toList();
                var names = parameters.stream().map(it -> it.getName().toString()).toList();
                entries.put(name + "#" + method.getName() + types, new Entry(doc, names));
            } else if (member instanceof VariableTree field) {
                // A record's @param tag describes both the field and its implicit accessor.
                var component = typeDoc.parameters().get(field.getName().toString());
                var entry = new Entry(component == null ? doc : component, List.of());
                entries.put(name + "#" + field.getName(), entry);
                entries.putIfAbsent(name + "#" + field.getName() + List.of(), entry);
            }
        }
    }

    private static String name(Tree type) {
        return switch (type) {
            case ParameterizedTypeTree generic -> name(generic.getType());
            case AnnotatedTypeTree annotated -> name(annotated.getUnderlyingType());
            case ArrayTypeTree array -> name(array.getType()) + "[]";
            case MemberSelectTree qualified -> qualified.getIdentifier().toString();
            default -> type.toString();
        };
    }

    private static String name(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED, ERROR -> ((DeclaredType) type).asElement().getSimpleName().toString();
            case TYPEVAR -> ((TypeVariable) type).asElement().getSimpleName().toString();
            case ARRAY -> name(((ArrayType) type).getComponentType()) + "[]";
            default -> type.toString();
        };
    }
}
