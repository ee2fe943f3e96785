package community.cloudy.agent.modules;

import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.apps.AppFailover;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.stacks.Obstacle;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lends this node's stacks to modules. */
record HostApps(ContainerHost host) implements Apps {
  @Override
  public boolean has(String stack) {
    return host.stacks().keeps(stack) && !host.stacks().queries().isTrial(stack);
  }

  @Override
  public Optional<Awaited> awaited(String stack) {
    if (!host.stacks().storage().awaitsData(stack)) {
      return Optional.empty();
    }
    return Optional.of(
        new Awaited(
            host.stacks().relief().restoredAsOf(stack),
            host.apps().backups().list().stream().anyMatch(it -> it.stack().equals(stack))));
  }

  @Override
  public void acceptRestored(String stack) {
    host.stacks().relief().acceptRestored(stack);
  }

  @Override
  public boolean isTaken(String stack) {
    return host.stacks().keeps(stack)
        || !host.engine().containers().list(Map.of(ComposeLabels.PROJECT, stack)).isEmpty()
        || !host.apps().backups().volumes(stack).isEmpty();
  }

  @Override
  public List<Obstacle> obstacles(String stack, List<String> addresses) {
    return host.stacks().relief().obstacles(stack, addresses);
  }

  private Stream<Container> running(String stack) {
    return host.engine().containers().list(Map.of(ComposeLabels.PROJECT, stack)).stream()
        .filter(it -> it.state().isUp());
  }

  @Override
  public Optional<Integer> containerPort(String stack, int port) {
    return running(stack)
        .flatMap(it -> it.ports().stream())
        .filter(it -> it.port() == port)
        .map(PublishedPort::containerPort)
        .findFirst();
  }

  @Override
  public Map<String, String> addresses(String stack) {
    Map<String, String> addresses = new TreeMap<>();
    for (Container one : running(stack).toList()) {
      String service = one.service();
      host.engine().containers().inspect(one.id()).addresses().values().stream()
          .min(Comparator.naturalOrder())
          .ifPresent(address -> addresses.putIfAbsent(service, address));
    }
    return addresses;
  }

  @Override
  public long size(String stack) {
    return Sizes.of(host.engine(), host.stacks().dataPlan(stack).replicated()).values().stream()
        .mapToLong(size -> Math.max(0, size))
        .sum();
  }

  @Override
  public Changes changes(String stack) {
    Stacks stacks = host.stacks();
    List<Place> places = stacks.dataPlan(stack).replicated();
    try (var data = new Changes.Reader(host.engine(), places, stacks.work())) {
      StackFiles files = stacks.appliedFiles(stack);
      return AppFailover.among(files.content()).changes(data, files.hash());
    } catch (IOException e) {
      throw new ServiceException(
          ServiceException.Code.FAILED,
          Message.of("app-data-not-inspected", stack, FileTrouble.message(e)),
          e);
    }
  }

  @Override
  public void keepUp(String stack) {
    host.stacks().relief().keepUp(stack);
  }

  @Override
  public void hold(String stack, String reason) {
    host.stacks().relief().hold(stack, reason);
  }

  @Override
  public void up(String stack) {
    host.stacks().relief().release(stack);
    acceptRestored(stack);
    host.stacks().up(stack, Progress.NONE);
  }

  @Override
  public void letGo(String stack) {
    host.stacks().relief().letGo(stack);
  }

  @Override
  public String setAside(String stack) {
    return host.apps().backups().setAside(stack).id();
  }

  @Override
  public void backUpSoon(String stack) {
    host.apps().schedules().backUpSoon(stack);
  }

  @Override
  public void hide(String stack) {
    if (host.stacks().queries().isTrial(stack)) {
      host.stacks().down(stack, Progress.NONE);
    }
  }

  @Override
  public void removeShown(String stack) {
    if (host.stacks().queries().isTrial(stack)) {
      remove(stack);
    }
  }

  @Override
  public void remove(String stack) {
    host.apps().backups().discard(stack);
    host.stacks().relief().release(stack);
  }

  @Override
  public Parcel parcel(String name, String password) {
    return host.apps().backups().parcel(name, password);
  }

  @Override
  public ReadRules readRules(String stack) {
    return AppFailover.among(host.stacks().appliedFiles(stack).content()).requests();
  }

  @Override
  public boolean canRun() {
    try {
      var unused = host.engine().networks().list();
      return Files.isWritable(host.stacks().work());
    } catch (RefusedException e) {
      return false;
    }
  }

  @Override
  public Runnable onRemoved(Consumer<String> listener) {
    return host.stacks().hooks().onRemoved(listener);
  }
}
