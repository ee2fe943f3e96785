/** The commands of the module. */
package community.cloudy.services.peerstreamer.cli;
