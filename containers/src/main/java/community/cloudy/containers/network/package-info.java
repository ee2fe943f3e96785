/** The host's network: one snapshot of it, and one event when it changes. */
@NullMarked
package community.cloudy.containers.network;

import org.jspecify.annotations.NullMarked;
