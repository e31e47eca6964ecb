/// Evaluates the custom state visualizations that a model defines as
/// [dev.ironwright.protocols.Picture] records. See [StatePictures].
///
/// Pictures are model code, so one that throws is drawn as an error box. The result has shapes
/// without coordinates; the parent package lays them out. `RoleChange` also reads a host's
/// role from its picture, so that models need no further annotation.
@NullMarked
package dev.ironwright.diagrams.picture;

import org.jspecify.annotations.NullMarked;
