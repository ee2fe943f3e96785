package community.cloudy.services.web;

import community.cloudy.services.spi.TestCatalogue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * What the question whether somebody may pass costs, in turns behind the same Caddy: a site that is
 * open; one where somebody has logged in of whom the agent leaves a note; and the same for somebody
 * whose name fits into none, so that the agent is asked each time. Prints a line each; the
 * processor's time is that of Caddy and of this program, which is the agent and the site. Run
 * {@link #main} with the test class path; the arguments are a new folder and how many requests each
 * of 8 clients makes a round.
 */
final class LoginBenchmark {
  private static final int CLIENTS = 8;
  private static final int ROUNDS = 3;

  private LoginBenchmark() {}

  /** Runs it once. */
  public static void main(String[] arguments) throws Exception {
    // The site itself is one of Java's, and starts before the door.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    Path folder = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
    int requests = Integer.parseInt(arguments[1]);
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try (Bed bed = new Bed("attic", folder, new TestCatalogue())) {
      List<String> people = List.of("maria", "maria|asked");
      people.forEach(name -> bed.context.people().add(name, "a good one", Set.of()));
      bed.catalogue.set(
          List.of(bed.announced("closed", "photos", ""), bed.announcedApart("open", "wiki")));
      WebInstance web = bed.start(Visit.settings(folder) + ", 'allow': {'closed': {}}");
      Bed.well(web);
      long pid = Long.parseLong(web.status().facts().get("pid"));
      ProcessHandle caddy = ProcessHandle.of(pid).orElseThrow();
      for (String name : people) {
        Visit one = new Visit(bed, folder, name);
        one.logIn(one.open(one.url("closed", "/")), name, "a good one");
      }
      for (int round = 0; round <= ROUNDS; round++) {
        measure(clients, caddy, new Visit(bed, folder, "maria"), "open", requests, round);
        for (String name : people) {
          measure(clients, caddy, new Visit(bed, folder, name), "closed", requests, round);
        }
      }
    } finally {
      clients.shutdownNow();
    }
  }

  private static void measure(
      ExecutorService clients, ProcessHandle caddy, Visit who, String site, int requests, int round)
      throws Exception {
    List<Future<String>> running = new ArrayList<>();
    double spent = processor(caddy);
    long begun = System.nanoTime();
    for (int i = 0; i < CLIENTS; i++) {
      Visit one = new Visit(who.bed(), who.folder(), "client" + i);
      Files.copy(
          who.folder().resolve(who.name() + ".cookies"),
          who.folder().resolve(one.name() + ".cookies"),
          StandardCopyOption.REPLACE_EXISTING);
      String url = one.url(site, "/[1-" + requests + "]");
      String told = "%{http_code} %{time_total}\n";
      running.add(clients.submit(() -> one.once(url, "-o", "/dev/null", "-w", told)));
    }
    List<Double> times = new ArrayList<>();
    for (Future<String> client : running) {
      client
          .get()
          .lines()
          .filter(line -> line.startsWith("200 "))
          .forEach(line -> times.add(1000 * Double.parseDouble(line.substring(4))));
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    spent = processor(caddy) - spent;
    times.sort(null);
    // The first round warms up.
    if (round > 0) {
      System.out.printf(
          "%s, %s: %d answers, %.0f requests/s, median %.2f ms, processor %.0f us a request%n",
          site,
          who.name(),
          times.size(),
          times.size() / seconds,
          times.get(times.size() / 2),
          1e6 * spent / times.size());
    }
  }

  /** Returns the seconds that Caddy and this program have had of the processor. */
  private static double processor(ProcessHandle caddy) {
    return Stream.of(caddy, ProcessHandle.current())
        .mapToDouble(one -> one.info().totalCpuDuration().orElseThrow().toMillis() / 1e3)
        .sum();
  }
}
