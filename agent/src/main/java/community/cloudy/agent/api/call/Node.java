package community.cloudy.agent.api.call;

import community.cloudy.agent.alerts.AlertSettings;
import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.identity.NodeClock;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.agent.peers.PeerService;
import community.cloudy.agent.people.People;
import community.cloudy.agent.reload.RunningConfig;
import community.cloudy.agent.updates.Updates;
import java.time.Instant;
import java.util.Optional;

/**
 * What the API answers from.
 *
 * @param version of the software
 * @param config what the node was started with
 * @param fingerprint of the node's public key
 * @param community the node's view of the others
 * @param changes says when that view changes
 * @param events what happened of late
 * @param people whom the node knows
 * @param invitations of new nodes
 * @param containers what runs containers, if this node does
 * @param modules what manages services
 * @param updates how versions have run, and when apps are updated
 * @param dropIns writes what is changed of the configuration
 * @param alerts where alerts go
 * @param running compares the files with what the node runs with, and reloads them
 * @param clock the time of day, as far as it is known
 * @param started when the agent started
 * @param stop asks the agent to stop; returns at once
 * @param again asks it to stop and start anew
 * @param peers the peer port and agreements
 */
public record Node(
    String version,
    AgentConfig config,
    String fingerprint,
    Community community,
    Changes changes,
    EventLog events,
    People people,
    Invitations invitations,
    Optional<ContainerHost> containers,
    ModuleHost modules,
    Updates updates,
    DropIns dropIns,
    AlertSettings alerts,
    RunningConfig running,
    NodeClock clock,
    Instant started,
    Runnable stop,
    Runnable again,
    PeerService peers) {
  /** Makes one whose peer service has yet to be started. */
  public Node(
      String version,
      AgentConfig config,
      String fingerprint,
      Community community,
      Changes changes,
      EventLog events,
      People people,
      Invitations invitations,
      Optional<ContainerHost> containers,
      ModuleHost modules,
      Updates updates,
      DropIns dropIns,
      AlertSettings alerts,
      RunningConfig running,
      NodeClock clock,
      Instant started,
      Runnable stop,
      Runnable again) {
    this(
        version,
        config,
        fingerprint,
        community,
        changes,
        events,
        people,
        invitations,
        containers,
        modules,
        updates,
        dropIns,
        alerts,
        running,
        clock,
        started,
        stop,
        again,
        new PeerService(
            new PeerService.Parts(
                config, community, modules, invitations, events, changes.activity(), clock)));
  }
}
