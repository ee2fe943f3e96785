/** Each stack's controller, and the requests that it carries out. */
@NullMarked
package community.cloudy.containers.stacks.controller;

import org.jspecify.annotations.NullMarked;
