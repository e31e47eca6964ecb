@NullMarked
package dev.ironwright.reports;

import org.jspecify.annotations.NullMarked;
