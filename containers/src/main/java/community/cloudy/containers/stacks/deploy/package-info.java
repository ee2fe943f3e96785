/** What deployment needs of Compose, Docker and a Swarm, without knowing any stack. */
@NullMarked
package community.cloudy.containers.stacks.deploy;

import org.jspecify.annotations.NullMarked;
