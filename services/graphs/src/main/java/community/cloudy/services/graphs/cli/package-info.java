/** The commands of the module. */
package community.cloudy.services.graphs.cli;
