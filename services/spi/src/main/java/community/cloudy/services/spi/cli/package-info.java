/** What commands are made with, those of the agent and those of modules alike. */
package community.cloudy.services.spi.cli;
