package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.setup.Guide;
import community.cloudy.services.spi.json.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/** Tells and sets whether Home offers the guide for a new box. */
final class GuideEndpoint {
  private final Guide guide;
  private final Blocking blocking;

  record GuideState(@Doc("Whether Home offers to continue the setup.") boolean open) {}

  record GuideChange(@Doc("False dismisses it.") boolean open) {}

  GuideEndpoint(Node node, Blocking blocking) {
    guide = new Guide(node.config().node().data());
    this.blocking = blocking;
  }

  CompletableFuture<Reply> show(Call call) {
    return blocking.run(() -> Reply.json(new GuideState(guide.isOpen())));
  }

  CompletableFuture<Reply> change(Call call) {
    boolean open = call.body().as(GuideChange.class).open();
    return blocking.run(
        () -> {
          try {
            guide.setOpen(open);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return Reply.json(new GuideState(open));
        });
  }
}
