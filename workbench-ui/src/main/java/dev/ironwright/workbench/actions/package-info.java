/// Operations that involve several pages, such as opening, saving and checking a model.
@NullMarked
package dev.ironwright.workbench.actions;

import org.jspecify.annotations.NullMarked;
