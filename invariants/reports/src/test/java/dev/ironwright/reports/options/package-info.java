@NullMarked
package dev.ironwright.reports.options;

import org.jspecify.annotations.NullMarked;
