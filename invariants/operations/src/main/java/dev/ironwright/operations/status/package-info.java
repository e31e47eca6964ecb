/// The status of each claim, which the Claims page, the banners and exports share.
@NullMarked
package dev.ironwright.operations.status;

import org.jspecify.annotations.NullMarked;
