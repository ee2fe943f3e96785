/** Whether a configuration starts and is served on this machine. */
package community.cloudy.agent.validation;
