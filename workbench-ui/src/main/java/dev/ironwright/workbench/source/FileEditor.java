package dev.ironwright.workbench.source;

import dev.ironwright.workbench.code.JavaCodeEditor;

/// The editor of one file, with its own caret and undo history.

record FileEditor(
        OpenFile file, JavaCodeEditor view, CodeCompletion completion, SymbolLookup lookup) {}
