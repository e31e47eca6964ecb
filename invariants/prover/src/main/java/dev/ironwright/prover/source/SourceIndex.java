package dev.ironwright.prover.source;

import com.google.common.collect.Iterables;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.source.WrapAroundRule;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnsupportedConstructException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.QualifiedNameable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// Connects a model's syntax trees, javac's elements and the loaded classes.
public final class SourceIndex {
    private final Trees trees;
    private final Elements elements;
    private final Types types;
    private final ClassLoader classLoader;
    private final IdentityHashMap<Tree, TreePath> pathsByTree = new IdentityHashMap<>();
    private final Map<Element, Tree> declarationsByElement = new HashMap<>();
    private final Map<String, TypeElement> typesByBinaryName = new LinkedHashMap<>();
    private final Map<Element, List<TreePath>> usesByVariable = new HashMap<>();
    private final Set<Class<?>> plainRecords = new HashSet<>();
    private final Methods methods = new Methods(this);
    private final PurityCheck sharedPurityCheck = new PurityCheck(this, new ExternalCode(this));
    private final Map<Element, Class<?>> classesByElement = new HashMap<>();
    private boolean hasStaticInitializer;
    private boolean hasConstantObjects;

    public SourceIndex(ResolvedSources sources, ClassLoader classLoader) {
        trees = sources.trees();
        elements = sources.task().getElements();
        types = sources.task().getTypes();
        this.classLoader = classLoader;
        for (var unit : sources.syntaxTreesByFile().values()) {
            new TreePathScanner<@Nullable Void, @Nullable Void>() {
                @Override
                public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                    if (tree != null) {
                        index(new TreePath(getCurrentPath(), tree));
                    }
                    return super.scan(tree, null);
                }
            }.scan(new TreePath(unit), null);
        }
    }

    private void index(TreePath path) {
        var tree = path.getLeaf();
        pathsByTree.put(tree, path);
        hasStaticInitializer |= tree instanceof BlockTree block && block.isStatic();
        if (!(tree instanceof ClassTree
                || tree instanceof MethodTree
                || tree instanceof VariableTree
                || tree instanceof IdentifierTree)) {
            return;
        }
        var element = trees.getElement(path);
        if (element == null) {
            return;
        }
        if (tree instanceof IdentifierTree) {
            usesByVariable.computeIfAbsent(element, _ -> new ArrayList<>()).add(path);
            return;
        }
        declarationsByElement.put(element, tree);
        if (element instanceof ExecutableElement method && method.getKind() == ElementKind.METHOD) {
            methods.add(method);
        }
        if (element instanceof TypeElement type) {
            typesByBinaryName.put(elements.getBinaryName(type).toString(), type);
        }
        hasConstantObjects |=
                element.getKind() == ElementKind.FIELD
                        && element.getModifiers().contains(Modifier.STATIC)
                        && JavaTypes.mayHaveIdentity(element.asType());
    }

    Elements elements() {
        return elements;
    }

    boolean hasStaticInitializer() {
        return hasStaticInitializer;
    }

    /// Returns true if a static field may hold an object that `==` compares by identity.
    boolean hasConstantObjects() {
        return hasConstantObjects;
    }

    private TreePath pathOf(Tree tree) {
        return Objects.requireNonNull(pathsByTree.get(tree));
    }

    Optional<Element> findElement(Tree tree) {
        return Optional.ofNullable(trees.getElement(pathOf(tree)));
    }

    Element elementOf(Tree tree) {
        return findElement(tree)
                .orElseThrow(() -> new UnsupportedConstructException("the expression " + tree));
    }

    TypeMirror typeOf(Tree tree) {
        var type = trees.getTypeMirror(pathOf(tree));
        if (type == null || type.getKind() == TypeKind.ERROR) {
            throw new UnsupportedConstructException(
                    "code whose types cannot be resolved from the sources",
                    "Add the missing source files to the model.");
        }
        return type;
    }

    /// Returns the declaration of an element, or null if it is not part of the model's sources.
    @Nullable Tree declarationOf(Element element) {
        return declarationsByElement.get(element);
    }

    List<TreePath> usesOf(Element variable) {
        return usesByVariable.getOrDefault(variable, List.of());
    }

    /// Returns the invocations of a method, and the references to it.
    List<Tree> callsOf(Element method) {
        return pathsByTree.keySet().stream()
                .filter(it ->
                        it instanceof MethodInvocationTree || it instanceof MemberReferenceTree)
                .filter(it -> findElement(it).equals(Optional.of(method)))
                .toList();
    }

    public Methods methods() {
        return methods;
    }

    /// Returns the check that the proofs of all contracts share.
    PurityCheck sharedPurityCheck() {
        return sharedPurityCheck;
    }

    /// Returns whether an overflow of this expression is not an error.
    boolean mayWrapAround(Tree expression) {
        return WrapAroundRule.allowsWrapAround(pathOf(expression));
    }

    Tree parentOf(Tree tree) {
        return pathOf(tree).getParentPath().getLeaf();
    }

    List<TreePath> usesIn(Tree scope, Element variable) {
        return usesOf(variable).stream().filter(use -> Iterables.contains(use, scope)).toList();
    }

    boolean isDeclaredIn(Tree scope, Element variable) {
        return declarationOf(variable) instanceof VariableTree declaration
                && Iterables.contains(pathOf(declaration), scope);
    }

    boolean isInside(Tree tree, Class<?> type) {
        return Iterables.contains(pathOf(tree), declarationOf(typeElementOf(type)));
    }

    /// Returns the loop or the switch that a `yield`, or a jump without a label, leaves.
    Tree jumpTargetOf(Tree jump) {
        return Iterables.find(
                pathOf(jump),
                enclosingTree ->
                        switch (enclosingTree.getKind()) {
                            case FOR_LOOP, ENHANCED_FOR_LOOP, WHILE_LOOP, DO_WHILE_LOOP ->
                                    !(jump instanceof YieldTree);
                            case SWITCH, LABELED_STATEMENT -> jump instanceof BreakTree;
                            case SWITCH_EXPRESSION -> jump instanceof YieldTree;
                            default -> false;
                        });
    }

    /// Returns a tree and all trees in it, in source order.
    static List<Tree> subtreesOf(Tree root) {
        var subtrees = new ArrayList<Tree>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null) {
                    subtrees.add(tree);
                }
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return subtrees;
    }

    long startOf(Tree tree) {
        return trees.getSourcePositions().getStartPosition(pathOf(tree).getCompilationUnit(), tree);
    }

    long endOf(Tree tree) {
        return trees.getSourcePositions().getEndPosition(pathOf(tree).getCompilationUnit(), tree);
    }

    public TypeElement typeElementOf(Class<?> type) {
        var typeElement = typesByBinaryName.get(type.getName());
        if (typeElement == null && type.getCanonicalName() != null) {
            typeElement = elements.getTypeElement(type.getCanonicalName());
        }
        if (typeElement == null) {
            throw missingSource(type.getName());
        }
        return typeElement;
    }

    public Class<?> classOf(Element typeElement) {
        return classesByElement.computeIfAbsent(typeElement, this::load);
    }

    private Class<?> load(Element typeElement) {
        if (!(typeElement instanceof TypeElement type)) {
            throw new UnsupportedConstructException("the type " + typeElement);
        }
        try {
            return Class.forName(elements.getBinaryName(type).toString(), false, classLoader);
        } catch (ClassNotFoundException _) {
            throw missingSource(type.toString());
        }
    }

    /// Returns the class of a type without its type arguments.
    Class<?> erasureOf(TypeMirror type) {
        return switch (types.erasure(type)) {
            case DeclaredType declared -> classOf(declared.asElement());
            case ArrayType array -> erasureOf(array.getComponentType()).arrayType();
            default -> Objects.requireNonNull(Class.forPrimitiveName(JavaTypes.nameOf(type)));
        };
    }

    /// Returns the types without source that the model's classes name, or whose members they use.
    List<Class<?>> usedLibraryTypes() {
        return declaredTypes().stream()
                .filter(it -> it.getNestingKind() == NestingKind.TOP_LEVEL)
                .flatMap(it -> subtreesOf(Objects.requireNonNull(declarationOf(it))).stream())
                .flatMap(it -> findElement(it).stream())
                .map(it ->
                        it instanceof ExecutableElement || it.getKind().isField()
                                ? ownerOf(it)
                                : it)
                .distinct()
                .filter(this::isLibraryType)
                .<Class<?>>map(this::classOf)
                .toList();
    }

    /// Returns true for a class or interface without source. The members of arrays have an owner
    /// that is in no package.
    boolean isLibraryType(Element element) {
        return element instanceof TypeElement
                && declarationOf(element) == null
                && element.getEnclosingElement() instanceof QualifiedNameable
                && element.asType().getKind() == TypeKind.DECLARED;
    }

    /// Returns the types that the model's sources declare.
    List<TypeElement> declaredTypes() {
        return List.copyOf(typesByBinaryName.values());
    }

    /// Returns the class that declares a member.
    public static Element ownerOf(Element member) {
        return Objects.requireNonNull(member.getEnclosingElement());
    }

    static UnsupportedConstructException missingSource(String name) {
        return new UnsupportedConstructException(
                name + ", whose source is not part of the model",
                "Add its source file to the model.");
    }

    /// Returns the contracts, and the classes that are marked [ProofOnly] or nested in one that is.
    public List<Class<?>> proofOnlyClasses() {
        var contract = typeElementOf(Contract.class).asType();
        return typesByBinaryName.values().stream()
                .filter(type ->
                        type.getNestingKind() == NestingKind.TOP_LEVEL
                                || type.getNestingKind() == NestingKind.MEMBER)
                .filter(type -> isInProofOnlyType(type) || types.isSubtype(type.asType(), contract))
                .<Class<?>>map(this::classOf)
                .toList();
    }

    private static boolean isInProofOnlyType(@Nullable Element element) {
        return element instanceof TypeElement
                && (element.getAnnotationMirrors().stream()
                                .anyMatch(annotation ->
                                        annotation
                                                .getAnnotationType()
                                                .toString()
                                                .equals(ProofOnly.class.getName()))
                        || isInProofOnlyType(element.getEnclosingElement()));
    }

    /// Returns the position of a class in the order in which the sources declare their types.
    public int declarationIndexOf(Class<?> type) {
        return List.copyOf(typesByBinaryName.keySet()).indexOf(type.getName());
    }

    /// Checks that a record's source is known, and that it is compared by its components.
    public void requirePlainRecord(Class<?> recordClass) {
        if (Library.isPlainRecord(recordClass) || plainRecords.contains(recordClass)) {
            return;
        }
        var type = typesByBinaryName.get(recordClass.getName());
        if (type == null) {
            throw missingSource("the record " + recordClass.getSimpleName());
        }
        for (var method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            var declaration = declarationOf(method);
            if (declaration != null && method.getSimpleName().contentEquals("equals")) {
                throw locate(
                        new UnsupportedConstructException(
                                "a custom equals method",
                                "Let the record compare its components, and rename the method."),
                        declaration);
            }
        }
        plainRecords.add(recordClass);
    }

    /// Returns true if a record declares a constructor or an accessor, so that a copy of an
    /// instance may differ from it.
    public boolean mayChangeWhenCopied(Class<?> recordClass) {
        var type = typeElementOf(recordClass);
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .anyMatch(constructor ->
                                elements().getOrigin(constructor) == Elements.Origin.EXPLICIT)
                || declaresAccessor(type);
    }

    /// Returns true if a record declares its canonical constructor or an accessor.
    public boolean mayChangeComponents(Class<?> recordClass) {
        var type = typeElementOf(recordClass);
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .filter(elements()::isCanonicalConstructor)
                        .anyMatch(it -> elements().getOrigin(it) == Elements.Origin.EXPLICIT)
                || declaresAccessor(type);
    }

    private boolean declaresAccessor(TypeElement type) {
        return type.getRecordComponents().stream()
                .anyMatch(component -> declarationOf(component.getAccessor()) != null);
    }

    /// Returns true if an interface of the model, or one that it extends, may replace an inherited
    /// method. A lambda does not record its interface, so such a call could not be dispatched.
    boolean overridesWithDefaultMethod(TypeMirror interfaceType) {
        return interfaceType instanceof DeclaredType declaredType
                && declaredType.asElement() instanceof TypeElement type
                && declarationOf(type) != null
                && !type.getInterfaces().isEmpty()
                && (ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                                .anyMatch(ExecutableElement::isDefault)
                        || type.getInterfaces().stream()
                                .anyMatch(this::overridesWithDefaultMethod));
    }

    /// Runs an evaluation, and reports unsupported constructs without a location at this tree.
    <T> T locatedAt(Tree tree, Supplier<T> evaluation) {
        var rejections = Rejections.collected();
        int earlierCount = rejections.size();
        try {
            return evaluation.get();
        } catch (UnsupportedConstructException e) {
            throw locate(e, tree);
        } finally {
            rejections.subList(earlierCount, rejections.size()).forEach(it -> locate(it, tree));
        }
    }

    /// Runs an evaluation, and reports unsupported constructs without a location at a class.
    public <T> T locatedAt(Class<?> type, Supplier<T> evaluation) {
        var typeElement = typesByBinaryName.get(type.getName());
        var declaration = typeElement == null ? null : declarationOf(typeElement);
        return declaration == null ? evaluation.get() : locatedAt(declaration, evaluation);
    }

    UnsupportedConstructException locate(UnsupportedConstructException exception, Tree tree) {
        if (exception.isLocated()) {
            return exception;
        }
        var unit = pathOf(tree).getCompilationUnit();
        // A chain of calls starts on its first line, but the method's name may be further down.
        long position =
                tree instanceof MethodInvocationTree call
                        ? endOf(call.getMethodSelect()) - 1
                        : startOf(tree);
        return position < 0
                ? exception
                : exception.locatedAt(
                        fileNameOf(unit), (int) unit.getLineMap().getLineNumber(position));
    }

    /// Returns a text such as `Ring.java:12`.
    String locationOf(Tree tree) {
        var unit = pathOf(tree).getCompilationUnit();
        return fileNameOf(unit) + ":" + unit.getLineMap().getLineNumber(startOf(tree));
    }

    private static String fileNameOf(CompilationUnitTree unit) {
        return new SourceFile(unit.getSourceFile().getName(), "").simpleName();
    }
}
