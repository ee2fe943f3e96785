/** The inventory of the state folder, and what follows from it when a file is damaged. */
package community.cloudy.agent.state;
