/** Creates, starts and stops the containers of a model, with Compose, Docker or a Swarm. */
@NullMarked
package community.cloudy.containers.stacks.deploy;

import org.jspecify.annotations.NullMarked;
