package dev.ironwright.prover.source;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import com.sun.source.tree.MethodInvocationTree;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Instantiates;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/// The arbitrary method whose result a [Chooses] or an [Instantiates] lemma fixes. The choice follows
/// the execution, so nothing that defines or restricts the execution may depend on it.
///
/// Dependence is decided on the sources instead of the formulas, so that it includes code that a
/// proof translates only in part, such as opaque methods and the setup.
public final class ChosenUnknown {
    private final SourceIndex sources;
    private final Class<?> lemma;
    private final Class<?> bounds;
    private final List<ExecutableElement> domains;
    private final ExecutableElement method;

    /// Finds the unknown of a lemma.
    ///
    /// @throws MistakeException unless the unknown can equal every witness
    public ChosenUnknown(SourceIndex sources, Class<?> lemma, Class<?> bounds) {
        this.sources = sources;
        this.lemma = lemma;
        this.bounds = bounds;
        var methodsOfBounds =
                ElementFilter.methodsIn(sources.typeElementOf(bounds).getEnclosedElements());
        domains = Values.filter(methodsOfBounds, this::mayBeDomain);
        method = calleeOf(methodOfLemma("unknown")).orElseThrow(this::notArbitrary);
        if (!hasResultTypeOfUnknown(methodOfLemma("witness"))) {
            throw Mistake.malformed(
                    lemma,
                    "the witness of " + lemma.getSimpleName() + " differs in type from " + name(),
                    "Give `witness()` the same return type.");
        }
    }

    /// Returns the call as a model writes it, such as `view()`.
    public String name() {
        return method.getSimpleName() + "()";
    }

    private boolean mayBeDomain(ExecutableElement methodOfBounds) {
        return methodOfBounds.getParameters().isEmpty()
                && methodOfBounds.getReturnType().getKind() == TypeKind.DECLARED
                && sources.elements().recordComponentFor(methodOfBounds) == null
                && Iterable.class.isAssignableFrom(
                        sources.erasureOf(methodOfBounds.getReturnType()));
    }

    private ExecutableElement methodOfLemma(String name) {
        var methods = sources.methods();
        var kind = Chooses.class.isAssignableFrom(lemma) ? Chooses.class : Instantiates.class;
        return methods.overrideIn(lemma, methods.methodOf(kind, name, 0));
    }

    private Optional<ExecutableElement> calleeOf(ExecutableElement unknown) {
        return sources.methods()
                .resultOf(unknown)
                .filter(MethodInvocationTree.class::isInstance)
                .map(it -> (ExecutableElement) sources.elementOf(it))
                .filter(it ->
                        OpaqueCode.isArbitrary(it)
                                && it.getModifiers().contains(Modifier.STATIC)
                                && it.getParameters().isEmpty());
    }

    private MistakeException notArbitrary() {
        return Mistake.malformed(
                lemma,
                "the unknown of " + lemma.getSimpleName() + " is not arbitrary",
                "Let `unknown()` only return a call of a static method without parameters that is"
                        + " marked @Opaque(arbitrary = true).");
    }

    private boolean hasResultTypeOfUnknown(ExecutableElement witness) {
        var type = method.getReturnType();
        var name =
                type.getKind().isPrimitive()
                        ? Primitives.wrap(sources.erasureOf(type)).getName()
                        : type.toString();
        return witness.getReturnType().toString().equals(name);
    }

    /// Checks all code that can run without being called by a lemma: the setup, the bounds, the
    /// states, the actions and the constraints.
    public void requireAbsentFromProtocol() {
        for (var type : Values.filter(sources.declaredTypes(), it -> !it.getKind().isInterface())) {
            if (isOnlyLemma(sources.classOf(type))) {
                requireAbsentFromComponents(type);
            } else {
                requireAbsentFrom(type);
            }
        }
    }

