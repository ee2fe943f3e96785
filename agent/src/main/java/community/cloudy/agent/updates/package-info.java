/** How versions have run here and at neighbours, and updates that go by that. */
package community.cloudy.agent.updates;
