/// Replicates an application's state machine. Only an export that is a library includes this package.
@NullMarked
package dev.ironwright.runtime.service;

import org.jspecify.annotations.NullMarked;
