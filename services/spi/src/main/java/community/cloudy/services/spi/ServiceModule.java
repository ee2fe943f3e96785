package community.cloudy.services.spi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.state.StateEntry;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.PeerRoute;
import community.cloudy.services.spi.restore.Recovery;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Code that manages one kind of service on this node. Found by {@link java.util.ServiceLoader}; a
 * third party's jar lies in the plug-in folder and says in its manifest, by {@code
 * Cloudy-Module-Api: 1}, which version of this contract it was made for.
 *
 * <p>Its constructor does nothing. The order of calls is {@link #start}, any number of {@link
 * ServiceInstance#reload}, then {@link ServiceInstance#stop} or {@link ServiceInstance#close};
 * these never overlap. The methods of this interface may be called from any thread at any time.
 *
 * @param <C> what a person can set: a record of {@link
 *     community.cloudy.services.spi.settings.Setting} components
 * @param <I> what runs once it has started
 */
public interface ServiceModule<C extends Record, I extends ServiceInstance<C>> {
  /** The version of this contract. */
  int API = 1;

  /** Returns what it is. */
  Descriptor descriptor();

  /**
   * Returns what people type for it, where that is not its id: a word of its English title, in the
   * form of an id. Every command that takes a module takes both. Unless a command has this name, it
   * is an alias of the first of {@link #commands}.
   */
  default String name() {
    return descriptor().id();
  }

  /** Returns the record of what a person can set. */
  Class<C> settings();

  /**
   * Returns the keys that were removed from {@link #settings}. Stored files may still have them, so
   * they are ignored there with a note. A request that sets one is refused.
   */
  default Set<String> retiredKeys() {
    return Set.of();
  }

  /**
   * Returns what is wrong with settings beyond their form, such as a file that they name and that
   * cannot be read: what {@link #start} refuses, or leaves out and goes on without. Looks at this
   * machine's files only, and changes nothing.
   */
  default List<Problem> check(C settings) {
    return List.of();
  }

  /** Returns the same for a service that runs in that way. */
  default List<Problem> check(C settings, RunMode mode) {
    return check(settings);
  }

  /**
   * Begins to manage the service. May block for some seconds, but does not wait for the service to
   * be ready: that is for {@link ServiceInstance#status}.
   *
   * @throws ServiceException if it cannot now, with the reason and a remedy; nothing is left
   *     running that did not run before, and it is tried again later
   */
  I start(C settings, ModuleContext context);

  /** Returns what it answers by REST under {@code /v1/modules/ID/}; the same at every call. */
  default List<Resource<I>> resources() {
    return List.of();
  }

  /**
   * Returns its commands: objects with picocli's {@code @Command}, or a {@code CommandLine} each.
   * One that has the name of another command adds what is below it to that, which must be objects:
   * picocli would call a method on the other command. They run in the process of who typed them,
   * where this module has not started.
   */
  default List<Object> commands(Terminal cloudy) {
    return List.of();
  }

  /** Returns how {@code cloudy restore --from} finds the copies that this module has made. */
  default Optional<Recovery> recovery() {
    return Optional.empty();
  }

  /** Tells whether it serves that port to everybody, so that the node's public page makes way. */
  default boolean takesPort(int port) {
    return false;
  }

  /**
   * Declares the files in this module's folder, apart from {@code run} and {@code config}. The
   * module is not started while one of its decisions is damaged. An undeclared file is saved with
   * the node, and not checked.
   */
  default List<StateEntry> state() {
    return List.of();
  }

  /**
   * Returns what a restore after theft deletes from this module's folder, as paths relative to it:
   * secrets that the module makes anew, and what is of no use without them.
   */
  default List<String> renewedAfterTheft() {
    return List.of();
  }

  /** Returns what it answers to other nodes at the peer port; the same at every call. */
  default List<PeerRoute<I>> peerRoutes() {
    return List.of();
  }

  /** Returns the setting that limits its clients by their address, if it has one. */
  default Optional<ClientNetworks> clientNetworks() {
    return Optional.empty();
  }

  /** Returns the folders and devices outside its own folder that these settings name. */
  default List<PathUse> paths(C settings) {
    return List.of();
  }

  /** Returns the ports on which it may listen for others with these settings. */
  default List<PortUse> ports(C settings) {
    return List.of();
  }

  /**
   * Returns the settings to change when two nodes become backup neighbours; empty if the module has
   * no part in that on this side. The node enables it, and has its {@code AgreementHandler} ask or
   * grant.
   *
   * @param current its settings now, as JSON
   */
  default Optional<ObjectNode> backupSettings(Agreement backup, JsonNode current) {
    return Optional.empty();
  }

  /**
   * Throws {@link ServiceException} if this node could not keep its part of a backup agreement that
   * its owner is about to grant. The module need not run.
   *
   * @param current its settings now, as JSON
   * @param folder its state folder, which may not exist yet
   */
  default void checkGrant(Agreement backup, JsonNode current, Path folder) {}

  /**
   * Returns the interfaces of running modules, or {@code Apps}, that it needs before {@link
   * #backupSettings} apply.
   */
  default List<Class<?>> backupNeeds() {
    return List.of();
  }
}
