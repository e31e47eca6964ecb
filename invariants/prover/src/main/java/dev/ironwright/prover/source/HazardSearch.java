package dev.ironwright.prover.source;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.Tree;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/// Finds [OpaqueHazards] in the source, because they may arise only in states that no sample has.
/// It knows the usual origins of null and of orders, so a proof still lists its assumptions.
final class HazardSearch {
    private static final Pattern RETURNS_NULL =
            Pattern.compile(
                    """
                    \\w*Map\\.(get|remove|put|putIfAbsent|replace|computeIfPresent|(first|last)Entry)
                    |\\w*(Set|Map|Queue|Deque|List)\\.(peek|poll|floor|ceiling|lower|higher)\\w*
                    """,
                    Pattern.COMMENTS);
    private static final Pattern NULLABLE = Pattern.compile(".*\\.(Nullable|CheckForNull)");
    private static final Pattern EXTENDS_ARRAY = Pattern.compile("Arrays\\.copyOf\\w*");
    private static final Pattern CHECKS_PRESENCE =
            Pattern.compile("\\w+\\.(containsKey|keySet|isEmpty)");
    private static final Pattern RETURNS_DEFAULT =
            Pattern.compile("\\w+\\.(orElse|orElseGet|getOrDefault)");
    private static final Pattern TESTS_NULL =
            Pattern.compile(
                    "Objects\\.(isNull|nonNull|requireNonNullElse\\w*)|Optional\\.ofNullable");
    private static final Pattern STORES_ARGUMENT =
            Pattern.compile(
                    """
                    \\w+\\.((add|put|singleton)\\w*|set|plus|append|prepend|replace|asList|nCopies)
                    |\\w*Stream\\.(of|map|mapToObj)
                    """,
                    Pattern.COMMENTS);

    private static final Pattern CREATES_ORDER =
            Pattern.compile(
                    """
                    (LinkedHash|Immutable|ImmutableBi|OrderedP|CopyOnWriteArray)(Set|Map)\\.\\S+
                    |\\w+\\.newLinked\\w+|\\w*(Set|Map)\\.(reversed|descending\\w+)
                    """,
                    Pattern.COMMENTS);
    private static final Pattern SORTS =
            Pattern.compile("(TreeP?|ImmutableSorted)(Set|Map)\\.\\S+");
    private static final Pattern INSERTS =
            Pattern.compile("\\w*(List|Set|Map)\\.(add|set|put|putIfAbsent|merge|compute\\w*)");
    private static final Pattern DROPS_ORDER =
            Pattern.compile(
                    "(Set|Map)\\.copyOf|(Hash|Tree)(Set|Map)\\.<init>|TreeP(Set|Map)\\.from");
    private static final Pattern MENTIONS_SET_OR_MAP =
            Pattern.compile("(Set|Map|Collection|Builder)<");

    private final SourceIndex sources;
    private final Set<Element> entryPoints;
    private final ValueFlow flow;

    /// The opaque types, and the types of their parts at any depth.
    private final Set<Element> hiddenTypes = new HashSet<>();

    /// Creates a search.
    ///
    /// @param entryPoints the opaque methods that translated code calls
    HazardSearch(SourceIndex sources, Set<Element> opaqueTypes, Set<Element> entryPoints) {
        this.sources = sources;
        this.entryPoints = entryPoints;
        flow = new ValueFlow(sources);
        opaqueTypes.forEach(it -> addHiddenTypes(it.asType()));
    }

    private void addHiddenTypes(TypeMirror mirror) {
        if (mirror instanceof DeclaredType declared) {
            declared.getTypeArguments().forEach(this::addHiddenTypes);
            if (declared.asElement() instanceof TypeElement type && hiddenTypes.add(type)) {
                type.getRecordComponents().forEach(it -> addHiddenTypes(it.asType()));
                type.getPermittedSubclasses().forEach(this::addHiddenTypes);
            }
        }
    }

    /// Only opaque code can store null, but any code can pass it an ordered collection.
    OpaqueHazards findIn(List<Tree> opaqueCode) {
        boolean hasEmptySlots = opaqueCode.stream().anyMatch(this::createsEmptySlots);
        Predicate<Tree> leaksSlot = it -> hasEmptySlots && readsSlot(it) && escapes(it);
        return new OpaqueHazards(
                linesOf(
                        opaqueCode,
                        leaksSlot.or(this::leaksNull).or(this::leaksLookup).or(this::expectsNull)),
                linesOf(flow.allTrees(), it -> createsOrder(it) && hidesOrder(it)));
    }

    private List<String> linesOf(List<Tree> trees, Predicate<Tree> isHazard) {
        return trees.stream().filter(isHazard).map(sources::locationOf).distinct().toList();
    }

    /// Returns true for a literal null that is stored, or that opaque code returns. A variable that
    /// is tested for null is taken to be used only if it passes the test.
    private boolean leaksNull(Tree tree) {
        return tree.getKind() == Tree.Kind.NULL_LITERAL
                && untestedCopiesOf(tree).stream()
                        .anyMatch(it ->
                                isStoredInRecord(it)
                                        || isArgumentOf(STORES_ARGUMENT, it)
                                        || isOpaqueResult(it));
    }

    /// Returns true for a call such as `Map.get` whose result is stored or returned without any check.
    private boolean leaksLookup(Tree tree) {
        return (calls(RETURNS_NULL, tree) || callsNullableMethod(tree))
                && escapes(tree)
                && SourceIndex.subtreesOf(flow.methodAround(tree)).stream()
                        .noneMatch(it -> calls(CHECKS_PRESENCE, it));
    }

