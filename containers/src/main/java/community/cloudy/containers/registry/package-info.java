/** Asks image registries without the engine and without a login, by the OCI distribution API. */
@NullMarked
package community.cloudy.containers.registry;

import org.jspecify.annotations.NullMarked;
