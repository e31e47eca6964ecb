package dev.ironwright.workbench.session;

import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.trace.detail.StepCodeViewModel;

import javafx.beans.value.ObservableValue;

import java.util.Optional;

/// Hides generated code while a lab is open, without changing the user's stored choice.
final class GeneratedCodePreference implements Settings {
    private final Settings stored;
    private boolean isSuspended;
    private boolean showsOutsideLabs;

    GeneratedCodePreference(Settings stored) {
        this.stored = stored;
    }

    void applyTo(StepCodeViewModel code, ObservableValue<Boolean> isLabOpen) {
        code.persistIn(this);
        var showsCode = code.showsGeneratedCodeProperty();
        isLabOpen.subscribe((_, isOpen) -> {
            isSuspended = true;
            if (isOpen) {
                showsOutsideLabs = showsCode.get();
            }
            showsCode.set(!isOpen && showsOutsideLabs);
            isSuspended = isOpen;
        });
    }

    @Override
    public Optional<String> get(String key) {
        return stored.get(key);
    }

    @Override
    public void put(String key, String value) {
        if (!isSuspended) {
            stored.put(key, value);
        }
    }
}
