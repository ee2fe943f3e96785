/** The checks of the node, which the doctor, alerts, Home and the metrics all read. */
@NullMarked
package community.cloudy.agent.health;

import org.jspecify.annotations.NullMarked;
