package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.containers.UsbDisks;
import community.cloudy.containers.Mounted;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tells which disks are plugged in. */
final class DisksEndpoint {
  private final Node node;
  private final Blocking blocking;

  @Doc(name = "UsbDisks")
  record UsbDiskList(List<UsbDisks.Disk> disks) {}

  DisksEndpoint(Node node, Blocking blocking) {
    this.node = node;
    this.blocking = blocking;
  }

  CompletableFuture<Reply> list(Call call) {
    return blocking.run(
        () ->
            Reply.json(
                new UsbDiskList(UsbDisks.here().find(Mounted.all(), node.config().node().data()))));
  }
}
