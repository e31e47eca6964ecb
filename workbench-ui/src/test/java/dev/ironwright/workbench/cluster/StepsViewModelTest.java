package dev.ironwright.workbench.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.ConfiguredModel;

import org.junit.jupiter.api.Test;

import java.util.Set;

class StepsViewModelTest {

    @Test
    void actionFilterIsKeptForTheSameModelAndClearedForAnotherModel() {
        var steps = new StepsViewModel(ManualExecutors.immediate());
        var relay = Relays.subject();
        steps.reset(relay);
        steps.hiddenActions().add("Hand");
        steps.reset(relay);
        assertEquals(Set.of("Hand"), steps.hiddenActions());
        steps.reset(
                new ConfiguredModel(
                        "Other.java",
                        relay.loadedModel(),
                        relay.instance(),
                        relay.searchPlan(),
                        ""));
        assertEquals(Set.of(), steps.hiddenActions());
    }
}
