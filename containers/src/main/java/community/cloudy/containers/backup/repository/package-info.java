/**
 * Backups in a restic repository: saving, reading, checking and repairing, and restic's formats.
 */
@NullMarked
package community.cloudy.containers.backup.repository;

import org.jspecify.annotations.NullMarked;
