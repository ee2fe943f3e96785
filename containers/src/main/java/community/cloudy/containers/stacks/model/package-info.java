/** Compares a Compose model with containers, and derives the model of a restore test. */
@NullMarked
package community.cloudy.containers.stacks.model;

import org.jspecify.annotations.NullMarked;