    /// Another library interface, such as that of an action, lets methods run without a call
    /// in the sources.
    private boolean isOnlyLemma(Class<?> type) {
        return Claim.class.isAssignableFrom(type)
                && !Constraint.class.isAssignableFrom(type)
                && !StepConstraint.class.isAssignableFrom(type)
                && !isPartOfBounds(type)
                && TypeToken.of(type).getTypes().interfaces().rawTypes().stream()
                        .filter(it -> !Claim.class.isAssignableFrom(it))
                        .noneMatch(it -> sources.isLibraryType(sources.typeElementOf(it)));
    }

    private boolean isPartOfBounds(Class<?> type) {
        return type == bounds
                || Records.components(bounds).stream().anyMatch(it -> it.getType() == type);
    }

    /// A constructor runs before every method of a lemma, and a pattern calls its accessors.
    private void requireAbsentFromComponents(TypeElement type) {
        var subject = "a component of " + type.getSimpleName();
        ElementFilter.constructorsIn(type.getEnclosedElements())
                .forEach(it -> requireAbsentFrom(it, subject));
        type.getRecordComponents().forEach(it -> requireAbsentFrom(it.getAccessor(), subject));
    }

    /// Checks the methods, constructors and domains of a claim or an assumption.
    public void requireAbsentFrom(Class<?> type) {
        requireAbsentFrom(sources.typeElementOf(type));
    }

    private void requireAbsentFrom(TypeElement type) {
        for (var member : sources.elements().getAllMembers(type)) {
            // A static method runs only if it is called, or if it is a domain in the bounds.
            boolean isHelper =
                    member.getModifiers().contains(Modifier.STATIC)
                            && type.getKind() != ElementKind.RECORD;
            if (member instanceof ExecutableElement
                    && !isHelper
                    && !domains.contains(member)
                    && !member.getModifiers().contains(Modifier.ABSTRACT)
                    && sources.declarationOf(member) != null) {
                requireAbsentFrom(member, type.getSimpleName().toString());
            }
        }
        var compiled = sources.classOf(type);
        if (Action.class.isAssignableFrom(compiled) || Claim.class.isAssignableFrom(compiled)) {
            requireAbsentFromDomainsOf(type);
        }
    }

    /// The domain of another lemma may depend on the unknown, as in "all earlier views".
    private void requireAbsentFromDomainsOf(TypeElement type) {
        for (var domain : domains) {
            if (type.getRecordComponents().stream().anyMatch(it -> mayRangeOver(it, domain))) {
                requireAbsentFrom(domain, "a domain of " + type.getSimpleName());
            }
        }
    }

    /// A domain has the name of the component or of its [In], possibly in the plural.
    private static boolean mayRangeOver(RecordComponentElement component, Element domain) {
        var in = component.getAnnotation(In.class);
        var name = in == null ? component.getSimpleName().toString() : in.value();
        return domain.getSimpleName().toString().startsWith(name);
    }

    /// Checks the witness of the lemma, and the domains of the components that it may read.
    public void requireAbsentFromWitness() {
        requireAbsentFromDomainsOf(sources.typeElementOf(lemma));
        requireAbsentFrom(methodOfLemma("witness"), "the witness");
    }

    /// Checks the witness and the condition of an [Instantiates] lemma.
    public void requireAbsentFromInvariant() {
        requireAbsentFromWitness();
        var methods = sources.methods();
        requireAbsentFrom(
                methods.overrideIn(lemma, methods.methodOf(Invariant.class, "holds", 0)),
                "the invariant");
    }

    /// Checks a rank of the lemma.
    public void requireAbsentFromRank(String name) {
        requireAbsentFrom(sources.methods().methodOf(lemma, name, 0), "the rank " + name);
    }

    private void requireAbsentFrom(Element code, String subject) {
        if (sources.methods().mayReach(code, method)) {
            throw Mistake.malformed(
                    lemma,
                    "%s depends on %s, whose value %s chooses"
                            .formatted(subject, name(), lemma.getSimpleName()),
                    "The choice depends on the execution. State %s without that unknown."
                            .formatted(subject));
        }
    }
}
