/// Leader leases with bounded clock skew.
@NullMarked
package dev.ironwright.samples.leaderlease;

import org.jspecify.annotations.NullMarked;
