package dev.ironwright.operations.generate;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Names the features of the modelling language that a model uses, such as `Fairness.Weak`.
/// They are found by reflection, so that [ServerDifference] also meets those that it lacks.
final class ModelFeatures {

    private ModelFeatures() {}

    static Set<String> usedBy(Instance instance, ClaimType claim) {
        var model = instance.model();
        var features = new TreeSet<>(setupComponents());
        features.add(nameOf(instance.setup().network()));
        instance.setup().assumptions().forEach(it -> features.add(nameOf(it.getClass())));
        claim.components().forEach(it -> features.add(nameOf(it.getClass())));
        var types = new ArrayList<Class<?>>(List.of(model.type(), claim.record()));
        types.addAll(BoundsType.parts(model.bounds().record()));
        model.actions().forEach(it -> types.addAll(List.of(it.record(), it.state())));
        for (var type : types) {
            Stream.concat(kindsOf(Action.class), kindsOf(Claim.class))
                    .filter(kind -> kind.isAssignableFrom(type))
                    .forEach(kind -> features.add(nameOf(kind)));
            addAnnotations(type, features);
            if (type.isRecord()) {
                Records.components(type).forEach(it -> addAnnotations(it, features));
            }
        }
        return features;
    }

    /// Returns the features that every setup has.
    static List<String> setupComponents() {
        return Stream.<Class<?>>of(Setup.class, Setup.Role.class, Faults.class)
                .flatMap(type -> Records.components(type).stream())
                .map(it -> nameOf(it.getDeclaringRecord()) + "." + it.getName())
                .toList();
    }

    /// Returns the leaves of a sealed hierarchy.
    static Stream<Class<?>> kindsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(ModelFeatures::kindsOf)
                : Stream.of(type);
    }

    static String nameOf(Network network) {
        return "Network." + network.name();
    }

    static String nameOf(Class<?> type) {
        return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    }

    private static void addAnnotations(AnnotatedElement element, Set<String> features) {
        for (var annotation : element.getAnnotations()) {
            if (annotation.annotationType().getPackageName().equals(Setup.class.getPackageName())) {
                features.add(nameOf(annotation.annotationType()));
            }
        }
    }
}
