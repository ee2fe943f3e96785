/** The replicas that a standby node gets for failover. */
@NullMarked
package community.cloudy.containers.backup.replica;

import org.jspecify.annotations.NullMarked;
