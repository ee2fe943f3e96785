/** Reads and checks the tar streams of volumes and images. */
@NullMarked
package community.cloudy.containers.backup.archive;

import org.jspecify.annotations.NullMarked;
