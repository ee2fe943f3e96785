package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.StackException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this machine offers an app.
 *
 * @param total bytes of memory
 * @param available bytes of it that programs can still have
 * @param limitsMemory whether the kernel enforces containers' memory limits
 */
record MachineCheck(long total, long available, boolean limitsMemory) {
  /** A box that is sold with 4 GB reports less. */
  private static final double RESERVED = 0.15;

  static MachineCheck of(Engine engine) {
    return new MachineCheck(
        memory("MemTotal:"), memory("MemAvailable:"), engine.info().limitsMemory());
  }

  static long memory(String key) {
    try (Stream<String> lines = Files.lines(Path.of("/proc/meminfo"))) {
      return lines
          .filter(line -> line.startsWith(key))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    } catch (IOException e) {
      // The doctor reports that.
      return Long.MAX_VALUE;
    }
  }

  /** Returns the features of an x86 processor; empty for others, or if they are not known. */
  static Set<String> processorFlags() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("flags"))
          .limit(1)
          .flatMap(line -> Stream.of(line.split("\\s+")))
          .collect(Collectors.toSet());
    } catch (IOException e) {
      return Set.of();
    }
  }

  /** Refuses an app that Docker of that version, or a processor with those flags, cannot run. */
  static void requireFeatures(App app, String docker, Set<String> flags) {
    Set<Need> needs = app.contract().needs();
    // Podman's versions are lower, and it can.
    if (needs.contains(Need.ZSTD) && docker.matches("(1[7-9]|2[0-2])\\..*")) {
      throw new StackException(
          Code.CONFLICT, Message.of("app-needs-zstd", app.id().value(), docker));
    }
    if (needs.contains(Need.SSE42) && !flags.isEmpty() && !flags.contains("sse4_2")) {
      throw new StackException(Code.CONFLICT, Message.of("app-needs-sse42", app.id().value()));
    }
  }

  /** Refuses an app that can never fit, and returns the warnings for one that may not. */
  List<Message> check(App app) {
    if (isTooSmall(app)) {
      throw new StackException(Code.CONFLICT, warnings(app).get(0));
    }
    return warnings(app);
  }

  private boolean isTooSmall(App app) {
    return total < app.memory() * (1 - RESERVED);
  }

  /** Returns what speaks against installing an app here, the gravest first. */
  List<Message> warnings(App app) {
    List<Message> warnings = new ArrayList<>();
    if (isTooSmall(app)) {
      warnings.add(Message.of("app-memory", app.id().value(), app.memory() >> 20, total >> 20));
    } else if (available < app.memory()) {
      warnings.add(
          Message.of("app-memory-short", app.id().value(), app.memory() >> 20, available >> 20));
    }
    if (!limitsMemory) {
      warnings.add(Message.of("no-memory-limits"));
    }
    return warnings;
  }
}
