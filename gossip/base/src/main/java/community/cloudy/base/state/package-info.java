/** How the files of a node's state are declared, read and written. */
package community.cloudy.base.state;