    private boolean escapes(Tree origin) {
        return untestedCopiesOf(origin).stream()
                .anyMatch(it -> isStoredInRecord(it) || isOpaqueResult(it));
    }

    /// Libraries such as Guava declare which of their methods return null.
    private boolean callsNullableMethod(Tree tree) {
        return !calls(RETURNS_DEFAULT, tree)
                && !flow.libraryNameOf(tree).isEmpty()
                && flow.usedBy(tree).orElseThrow() instanceof ExecutableElement method
                && Stream.of(method, method.getReturnType())
                        .flatMap(it -> it.getAnnotationMirrors().stream())
                        .anyMatch(it ->
                                NULLABLE.matcher(it.getAnnotationType().toString()).matches());
    }

    /// Returns true for a new array whose elements start as null.
    private boolean createsEmptySlots(Tree tree) {
        boolean isSized =
                tree instanceof NewArrayTree array
                        && array.getDimensions().stream()
                                .anyMatch(it -> !it.toString().equals("0"));
        return (isSized || calls(EXTENDS_ARRAY, tree))
                && sources.typeOf(tree) instanceof ArrayType type
                && !type.getComponentType().getKind().isPrimitive();
    }

    private boolean readsSlot(Tree tree) {
        return tree instanceof ArrayAccessTree && !sources.typeOf(tree).getKind().isPrimitive();
    }

    /// Returns true for a part of an opaque value that is tested for null.
    private boolean expectsNull(Tree tree) {
        return flow.usedBy(tree)
                        .filter(this::isHidden)
                        .filter(it -> !it.asType().getKind().isPrimitive())
                        .isPresent()
                && flow.reachedFrom(tree, _ -> List.of(), this::holdsOnlyThatValue).stream()
                        .anyMatch(this::isTested);
    }

    /// Excludes the variables whose test may be meant for another value, or guards a constructor.
    private boolean holdsOnlyThatValue(Element target) {
        return switch (target.getKind()) {
            case LOCAL_VARIABLE -> !flow.isReassigned(target);
            case PARAMETER -> SourceIndex.ownerOf(target).getKind() == ElementKind.METHOD;
            default -> false;
        };
    }

    private Set<Tree> untestedCopiesOf(Tree origin) {
        Predicate<Element> isUntested = it -> flow.usesOf(it).stream().noneMatch(this::isTested);
        return flow.reachedFrom(
                origin, it -> calls(RETURNS_DEFAULT, it) ? List.of(it) : List.of(), isUntested);
    }

    private boolean isTested(Tree value) {
        return switch (sources.parentOf(value)) {
            case BinaryTree it ->
                    it.getLeftOperand().getKind() == Tree.Kind.NULL_LITERAL
                            || it.getRightOperand().getKind() == Tree.Kind.NULL_LITERAL;
            case InstanceOfTree it ->
                    it.getType() != null
                            && sources.erasureOf(sources.typeOf(it.getType()))
                                    .isAssignableFrom(sources.erasureOf(sources.typeOf(value)));
            case Tree call ->
                    calls(TESTS_NULL, call) && ValueFlow.argumentsOf(call).indexOf(value) == 0;
        };
    }

    private boolean isStoredInRecord(Tree value) {
        return flow.targetOf(value).filter(HazardSearch::isComponent).isPresent();
    }

    private boolean isOpaqueResult(Tree value) {
        return flow.targetOf(value).filter(entryPoints::contains).isPresent();
    }

    private boolean createsOrder(Tree tree) {
        boolean hasComparator =
                calls(SORTS, tree)
                        && ValueFlow.argumentsOf(tree).stream()
                                .map(sources::typeOf)
                                .anyMatch(JavaTypes::isComparator);
        return (hasComparator || calls(CREATES_ORDER, tree)) && containerCountOf(tree) > 0;
    }

    private boolean hidesOrder(Tree origin) {
        return flow.reachedFrom(origin, call -> keepingOrder(origin, call), _ -> true).stream()
                .flatMap(it -> flow.targetOf(it).stream())
                .anyMatch(this::isHidden);
    }

    /// Returns the expressions that contain an ordered collection after a library call on it. A
    /// copy drops its own order, but not that of its elements.
    private List<Tree> keepingOrder(Tree origin, Tree call) {
        if (calls(INSERTS, call)
                && call instanceof MethodInvocationTree invocation
                && invocation.getMethodSelect() instanceof MemberSelectTree select) {
            return flow.usedBy(select.getExpression()).map(flow::usesOf).orElse(List.of());
        }
        long droppedCount = calls(DROPS_ORDER, call) ? containerCountOf(origin) : 0;
        return containerCountOf(call) > droppedCount ? List.of(call) : List.of();
    }

    /// Returns the number of sets and maps in the type of an expression.
    private long containerCountOf(Tree value) {
        return MENTIONS_SET_OR_MAP.matcher(sources.typeOf(value).toString()).results().count();
    }

    private boolean isHidden(Element element) {
        return isComponent(element) && hiddenTypes.contains(SourceIndex.ownerOf(element));
    }

    private static boolean isComponent(Element element) {
        return element.getKind() == ElementKind.RECORD_COMPONENT;
    }

    private boolean isArgumentOf(Pattern methods, Tree value) {
        return calls(methods, sources.parentOf(value));
    }

    private boolean calls(Pattern methods, Tree tree) {
        return methods.matcher(flow.libraryNameOf(tree)).matches();
    }
}
