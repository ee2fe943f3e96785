package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Mounted;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DisksTest {
  /** As a service of systemd sees them, which may write to one folder alone. */
  private static final List<Mounted> MOUNTED =
      """
      29 1 8:1 / / ro,relatime shared:1 - ext4 /dev/sda1 rw
      30 29 0:25 / /run rw,nosuid shared:5 - tmpfs tmpfs rw
      40 29 8:2 / /var rw,relatime shared:9 - ext4 /dev/sda2 rw
      41 40 8:2 /lib/cloudy /var/lib/cloudy rw,relatime shared:9 - ext4 /dev/sda2 rw
      42 29 8:1 /etc/cloudy /etc/cloudy rw,relatime shared:9 - ext4 /dev/sda1 rw
      50 29 8:17 / /mnt/usb\\040disk rw,relatime shared:20 - ext4 /dev/sdb1 rw
      51 30 8:33 / /run/media/ana/films rw,relatime shared:21 - vfat /dev/sdc1 rw
      """
          .lines()
          .map(Mounted::of)
          .toList();

  private static String disk(String folder) {
    return Disks.disk(Path.of(folder), MOUNTED).map(Path::toString).orElse("");
  }

  @Test
  void findsTheDiskOfAFolder() {
    assertThat(disk("/mnt/usb disk/photos")).isEqualTo("/mnt/usb disk");
    assertThat(disk("/run/media/ana/films")).isEqualTo("/run/media/ana/films");
    assertThat(disk("/var/lib/cloudy/stacks/wiki/data")).isEqualTo("/var");
  }

  @Test
  void anEmptyMountPointThatTheServiceMayWriteIsNoDisk() {
    List<Mounted> unplugged =
        List.of(MOUNTED.get(0), Mounted.of("50 29 8:1 /mnt/disk /mnt/disk rw - ext4 /dev/sda1 rw"));

    assertThat(Disks.isMounted(Path.of("/mnt/disk"), unplugged)).isFalse();
    assertThat(Disks.isMounted(Path.of("/mnt/usb disk"), MOUNTED)).isTrue();
  }

  @Test
  void takesTheSystemForNoDisk() {
    assertThat(disk("/srv/photos")).isEmpty();
    assertThat(disk("/etc/cloudy/extra")).isEmpty();
    assertThat(disk("/run/dbus")).isEmpty();
  }
}
