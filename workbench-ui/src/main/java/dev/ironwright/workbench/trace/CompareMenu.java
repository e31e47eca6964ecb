package dev.ironwright.workbench.trace;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A menu for selecting a second trace to compare with the displayed one.
public final class CompareMenu extends Menu {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final TraceViewModel viewModel;
    private final Command compareWithFileCommand;

    /// @param compareWithFileCommand the command that compares with a trace file
    public CompareMenu(TraceViewModel viewModel, Command compareWithFileCommand) {
        super("Compare with");
        this.viewModel = viewModel;
        this.compareWithFileCommand = compareWithFileCommand;
        setId("compare");

        // A menu without entries does not open, and so would never be filled.
        rebuildItems();
        setOnShowing(_ -> rebuildItems());
    }

    private void rebuildItems() {
        getItems().clear();
        viewModel.availableTracesProperty().get().stream()
                .filter(it -> viewModel.displayedTraceProperty().get().filter(it::equals).isEmpty())
                .forEach(it -> addTraceItem(it, ""));
        for (var earlierTrace : viewModel.earlierTracesProperty().get()) {
            addTraceItem(
                    earlierTrace.trace(),
                    ", shown until " + TIME_FORMAT.format(earlierTrace.shownUntil()));
        }
        if (!getItems().isEmpty()) {
            getItems().add(new SeparatorMenuItem());
        }
        var correction = viewModel.codeViewModel().correction();
        if (correction.isOffered().getValue()) {
            var correctedItem = new MenuItem(CorrectionBar.COMPARE_TEXT);
            correctedItem.setOnAction(
                    _ -> correction.compare(viewModel::selectState, viewModel::compareWith));
            getItems().add(correctedItem);
        }
        getItems().add(compareWithFileCommand.createMenuItem());
        if (viewModel.comparison().comparedTraceProperty().get().isPresent()) {
            var closeItem = new MenuItem("Close the comparison");
            closeItem.setOnAction(_ -> viewModel.comparison().clear());
            getItems().add(closeItem);
        }
    }

    private void addTraceItem(DisplayedTrace trace, String labelSuffix) {
        var menuItem = new MenuItem(ComparisonViewModel.traceLabel(trace) + labelSuffix);
        menuItem.setMnemonicParsing(false);
        menuItem.setOnAction(_ -> viewModel.compareWith(trace));
        getItems().add(menuItem);
    }
}
