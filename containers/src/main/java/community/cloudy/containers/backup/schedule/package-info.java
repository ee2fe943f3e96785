/** When backups are made, what they hold, and which are kept. */
@NullMarked
package community.cloudy.containers.backup.schedule;

import org.jspecify.annotations.NullMarked;
