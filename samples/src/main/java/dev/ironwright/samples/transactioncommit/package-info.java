/// Lamport's TCommit specification of atomic commitment.
@NullMarked
package dev.ironwright.samples.transactioncommit;

import org.jspecify.annotations.NullMarked;
