package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.render.Steps;
import community.cloudy.services.web.caddy.CaddyConf;
import community.cloudy.services.web.caddy.CaddyProgram;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.MaintenancePage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Caddy's file and the page, and how Caddy goes over to others. Used by one thread at a time.
 *
 * @param isOurs whether the node runs Caddy; another one may not run yet, and reads the file then
 * @param isShared whether the relay has a port, and shares it
 */
record WebFiles(
    ManagedFolder files,
    CaddyProgram program,
    Workload workload,
    boolean isOurs,
    BiPredicate<Door, Integer> isShared) {
  private static final Duration READY = Duration.ofSeconds(15);
  private static final String PAGE = "page";

  Path inUse() {
    return files.current().resolve(CaddyConf.FILE);
  }

  /** Tells whether there is a file. */
  boolean isWritten() {
    return files.versions().stream().anyMatch(ManagedFolder.Version::inUse);
  }

  /** Ends a stack's maintenance page without a new configuration; tells whether it had one. */
  boolean reopen(String stack) {
    return files.current().resolve(PAGE).resolve(MaintenancePage.marker(stack)).toFile().delete();
  }

  /** Goes over to another door; the one before is back if that fails. */
  void apply(Door door, Page page) {
    workload.withoutCrashLoop(() -> replace(door, page));
  }

  private void replace(Door door, Page page) {
    boolean works = workload.state().health().state() == Health.State.OK;
    List<Integer> used = works ? Trial.ports(inUse()) : List.of();
    boolean changed =
        files.apply(
            folder -> {
              Map<String, String> all = new TreeMap<>();
              page.files().forEach((name, text) -> all.put(PAGE + "/" + name, text));
              all.put(CaddyConf.FILE, CaddyConf.of(door, folder.resolve(PAGE)));
              return all;
            },
            steps(door, used, works));
    if (!changed) {
      workload.start();
    }
  }

  private Steps steps(Door door, List<Integer> used, boolean works) {
    return new Steps() {
      @Override
      public void check(Path folder) {
        program.check(folder.resolve(CaddyConf.FILE));
        ports(door).stream()
            .filter(port -> !used.contains(port) && !isShared.test(door, port))
            .forEach(p -> free(door, p));
      }

      @Override
      public void reload(Path folder) {
        if (!isOurs) {
          workload.start();
          if (works) {
            program.reload(folder.resolve(CaddyConf.FILE));
          }
          return;
        }
        switch (workload.state().phase()) {
          case RUNNING -> program.reload(folder.resolve(CaddyConf.FILE));
          case STOPPED -> workload.start();
          default -> workload.restart();
        }
      }

      @Override
      public void verify() {
        if (isOurs || works) {
          workload.awaitReady(READY);
        }
      }
    };
  }

  private static Set<Integer> ports(Door door) {
    Set<Integer> ports = new TreeSet<>(Set.of(door.httpPort()));
    if (!door.certificates().isEmpty()) {
      ports.add(door.httpsPort());
    }
    door.home().ifPresent(home -> ports.addAll(home.ports().values()));
    if (!door.outside().sites().isEmpty()) {
      ports.add(door.outside().port());
    }
    return ports;
  }

  /** Says what is missing, which Caddy's own words do not. */
  private static void free(Door door, int port) {
    for (String address : door.listen().isEmpty() ? List.of("0.0.0.0") : door.listen()) {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(address, port));
      } catch (IOException e) {
        boolean forbidden = String.valueOf(e.getMessage()).contains("Permission denied");
        throw new ServiceException(
            forbidden ? Code.MISSING : Code.CONFLICT,
            Message.of(
                "web-port-unusable",
                port,
                address,
                e,
                forbidden ? Message.of("web-port-needs-capability") : Message.of("web-port-taken")),
            e);
      }
    }
  }
}
