/// Multi-Paxos: consensus on a log of commands.
@NullMarked
package dev.ironwright.samples.multipaxos;

import org.jspecify.annotations.NullMarked;
