package dev.ironwright.workbench.source;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// The origins of the jumps to definitions in the open model.
public final class JumpHistory {
    private static final int MAX_JUMPS = 50;

    private final ObservableList<Runnable> returnActions = FXCollections.observableArrayList();

    /// Records a jump by the action that returns to its origin.
    public void add(Runnable returnAction) {
        returnActions.add(returnAction);
        if (returnActions.size() > MAX_JUMPS) {
            returnActions.removeFirst();
        }
    }

    public BooleanBinding canGoBack() {
        return Bindings.isNotEmpty(returnActions);
    }

    public void goBack() {
        returnActions.removeLast().run();
    }

    void clear() {
        returnActions.clear();
    }
}
