/** Backups as ZIP and tar files, and what both forms of backup offer to their readers. */
@NullMarked
package community.cloudy.containers.backup.archive;

import org.jspecify.annotations.NullMarked;
