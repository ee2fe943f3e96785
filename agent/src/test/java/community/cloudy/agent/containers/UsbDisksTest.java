package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Mounted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of the mounted disks are on USB; folders stand for what is mounted there. */
final class UsbDisksTest {
  @TempDir Path temp;
  private UsbDisks disks;
  private Path usb;
  private Path built;

  @BeforeEach
  void plugIn() throws IOException {
    disks = new UsbDisks(Files.createDirectory(temp.resolve("block")));
    plug("8:17", "devices/pci0000:00/0000:00:14.0/usb2/2-1/2-1:1.0/host6/block/sdb/sdb1");
    plug("8:1", "devices/pci0000:00/0000:00:17.0/ata1/host0/block/sda/sda1");
    usb = Files.createDirectory(temp.resolve("Photos of Ana"));
    built = Files.createDirectory(temp.resolve("built in"));
  }

  private void plug(String device, String place) throws IOException {
    Path real = Files.createDirectories(temp.resolve(place));
    Files.createSymbolicLink(disks.devices().resolve(device), real);
  }

  private List<String> found(Mounted... mounted) {
    return disks.find(List.of(mounted), temp.resolve("state")).stream()
        .map(UsbDisks.Disk::folder)
        .toList();
  }

  @Test
  void findsWhatIsOnUsbOnce() {
    assertThat(
            found(
                new Mounted(built, "8:1"),
                new Mounted(usb, "8:17"),
                new Mounted(Path.of("/proc"), "0:21"),
                new Mounted(usb, "8:17")))
        .containsExactly(usb.toString());
    UsbDisks.Disk disk =
        disks.find(List.of(new Mounted(usb, "8:17")), temp.resolve("state")).get(0);
    assertThat(disk.name()).isEqualTo("Photos of Ana");
    assertThat(disk.free()).isPositive().isLessThanOrEqualTo(disk.size());
  }

  @Test
  void aBoxThatRunsFromUsbHasNoOtherDiskThere() {
    assertThat(found(new Mounted(Path.of("/"), "8:17"), new Mounted(usb, "8:17"))).isEmpty();
    assertThat(found(new Mounted(Path.of("/boot/firmware"), "8:17"), new Mounted(usb, "8:17")))
        .isEmpty();
    assertThat(disks.find(List.of(new Mounted(usb, "8:17")), usb.resolve("cloudy"))).isEmpty();
  }

  @Test
  void aDiskThatWasJustUnpluggedIsNone() {
    assertThat(found(new Mounted(temp.resolve("gone"), "8:17"))).isEmpty();
  }
}
