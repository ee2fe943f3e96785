/** What a module needs to have one node's app run on another: its stack, its door and its names. */
@NullMarked
package community.cloudy.services.spi.carry;

import org.jspecify.annotations.NullMarked;
