/** Puts a backup's data in their places, for a restore, a rollback or a restore test. */
@NullMarked
package community.cloudy.containers.backup.restore;

import org.jspecify.annotations.NullMarked;
