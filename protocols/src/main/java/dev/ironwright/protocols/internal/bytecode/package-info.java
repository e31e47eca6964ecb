/// Class files and bytecode tables for the modules that analyze or rewrite the code of a model.
@NullMarked
package dev.ironwright.protocols.internal.bytecode;

import org.jspecify.annotations.NullMarked;
