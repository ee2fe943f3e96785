/** Neighbours tell a box's owner when it has gone silent, which the box cannot do itself. */
package community.cloudy.services.watch;
