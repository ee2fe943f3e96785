/** What is recorded of each stack: its state, its versions, and where its data are. */
@NullMarked
package community.cloudy.containers.stacks.store;

import org.jspecify.annotations.NullMarked;
