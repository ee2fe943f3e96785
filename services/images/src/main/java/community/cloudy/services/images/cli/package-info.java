/** The commands of the module. */
package community.cloudy.services.images.cli;
