/// Client operation histories, sequential specifications and linearizability checking.
@NullMarked
package dev.ironwright.protocols.history;

import org.jspecify.annotations.NullMarked;
