package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;

import java.util.Optional;

/// The options that suit one model and must not carry over to the next, because they would
/// change or prevent its verdict. Resource limits are not among them.
record ModelOptions(
        Order order,
        Plan.Symmetry symmetry,
        Plan.PartialOrder partialOrder,
        Optional<Network> network,
        String checkpointFolder) {

    static ModelOptions of(OptionsViewModel options) {
        var strategy = options.strategy();
        return new ModelOptions(
                strategy.orderProperty().get(),
                strategy.symmetryProperty().get(),
                strategy.partialOrderProperty().get(),
                options.networkProperty().get(),
                strategy.checkpointFolderProperty().get());
    }

    /// Resets these options, so that the next model starts with its own defaults.
    static void resetIn(OptionsViewModel options) {
        var defaults = Plan.DEFAULT;
        options.strategy().setDefaultOrder(defaults.order());
        new ModelOptions(
                        defaults.order(),
                        defaults.symmetry(),
                        defaults.partialOrder(),
                        Optional.empty(),
                        "")
                .applyTo(options);
    }

    void applyTo(OptionsViewModel options) {
        var strategy = options.strategy();
        strategy.orderProperty().set(order);
        strategy.symmetryProperty().set(symmetry);
        strategy.partialOrderProperty().set(partialOrder);
        options.networkProperty().set(network);
        strategy.checkpointFolderProperty().set(checkpointFolder);
    }
}
