/** Checks a new backup against what the containers mount, independently of how it was planned. */
@NullMarked
package community.cloudy.containers.backup.witness;

import org.jspecify.annotations.NullMarked;
