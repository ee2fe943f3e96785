/** When backups are made and tried again. */
@NullMarked
package community.cloudy.containers.backup.schedule;

import org.jspecify.annotations.NullMarked;
