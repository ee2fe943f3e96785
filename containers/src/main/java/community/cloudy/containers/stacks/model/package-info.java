/** Turns a stack's files into the Compose model that runs. */
@NullMarked
package community.cloudy.containers.stacks.model;

import org.jspecify.annotations.NullMarked;
