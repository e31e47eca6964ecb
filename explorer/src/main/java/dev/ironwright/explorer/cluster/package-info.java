/// The data exchanged in a distributed search: serialized values, blocks of states and level
/// files. Start at [StateBlock].
@NullMarked
package dev.ironwright.explorer.cluster;

import org.jspecify.annotations.NullMarked;
