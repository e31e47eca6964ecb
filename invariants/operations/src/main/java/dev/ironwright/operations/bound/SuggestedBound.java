package dev.ironwright.operations.bound;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.estimate.Quantity;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector.Unbounded;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// An edit that adds a [Constraint] for each unbounded field to the protocol's class.
///
/// The limits are literals, because a further component of the bounds would break the code that
/// constructs them.
///
/// @param original the file that declares the protocol
public record SuggestedBound(SourceFile original, SourceFile edited) {

    /// Returns the edit, if the edited model compiles and the fields no longer grow in it.
    public static Optional<SuggestedBound> of(
            Loaded model, Instance instance, List<Unbounded> quantities) {
        return LemmaInserter.of(model)
                .map(inserter -> new ConstraintWriter(model, instance, inserter).edit(quantities))
                .filter(it ->
                        it.bounds(UnboundedFieldDetector.partNamesOf(quantities), model, instance));
    }

    private boolean bounds(List<String> partNames, Loaded model, Instance instance) {
        var settings = new LinkedHashMap<String, String>();
        BoundsType.valuesOf(instance.bounds())
                .forEach((name, value) -> settings.put(name, BoundsType.setting(value)));
        try {
            var bounded =
                    LemmaInserter.compileWith(model, edited)
                            .model()
                            .within(settings, Optional.of(instance.setup().network()));
            var stillGrowing = UnboundedFieldDetector.find(bounded);
            return Collections.disjoint(
                    partNames, UnboundedFieldDetector.partNamesOf(stillGrowing));
        } catch (LoadException | MistakeException | IllegalArgumentException _) {
            // For example, only one case of a field's sealed type has the accessor.
            return false;
        }
    }

    /// Returns the 1-based line at which the constraints begin.
    public int firstLine() {
        var oldLines = original.lines();
        var newLines = edited.lines();
        int index = 0;
        // The class's closing brace may have moved to a line of its own.
        while (newLines.get(index).isBlank()
                || (index < oldLines.size()
                        && oldLines.get(index).startsWith(newLines.get(index)))) {
            index++;
        }
        return index + 1;
    }

    private record ConstraintWriter(Loaded model, Instance instance, LemmaInserter inserter) {
        SuggestedBound edit(List<Unbounded> all) {
            var constraints =
                    Values.map(
                            UnboundedFieldDetector.partNamesOf(all),
                            name ->
                                    constraint(
                                            Values.filter(
                                                    all,
                                                    it -> it.quantity().partName().equals(name))));
            return new SuggestedBound(
                    inserter.protocolSpan().file(), inserter.sourceWithMembers(constraints));
        }

        private String constraint(List<Unbounded> quantitiesOfPart) {
            var quantity = quantitiesOfPart.getFirst().quantity();
            var type = modelTypeName(quantity.type());
            var component =
                    switch (quantity.owner()) {
                        case HOST -> "%s<%s> host".formatted(apiTypeName(At.class), type);
                        case SHARED -> type + " shared";
                        case NETWORK ->
                                "%s<%s> packets".formatted(apiTypeName(PacketCopies.class), type);
                    };
            return """
            /// Keeps the search finite by limiting `%s`. A higher limit checks more.
            record %s(%s) implements %s {
                @Override
                public boolean holds() {
                    return %s;
                }
            }
            """
                    .formatted(
                            quantity.partName(),
                            constraintName(quantity),
                            component,
                            apiTypeName(Constraint.class),
                            quantitiesOfPart.stream()
                                    .map(it -> condition(it.quantity(), it.limit()))
                                    .collect(joining("\n                && ")));
        }

        private String condition(Quantity quantity, long limit) {
            return switch (quantity.owner()) {
                case HOST -> quantity.atMost("host.state()", limit);
                case SHARED -> quantity.atMost("shared", limit);
                // The limit is that of one channel, but the constraint counts all of them.
                case NETWORK -> quantity.atMost("packets", limit * instance.hosts().size());
            };
        }

        private String constraintName(Quantity quantity) {
            var name = new StringBuilder("Bounded");
            for (var word : quantity.partName().split("[. ]", -1)) {
                name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
            }
            return LemmaInserter.unusedTypeName(
                    name.toString(),
                    model.sources().files().stream().map(SourceFile::text).collect(joining("\n")));
        }

        private String apiTypeName(Class<?> type) {
            return inserter.importsType(type) ? type.getSimpleName() : type.getName();
        }

        private String modelTypeName(Class<?> type) {
            var protocol = model.model().type();
            if (type.getEnclosingClass() == protocol) {
                return type.getSimpleName();
            }
            var name = type.getName().replace('$', '.');
            var packagePrefix = protocol.getPackageName() + ".";
            return name.equals(packagePrefix + type.getSimpleName()) ? type.getSimpleName() : name;
        }
    }
}
