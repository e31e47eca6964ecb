/// Evaluates the custom state visualizations that a model defines as
/// [dev.ironwright.protocols.Picture] records. See [StatePictures].
///
/// Pictures are model code, so one that throws is drawn as an error box. The result has shapes
/// without coordinates; the parent package lays them out. `RoleChange` also reads a host's
/// role from its picture, so that models need no further annotation. Likewise, `Strip` follows
/// each host's role, view and faults through an execution, and `LogTable` finds the logs. Both fall
/// back on the hosts' fields. The hosts of a state are drawn only once.
@NullMarked
package dev.ironwright.diagrams.picture;

import org.jspecify.annotations.NullMarked;
