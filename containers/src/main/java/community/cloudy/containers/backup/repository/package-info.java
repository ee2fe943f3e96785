/** Runs restic, and reads and repairs its files. */
@NullMarked
package community.cloudy.containers.backup.repository;

import org.jspecify.annotations.NullMarked;
