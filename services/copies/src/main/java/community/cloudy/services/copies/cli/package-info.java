/** The commands of the module. */
package community.cloudy.services.copies.cli;
