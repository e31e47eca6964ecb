package dev.ironwright.operations.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.reflect.ClassPath;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Assumption;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Component;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Tests that the list of differences accounts for the whole modelling language.
class ServerDifferenceTest {

    @Test
    void everyFeatureIsClassifiedOnce() throws IOException {
        var features = new TreeSet<>(ModelFeatures.setupComponents());
        Stream.of(Network.values()).forEach(it -> features.add(ModelFeatures.nameOf(it)));
        Stream.of(Assumption.class, Action.class, Claim.class, Component.class)
                .flatMap(ModelFeatures::kindsOf)
                .forEach(it -> features.add(ModelFeatures.nameOf(it)));
        ClassPath.from(Setup.class.getClassLoader()).getAllClasses().stream()
                .filter(it -> it.getPackageName().equals(Setup.class.getPackageName()))
                .map(ClassPath.ClassInfo::load)
                .filter(Class::isAnnotation)
                .forEach(it -> features.add(ModelFeatures.nameOf(it)));

        assertEquals(
                List.copyOf(features),
                ServerDifference.classifiedFeatures().stream().sorted().toList(),
                "Decide how servers differ in each new feature, and add it to ServerDifference");
    }

    @Test
    void unclassifiedFeatureIsAGap() {
        assertEquals(Optional.empty(), ServerDifference.unknownFeatureGap(Set.of("Capacity")));
        assertEquals(
                Optional.of("the effect of Faults.corruptions on servers is unknown"),
                ServerDifference.unknownFeatureGap(Set.of("Capacity", "Faults.corruptions")));
    }
}
