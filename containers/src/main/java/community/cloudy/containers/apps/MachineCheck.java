package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineInfo;
import community.cloudy.containers.engine.EngineVersion;
import community.cloudy.containers.stacks.StackException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this machine offers an app.
 *
 * @param total bytes of memory
 * @param available bytes of it that programs can still have
 * @param engine asked only when its answer matters
 * @param flags gives the processor's features, for an app that needs one
 */
record MachineCheck(
    long total, long available, Supplier<EngineInfo> engine, Supplier<Set<String>> flags) {
  /** A box that is sold with 4 GB reports less. */
  private static final double RESERVED = 0.15;

  static MachineCheck of(Engine engine) {
    return new MachineCheck(
        memory("MemTotal:"), memory("MemAvailable:"), engine::info, MachineCheck::processorFlags);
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
  private static Set<String> processorFlags() {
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

  /**
   * Refuses an app that cannot run here.
   *
   * @param isNew whether it is to be installed; too little memory stops no update
   */
  void check(App app, boolean isNew) {
    String id = app.id().value();
    Set<Need> needs = app.contract().needs();
    if (needs.contains(Need.ZSTD)) {
      EngineVersion docker = engine.get().version();
      if (!docker.unpacksZstd()) {
        throw new StackException(Code.CONFLICT, Message.of("app-needs-zstd", id, docker.engine()));
      }
    }
    if (needs.contains(Need.SSE42) && lacks("sse4_2")) {
      throw new StackException(Code.CONFLICT, Message.of("app-needs-sse42", id));
    }
    if (isNew && isTooSmall(app)) {
      throw new StackException(
          Code.CONFLICT, Message.of("app-memory", id, app.memory() >> 20, total >> 20));
    }
  }

  private boolean lacks(String flag) {
    Set<String> all = flags.get();
    return !all.isEmpty() && !all.contains(flag);
  }

  private boolean isTooSmall(App app) {
    return total < app.memory() * (1 - RESERVED);
  }

  /** Returns what speaks against installing an app here, beside what {@link #check} refuses. */
  List<Message> warnings(App app) {
    List<Message> warnings = new ArrayList<>();
    if (!isTooSmall(app) && available < app.memory()) {
      warnings.add(
          Message.of("app-memory-short", app.id().value(), app.memory() >> 20, available >> 20));
    }
    if (!engine.get().limitsMemory()) {
      warnings.add(Message.of("no-memory-limits"));
    }
    return warnings;
  }
}
