package dev.ironwright.workbench.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.Subject;

import org.junit.jupiter.api.Test;

import java.util.Set;

class StepsViewModelTest {

    @Test
    void hiddenActionsAreResetOnlyWhenAnotherModelRuns() {
        var steps = new StepsViewModel(ManualExecutors.immediate());
        var relay = Relays.subject();
        steps.reset(relay);
        steps.hidden().add("Hand");
        steps.reset(relay);
        assertEquals(Set.of("Hand"), steps.hidden());
        steps.reset(new Subject("Other.java", relay.model(), relay.instance(), relay.plan(), ""));
        assertEquals(Set.of(), steps.hidden());
    }
}
