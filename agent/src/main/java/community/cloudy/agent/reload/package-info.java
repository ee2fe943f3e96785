/** Which settings the agent runs with, and how a reload changes them. */
package community.cloudy.agent.reload;
