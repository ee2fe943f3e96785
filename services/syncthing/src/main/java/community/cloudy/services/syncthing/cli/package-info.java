/** The commands of the module. */
package community.cloudy.services.syncthing.cli;
