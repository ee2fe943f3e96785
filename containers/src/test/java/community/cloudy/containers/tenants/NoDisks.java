package community.cloudy.containers.tenants;

import java.nio.file.Path;
import java.util.Set;

/** The real one needs root, and runs in HostingIT. */
public record NoDisks(Path folder, Set<Integer> mounted) implements Isolation {
  @Override
  public void check() {}

  @Override
  public Path disk(int tenant) {
    return folder.resolve("" + tenant);
  }

  @Override
  public void mount(int tenant, long bytes) {
    mounted.add(tenant);
  }

  @Override
  public void grow(int tenant, long bytes) {}

  @Override
  public void confine(int tenant, String container) {}

  @Override
  public void remove(int tenant) {
    mounted.remove(tenant);
  }
}
