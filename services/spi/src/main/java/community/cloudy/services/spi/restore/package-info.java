/** How a new box finds the copies that a module has made of a node. */
package community.cloudy.services.spi.restore;
